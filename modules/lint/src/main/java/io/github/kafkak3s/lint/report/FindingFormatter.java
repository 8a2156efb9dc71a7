package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a finding for the console in the style of the Rust compiler. The output shows the
 * location and message, the source line with a marker, the consequence, the help and any related
 * locations. The first line uses the format that terminals and editors make clickable.
 */
public final class FindingFormatter {
  private static final int MAX_RELATED_LOCATIONS = 5;

  private final String prefix;
  private final SourceExcerpt excerpt;

  /**
   * Creates a formatter.
   *
   * @param prefix the path from the working directory to the project, which is prepended to file
   *     names. It is either empty or ends with {@code /}
   * @param sources a function that returns the content of a file, given the file name in a source
   *     location
   */
  public FindingFormatter(String prefix, Function<String, Optional<String>> sources) {
    this.prefix = prefix;
    this.excerpt = new SourceExcerpt(sources);
  }

  /** Formats the location of a finding, with control characters escaped. */
  String formatLocation(Finding finding) {
    return Texts.escapeInvisible(withPathPrefix(finding.location()).toString());
  }

  /** Formats the first line of a finding, with control characters escaped. */
  String formatFirstLine(Finding finding) {
    return Texts.escapeInvisible(
        finding.withLocations(withPathPrefix(finding.location()), List.of()).toString());
  }

  /**
   * Formats all lines of a finding, with control characters escaped.
   *
   * @param isInSecret whether the finding is in a Secret, whose values must be masked
   */
  public List<String> formatLines(Finding finding, boolean isInSecret) {
    List<String> texts = new ArrayList<>();
    texts.add(formatFirstLine(finding));
    boolean isSecret = isInSecret || finding.rule().equals(InputRules.PLAIN_SECRET);
    texts.addAll(excerpt.lines(finding.location(), isSecret));
    texts.addAll(formatConsequenceAndHelp(finding));
    if (!finding.cause().isEmpty()) {
      texts.add("  caused by " + finding.cause());
    }
    // Omit related locations in generated manifests, because users do not edit those files.
    List<RelatedLocation> others =
        finding.related().stream().filter(related -> !related.isGenerated()).toList();
    for (RelatedLocation related : others.stream().limit(MAX_RELATED_LOCATIONS).toList()) {
      texts.add("  " + withPathPrefix(related.location()) + ": " + related.text());
    }
    if (others.size() > MAX_RELATED_LOCATIONS) {
      texts.add("  … and "
          + NumberFormat.countWithNoun(others.size() - MAX_RELATED_LOCATIONS, "more location"));
    }
    return texts.stream().map(Texts::escapeInvisible).toList();
  }

  /** Returns the lines that show a finding's consequence (labelled "happens") and its help text. */
  List<String> formatConsequenceAndHelp(Finding finding) {
    List<String> texts = new ArrayList<>();
    if (!finding.consequence().isEmpty()) {
      texts.add("  happens: " + finding.consequence());
    }
    if (!finding.help().isEmpty()) {
      texts.add("  help: " + finding.help());
    }
    return texts;
  }

  /** Summarizes the error and warning counts, such as {@code 2 errors, 1 warning}. */
  public static String formatCounts(List<Finding> findings) {
    String counts = Stream.of(Severity.ERROR, Severity.WARNING)
        .map(severity -> NumberFormat.countWithNoun(
            findings.stream().filter(each -> each.severity() == severity).count(),
            severity.label()))
        .filter(count -> !count.startsWith("0 "))
        .collect(Collectors.joining(", "));
    return counts.isEmpty() ? "no errors" : counts;
  }

  private SourceLocation withPathPrefix(SourceLocation location) {
    return new SourceLocation(
        location.fileWithPrefix(prefix), location.line(), location.column(), location.pointer());
  }
}
