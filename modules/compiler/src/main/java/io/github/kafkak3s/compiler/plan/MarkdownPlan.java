package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Formats plans for a pull request. All text that derives from the input is in code spans or code
 * blocks, because backslash escapes do not prevent mentions, issue references and automatic links.
 */
public final class MarkdownPlan {
  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final Pattern WRAPPED_LINE = Pattern.compile("\\S.{0,99}(?= |$)|\\S+");

  private final StringBuilder text = new StringBuilder();
  private final PlanReport report;

  private MarkdownPlan(PlanReport report) {
    this.report = report;
  }

  public static String format(PlanReport report) {
    MarkdownPlan markdown = new MarkdownPlan(report);
    markdown.addReport();
    return markdown.text.toString();
  }

  /**
   * Returns the paragraph that vouches for verified files, or an empty string if the plan changes
   * no program.
   */
  public static String formatVerification(PlanReport report, String pluginVersion) {
    if (report.plans().stream()
        .flatMap(plan -> plan.changes().stream())
        .noneMatch(change -> change.subject() == Change.Subject.PROGRAM)) {
      return "";
    }
    return "`check` has verified all generated files against version %s of the plugin, including the jars that the diff hides.\n"
        .formatted(code(pluginVersion));
  }

  private void addReport() {
    addParagraph("## Plan for " + code(report.source()));
    report.failure().ifPresent(message -> {
      addParagraph("**The build failed.** Do not deploy this change yet.");
      addBlock("text", message.lines().toList());
    });
    addWarnings();
    if (report.base().isEmpty()) {
      addMissingPlan();
      return;
    }
    report.groups().forEach(this::addGroup);
    List<Plan> unchanged = report.plans().stream().filter(Plan::isEmpty).toList();
    if (!unchanged.isEmpty()) {
      addParagraph("No changes for %s, compared with %s."
          .formatted(
              code(PlanGroup.directoriesOf(unchanged)), code(report.base().get())));
    }
    addFindings();
  }

  private void addMissingPlan() {
    if (report.isRejected()) {
      addParagraph("**There is no plan**, because of the errors below.");
      addFindings();
      return;
    }
    addParagraph(
        "**There is no plan**, because the manifests were not compared with a deployed version.");
  }

  private void addWarnings() {
    for (String warning : report.warnings()) {
      if (!report.failure().equals(Optional.of(warning))) {
        addParagraph("**Warning**");
        addBlock("text", wrap("", warning));
      }
    }
  }

  private void addGroup(PlanGroup group) {
    addParagraph("### %s: %s".formatted(code(group.directories()), group.first().summary()));
    addParagraph("Compared with %s.".formatted(code(report.base().orElseThrow())));
    group.first().sections().forEach((section, changes) -> {
      addParagraph((section.isWarning() ? "#### ⚠️ " : "#### ") + section.title());
      addBlock("diff", ChangeTable.format(changes));
    });
    group.stepsByHeading().forEach((heading, steps) -> {
      addParagraph(
          "#### " + (report.isRejected() ? heading + ConsolePlan.REJECTED_STEPS : heading));
      for (Plan.Step step : steps) {
        List<String> lines = wrap("# ", step.instruction());
        step.command().ifPresent(lines::add);
        addBlock("sh", lines);
      }
    });
  }

  private void addFindings() {
    if (report.findings().isEmpty()) {
      return;
    }
    addParagraph("### Findings");
    for (Finding finding : report.findings()) {
      addParagraph("**%s %s %s** in %s"
          .formatted(
              finding.severity().label(),
              finding.rule().id(),
              finding.rule().slug(),
              code(locationOf(finding))));
      List<String> lines = wrap("", finding.message());
      if (!finding.help().isEmpty()) {
        lines.addAll(wrap("", "help: " + finding.help()));
      }
      addBlock("text", lines);
    }
  }

  /** Omits the line in a deployed manifest, which the reviewer cannot open. */
  private String locationOf(Finding finding) {
    SourceLocation location = finding.location();
    return report.base().isEmpty() && location.line() > 0
        ? location.file() + ":" + location.line()
        : location.file();
  }

  /** Breaks prose into lines, because a code block does not wrap. */
  private static List<String> wrap(String prefix, String prose) {
    List<String> lines = new ArrayList<>();
    WRAPPED_LINE.matcher(prose).results().forEach(line -> lines.add(prefix + line.group()));
    return lines;
  }

  private void addParagraph(String paragraph) {
    text.append(paragraph).append("\n\n");
  }

  private void addBlock(String language, List<String> lines) {
    String content = lines.stream().map(Texts::escapeInvisible).collect(Collectors.joining("\n"));
    String fence = delimiter(content, 3);
    addParagraph(String.join("\n", fence + language, content, fence));
  }

  private static String code(String name) {
    String delimiter = delimiter(name, 1);
    String padding = delimiter.length() > 1 ? " " : "";
    return String.join(padding, delimiter, Texts.escapeInvisible(name), delimiter);
  }

  /** Returns a run of backticks that is longer than any run in the content. */
  private static String delimiter(String content, int minLength) {
    int longest = BACKTICKS
        .matcher(content)
        .results()
        .mapToInt(run -> run.group().length())
        .max()
        .orElse(0);
    return "`".repeat(Math.max(minLength, longest + 1));
  }
}
