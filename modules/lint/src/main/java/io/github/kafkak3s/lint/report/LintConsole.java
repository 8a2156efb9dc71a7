package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats a lint report for the console. The most important findings come first, and causes precede
 * their consequences. Findings that differ only in location are grouped. In a long report, most
 * findings are shortened to one line.
 */
public final class LintConsole {
  /**
   * The maximum number of finding groups that are shown in full detail. A report with more groups
   * is shortened.
   */
  private static final int MAX_DETAILED = 10;

  /**
   * The number of findings that are shown with their consequence and help in a shortened report.
   */
  private static final int MAX_FINDINGS_WITH_ADVICE = 3;

  /** The number of merged findings that a shortened report names below a finding's help. */
  private static final int MAX_MERGED_MESSAGES = 3;

  /** The maximum number of lines in a shortened report. */
  private static final int MAX_BRIEF_LINES = 20;

  /** The maximum number of finding groups shown when full details are requested. */
  private static final int MAX_SHOWN_GROUPS = 100;

  /**
   * The maximum number of additional locations that are listed for a group of identical findings.
   */
  private static final int MAX_EXTRA_LOCATIONS = 5;

  private final LintReport report;
  private final FindingFormatter text;
  private final boolean showsAll;
  private final String details;
  private final FindingRanking order;
  private final boolean isBrief;
  private final List<Line> lines = new ArrayList<>();
  private int shown;

  /**
   * One line of console output.
   *
   * @param severity the severity of the finding that the line belongs to
   * @param text the text, with control characters escaped
   */
  public record Line(Severity severity, String text) {}

  /** The key by which findings are grouped. */
  private record GroupingKey(Severity severity, String rule, String consequence, String help) {
    static GroupingKey of(Finding finding) {
      return finding.severity() == Severity.INFO
          ? ofRule(finding)
          : new GroupingKey(
              finding.severity(), finding.rule().id(), finding.consequence(), finding.help());
    }

    static GroupingKey ofRule(Finding finding) {
      return new GroupingKey(finding.severity(), finding.rule().id(), "", "");
    }
  }

  /**
   * Formats a report.
   *
   * @param prefix the path from the working directory to the project, which is prepended to file
   *     names. It is either empty or ends with {@code /}
   * @param sources a function that returns the content of a file, given the file name in a source
   *     location
   * @param showsAll whether to show info findings and the details of every finding
   * @param detailsCommand the command that shows the full report
   */
  public LintConsole(
      LintReport report,
      String prefix,
      Function<String, Optional<String>> sources,
      boolean showsAll,
      String detailsCommand) {
    this.report = report;
    this.details = detailsCommand;
    this.text = new FindingFormatter(prefix, sources);
    this.showsAll = showsAll;
    boolean isAlone =
        report.counts().get(Severity.ERROR) + report.counts().get(Severity.WARNING) == 1;
    // If warnings fail the build, show all of them.
    boolean showsProduction =
        showsAll || isAlone || report.isFailure() && report.counts().get(Severity.ERROR) == 0;
    Map<Boolean, List<Finding>> findings = report.findings().stream()
        .filter(finding -> showsAll || finding.severity() != Severity.INFO)
        .collect(Collectors.partitioningBy(
            finding -> showsProduction || !isProductionOnlyWarning(finding)));
    this.order = new FindingRanking(findings.get(true));
    Collection<List<Finding>> groups = groupFindingsBy(GroupingKey::of);
    this.isBrief = !showsAll && groups.size() > MAX_DETAILED;
    if (isBrief) {
      addBriefReport();
    } else {
      groups.stream().limit(MAX_SHOWN_GROUPS).forEach(this::addFindingGroup);
    }
    addProductionWarningSummary(findings.get(false));
    addHiddenFindingCount();
  }

  private static boolean isProductionOnlyWarning(Finding finding) {
    return finding.severity() == Severity.WARNING && finding.impact() == Impact.IN_PRODUCTION;
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }

  /** Returns whether the report is shortened, with one line for most findings. */
  public boolean isBrief() {
    return isBrief;
  }

  /**
   * Returns the first finding in the console output, or empty if there is none or it is an info
   * finding.
   */
  public Optional<Finding> firstShownFinding() {
    return order.findings().stream()
        .findFirst()
        .filter(finding -> finding.severity() != Severity.INFO);
  }

  private Collection<List<Finding>> groupFindingsBy(Function<Finding, GroupingKey> key) {
    return order.findings().stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /**
   * Adds one console line for each rule that reports a root cause. The line also lists the rules
   * whose findings result from that cause.
   */
  private void addBriefReport() {
    int groups = 0;
    for (List<Finding> group :
        groupFindingsBy(finding -> GroupingKey.ofRule(order.rootCauseOf(finding)))) {
      if (lines.size() >= MAX_BRIEF_LINES) {
        return;
      }
      Finding first = group.get(0);
      Map<Rule, Finding> others = new LinkedHashMap<>();
      group.forEach(finding -> others.putIfAbsent(finding.rule(), finding));
      others.remove(first.rule());
      long same = group.stream()
          .filter(each -> each.rule().equals(first.rule()))
          .mapToLong(each -> 1L + mergedMessagesOf(each).size())
          .sum();
      String consequences =
          others.keySet().stream().map(Rule::id).collect(Collectors.joining(", "));
      addLine(
          first,
          text.formatFirstLine(first)
              + andMoreSuffix(same - 1)
              + (consequences.isEmpty() ? "" : ". This also causes " + consequences));
      if (groups++ < MAX_FINDINGS_WITH_ADVICE) {
        text.formatConsequenceAndHelp(first).forEach(line -> addLine(first, line));
        List<String> merged = mergedMessagesOf(first);
        if (!merged.isEmpty()) {
          addLine(
              first,
              "  also: "
                  + merged.stream().limit(MAX_MERGED_MESSAGES).collect(Collectors.joining("; ")));
        }
      }
      // Always show an error caused by a warning, because it fails the build.
      others.values().stream()
          .filter(finding -> finding.severity().compareTo(first.severity()) < 0)
          .forEach(finding -> addLine(finding, text.formatFirstLine(finding)));
      shown += group.size();
    }
  }

  private static List<String> mergedMessagesOf(Finding finding) {
    return finding.related().stream()
        .filter(each -> each.kind() == RelatedLocation.Kind.MERGED_FINDING)
        .map(RelatedLocation::text)
        .filter(message -> !message.equals(finding.message()))
        .distinct()
        .toList();
  }

  private void addFindingGroup(List<Finding> group) {
    Finding first = group.get(0);
    shown += group.size();
    if (first.severity() == Severity.INFO) {
      addLine(first, text.formatFirstLine(first) + andMoreSuffix(group.size() - 1));
      return;
    }
    text.formatLines(first, first.identity().isInSecret()).forEach(line -> addLine(first, line));
    Map<Boolean, List<Finding>> others = group.stream()
        .skip(1)
        .collect(Collectors.partitioningBy(finding -> finding.message().equals(first.message())));
    addDuplicateLocations(others.get(true));
    addFindingsWithOtherMessages(others.get(false));
  }

  private static String andMoreSuffix(long number) {
    return number == 0 ? "" : " (and " + number + " more)";
  }

  private void addLine(Finding finding, String line) {
    lines.add(new Line(finding.severity(), line));
  }

  private void addDuplicateLocations(List<Finding> duplicates) {
    if (!duplicates.isEmpty()) {
      String locations = duplicates.stream()
          .limit(MAX_EXTRA_LOCATIONS)
          .map(text::formatLocation)
          .collect(Collectors.joining(", "));
      int more = duplicates.size() - MAX_EXTRA_LOCATIONS;
      addLine(
          duplicates.get(0),
          "  also at " + locations
              + (more > 0 ? " and " + NumberFormat.countWithNoun(more, "more location") : ""));
    }
  }

  private void addFindingsWithOtherMessages(List<Finding> others) {
    others.stream()
        .limit(MAX_EXTRA_LOCATIONS)
        .forEach(each -> addLine(each, text.formatFirstLine(each)));
    if (others.size() > MAX_EXTRA_LOCATIONS) {
      Finding last = others.get(MAX_EXTRA_LOCATIONS);
      addLine(
          last,
          "… and " + (others.size() - MAX_EXTRA_LOCATIONS) + " more from rule "
              + last.rule().id());
    }
  }

  private void addProductionWarningSummary(List<Finding> findings) {
    if (!findings.isEmpty()) {
      String names = findings.stream()
          .map(finding -> finding.rule().slug())
          .distinct()
          .collect(Collectors.joining(", "));
      shown += findings.size();
      addLine(
          findings.get(0),
          (lines.isEmpty() ? "" : "… and ") + NumberFormat.countWithNoun(findings.size(), "warning")
              + " for production use (" + names + "). To see them, run " + details);
    }
  }

  private void addHiddenFindingCount() {
    int infos = showsAll ? 0 : report.counts().get(Severity.INFO);
    int hidden = report.totalFindings() - infos - shown;
    if (hidden > 0) {
      lines.add(new Line(
          Severity.INFO,
          "… and " + NumberFormat.countWithNoun(hidden, "more finding")
              + (showsAll ? "" : ". To see all findings, run " + details)));
    }
  }
}
