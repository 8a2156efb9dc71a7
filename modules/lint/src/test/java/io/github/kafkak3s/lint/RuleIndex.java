package io.github.kafkak3s.lint;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleCategory;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;

/** Generates the index page of docs/rules. */
public final class RuleIndex {
  private RuleIndex() {}

  public static String markdownLinkTo(Rule rule) {
    return "[" + rule.id() + "](" + rule.pageFileName() + ")";
  }

  /** Returns the table rows of all active rules, sorted by area. */
  public static List<RuleTable.Row> activeRuleRows() {
    return RuleTable.rows().stream()
        .filter(row -> !row.isRetired())
        .sorted(Comparator.comparing(row -> RuleCategory.forRuleId(row.rule().id())))
        .toList();
  }

  /**
   * Returns the index as Markdown: the active rules by area, followed by the error conditions and
   * the retired rules.
   */
  static String renderMarkdown() throws IOException {
    StringBuilder text = new StringBuilder("""
        # Rules

        <!-- Generated. Do not edit: CONTRIBUTING.md says how to regenerate it. -->

        An **error** [happens by itself](#what-makes-an-error-certain); a **warning** needs an event first, such
        as a drain or a failed node; an **info** is worth knowing. `mvn kafka-k3s:explain -Drule=KK2101` prints
        a page without a network.
        """);
    RuleCategory area = null;
    for (RuleTable.Row row : activeRuleRows()) {
      Rule rule = row.rule();
      if (RuleCategory.forRuleId(rule.id()) != area) {
        area = RuleCategory.forRuleId(rule.id());
        text.append("\n## ").append(area.title()).append("\n\n");
        text.append("| id | name | severity | reported by | when |\n|---|---|---|---|---|\n");
      }
      text.append("| ").append(markdownLinkTo(rule));
      text.append(" | ").append(rule.slug());
      text.append(" | ").append(rule.severity().label());
      text.append(" | ").append(!row.check().isEmpty() ? "lint" : "compiler");
      text.append(" | ").append(rule.summary().replace("|", "\\|")).append(" |\n");
    }
    text.append("""

        ## What makes an error certain

        These problems occur in hand-written manifests without any further trigger. All other rules
        report errors only in manifests generated from kafka.yaml.

        | id | name | what happens |
        |---|---|---|
        """);
    for (RuleTable.Row row : activeRuleRows()) {
      if (isErrorInHandWrittenManifests(row)) {
        Rule rule = row.rule();
        text.append("| %s | %s | %s |\n"
            .formatted(markdownLinkTo(rule), rule.slug(), firstConsequence(rule)));
      }
    }
    text.append(
        "\n## Retired\n\nSuppressions, decisions and baselines may still refer to them.\n\n");
    text.append("| id | name | what was reported |\n|---|---|---|\n");
    for (RuleTable.Row row : RuleTable.rows()) {
      if (row.isRetired()) {
        String what = row.rule().summary();
        text.append("| %s | %s | %s |\n"
            .formatted(markdownLinkTo(row.rule()), row.rule().slug(), what));
      }
    }
    return text.toString();
  }

  /** Returns whether a rule can report an error in hand-written manifests. */
  private static boolean isErrorInHandWrittenManifests(RuleTable.Row row) throws IOException {
    String mark = " " + row.rule().id() + " error";
    return !row.check().isEmpty()
        && (row.rule().severity() == Severity.ERROR
            || RuleCases.forRule(row.rule().id()).values().stream()
                .filter(each -> !each.context().isGenerated())
                .anyMatch(each -> each.expected().stream().anyMatch(line -> line.endsWith(mark))));
  }

  /** Returns the first sentence of the "What happens" section of a rule's page. */
  static String firstConsequence(Rule rule) throws IOException {
    String page = Files.readString(
        CaseFiles.repositoryRoot().resolve("docs/rules").resolve(rule.pageFileName()));
    String text =
        page.substring(page.indexOf("## What happens\n\n") + "## What happens\n\n".length());
    return text.substring(0, text.indexOf("\n\n")).replace('\n', ' ').split("[.:]( |$)", 2)[0];
  }
}
