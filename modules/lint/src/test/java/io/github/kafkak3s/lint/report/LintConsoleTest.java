package io.github.kafkak3s.lint.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LintConsoleTest {
  private static List<String> lines(LintReport report, Map<String, String> sources) {
    return lines(report, sources, true);
  }

  private static List<String> lines(
      LintReport report, Map<String, String> sources, boolean showsAll) {
    return new LintConsole(
            report, "", name -> Optional.ofNullable(sources.get(name)), showsAll, "mvn x:lint")
        .lines().stream().map(LintConsole.Line::text).toList();
  }

  private static List<String> renderExcerpt(String text, int line, int column, boolean isInSecret) {
    Rule rule =
        new Rule("KK7004", "short-grace", Impact.UNAVAILABLE, Severity.ERROR, "x", List.of());
    Finding finding =
        new Finding(rule, Severity.ERROR, new SourceLocation("f.yaml", line, column, ""), "m", "");
    LintReport report = new LintReport(
        List.of(finding.withIdentity(new Finding.Identity("", "", "0", isInSecret))),
        Map.of(),
        0,
        0,
        0,
        List.of(),
        1,
        true,
        List.of());
    List<String> all = lines(report, Map.of("f.yaml", text));
    return all.subList(1, all.size());
  }

  @Test
  void showsSourceConsequenceHelpAndRelatedLocations() {
    String source = "\n".repeat(13) + "      min.insync.replicas: 3, a\n";
    assertEquals(
        List.of(
            "deploy/a b&c/kafka.yaml:14:7: error KK3501 no-write-slack:"
                + " min.insync.replicas=3 is the replication factor",
            "  14 |       min.insync.replicas: 3, a",
            "     |       ^^^^^^^^^^^^^^^^^^^",
            "  happens: any restart stalls acks=all",
            "  help: set it to 2",
            "  caused by KK9001",
            "  kafka.yaml:3:1: replication factor 3"),
        lines(SampleReports.withEveryKindOfFinding(), Map.of("deploy/a b&c/kafka.yaml", source))
            .subList(0, 7));
  }

  @Test
  void shortReportNamesOrCountsMergedFindings() {
    SourceLocation location = new SourceLocation("f.yaml", 1, 1, "");
    List<RelatedLocation> related = List.of(
        new RelatedLocation(location, "context"),
        new RelatedLocation(location, "second", RelatedLocation.Kind.MERGED_FINDING));
    List<Finding> findings = IntStream.range(7001, 7012)
        .mapToObj(
            id -> new Rule("KK" + id, "slug", Impact.UNAVAILABLE, Severity.ERROR, "x", List.of()))
        .map(rule -> new Finding(rule, location, "first", "").withLocations(location, related))
        .toList();
    List<String> lines = lines(
        new LintReport(findings, Map.of(), 0, 0, 0, List.of(), 1, true, List.of()),
        Map.of(),
        false);
    assertEquals("  also: second", lines.get(1));
    assertEquals(
        findings.size(),
        lines.stream().filter(line -> line.endsWith("first (and 1 more)")).count());
  }

  @Test
  void showsHowToSuppressFinding() {
    assertEquals(
        List.of(
            "To suppress a finding, add this comment above its line, and fill in your reason:",
            "  orders/deploy/a b&c/kafka.yaml:14  # kafka-k3s:ignore KK3501 <reason>"),
        SuppressionHint.formatSuggestions(SampleReports.withEveryKindOfFinding(), "orders/"));
    assertEquals(List.of(), SuppressionHint.formatSuggestions(SampleReports.empty(), ""));
    Finding json = new Finding(
        SampleReports.withEveryKindOfFinding().findings().get(0).rule(),
        Severity.WARNING,
        new SourceLocation("a.json", 1, 9, ""),
        "m",
        "");
    assertEquals(
        "  a.json:1  \"annotations\": {\"kafka-k3s/ignore\": \"KK3501 <reason>\"}",
        SuppressionHint.formatSuggestions(
                new LintReport(
                    List.of(json),
                    Map.of(Severity.WARNING, 1),
                    0,
                    0,
                    0,
                    List.of(),
                    1,
                    true,
                    List.of()),
                "")
            .get(1));
  }

  /** Returns an error finding whose rule has the given impact. */
  private static Finding error(String id, Impact impact, int line) {
    Rule rule = new Rule(id, "rule-" + id, impact, Severity.ERROR, "x", List.of());
    return new Finding(
        rule, Severity.ERROR, new SourceLocation("f.yaml", line, 1, ""), "m" + line, "do it");
  }

  private static LintReport reportWithErrors(Finding... findings) {
    return new LintReport(
        List.of(findings),
        Map.of(Severity.ERROR, findings.length),
        0,
        0,
        0,
        List.of(),
        1,
        true,
        List.of());
  }

  private static List<String> extractErrorRuleIds(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith("f.yaml"))
        .map(line -> line.replaceAll(".* error (KK[0-9]+) .*", "$1"))
        .toList();
  }

  @Test
  void sortsByImpactWithEachCauseBeforeItsAllReleasesTest() {
    assertEquals(
        List.of("KK2101", "KK2102", "KK6008", "KK8001", "KK1001", "KK7005", "KK9001"),
        extractErrorRuleIds(lines(
            reportWithErrors(
                error("KK9001", Impact.OTHER, 1),
                error("KK2102", Impact.CANNOT_RUN, 2).causedBy("KK2101"),
                error("KK7005", Impact.UNAVAILABLE, 3),
                error("KK2101", Impact.CANNOT_RUN, 4),
                error("KK1001", Impact.REJECTED, 5),
                error("KK8001", Impact.OTHER, 6).causedBy("KK6008"),
                error("KK6008", Impact.RECORDS_LOST, 7)),
            Map.of(),
            false)));
  }

  @Test
  void ranksCauseByWorstEffectAndHandlesCycles() {
    assertEquals(
        List.of("KK9001", "KK6008", "KK2101", "KK2102", "KK2103"),
        extractErrorRuleIds(lines(
            reportWithErrors(
                error("KK2102", Impact.RECORDS_LOST, 1).causedBy("KK2103"),
                error("KK2103", Impact.RECORDS_LOST, 2).causedBy("KK2102"),
                error("KK2101", Impact.RECORDS_LOST, 0),
                error("KK6008", Impact.CANNOT_RUN, 3).causedBy("KK9001"),
                error("KK9001", Impact.OTHER, 4)),
            Map.of(),
            false)));
  }

  @Test
  void ignoresRejectedImpactWhenRankingWarnings() {
    List<String> lines = lines(
        reportWithErrors(
            error("KK8009", Impact.REJECTED, 1).withSeverity(Severity.WARNING),
            error("KK7004", Impact.UNAVAILABLE, 2).withSeverity(Severity.WARNING)),
        Map.of(),
        false);
    assertTrue(lines.get(0).contains("KK7004"), lines.toString());
  }

  @Test
  void shortensFindingsToOneLineWhenThereAreMany() {
    List<Finding> findings = new ArrayList<>();
    for (int i = 1; i < 30; i++) {
      findings.add(error("KK" + (2100 + i), Impact.CANNOT_RUN, i));
    }
    findings.add(error("KK2199", Impact.CANNOT_RUN, 30).causedBy("KK2101"));
    List<String> lines =
        lines(reportWithErrors(findings.toArray(Finding[]::new)), Map.of("f.yaml", "a: 1"), false);
    assertEquals(
        List.of(
            "f.yaml:1:1: error KK2101 rule-KK2101: m1. This also causes KK2199",
            "  help: do it",
            "f.yaml:2:1: error KK2102 rule-KK2102: m2",
            "  help: do it",
            "f.yaml:3:1: error KK2103 rule-KK2103: m3",
            "  help: do it",
            "f.yaml:4:1: error KK2104 rule-KK2104: m4"),
        lines.subList(0, 7));
    assertEquals(21, lines.size(), lines.toString());
    assertEquals("… and 12 more findings. To see all findings, run mvn x:lint", lines.get(20));
  }

  @Test
  void errorCausedByWarningGetsItsOwnLine() {
    List<Finding> findings = new ArrayList<>();
    findings.add(error("KK8013", Impact.OTHER, 1).withSeverity(Severity.WARNING));
    for (int i = 2; i < 13; i++) {
      findings.add(error("KK" + (8100 + i), Impact.OTHER, i));
    }
    findings.add(error("KK8020", Impact.OTHER, 13).causedBy("KK8013"));
    assertEquals(
        List.of(
            "f.yaml:1:1: warning KK8013 rule-KK8013: m1. This also causes KK8020",
            "  help: do it",
            "f.yaml:13:1: error KK8020 rule-KK8020: m13"),
        lines(reportWithErrors(findings.toArray(Finding[]::new)), Map.of(), false)
            .subList(0, 3));
  }

  @Test
  void showsStartupBlockerFirstForSeedManifests() {
    List<String> lines = lines(SampleReports.ofSeedManifests(), Map.of(), false);
    assertTrue(lines.get(0).contains("error KK1001 secret-not-base64"), lines.get(0));
    assertTrue(lines.get(1).contains("the API server rejects the Secret"), lines.get(1));
    assertTrue(lines.size() <= 22, lines.toString());
  }

  @Test
  void printsLoneProductionWarningInFull() {
    Finding warning = error("KK8001", Impact.IN_PRODUCTION, 2).withSeverity(Severity.WARNING);
    assertEquals(
        List.of("f.yaml:2:1: warning KK8001 rule-KK8001: m2", "  help: do it"),
        lines(report(List.of(warning), 0), Map.of(), false));
  }

  @Test
  void summarizesProductionWarningsInOneLine() {
    List<Finding> findings = List.of(
        error("KK6008", Impact.RECORDS_LOST, 1).withSeverity(Severity.WARNING),
        error("KK8001", Impact.IN_PRODUCTION, 2).withSeverity(Severity.WARNING),
        error("KK7004", Impact.IN_PRODUCTION, 3).withSeverity(Severity.WARNING),
        error("KK7004", Impact.IN_PRODUCTION, 4).withSeverity(Severity.WARNING));
    LintReport report = report(findings, 0);
    assertEquals(
        List.of(
            "f.yaml:1:1: warning KK6008 rule-KK6008: m1",
            "  help: do it",
            "… and 3 warnings for production use (rule-KK8001, rule-KK7004). To see them, run mvn x:lint"),
        lines(report, Map.of(), false));
    LintReport failed =
        new LintReport(findings, report.counts(), 0, 0, 0, List.of(), 1, true, List.of());
    assertEquals(lines(report, Map.of()), lines(failed, Map.of(), false));
  }

  private static Finding finding(String file, String message, Severity severity, String help) {
    Rule rule = new Rule("KK7004", "short-grace", Impact.UNAVAILABLE, severity, "x", List.of());
    SourceLocation location = new SourceLocation(file, 1, 1, "");
    return new Finding(rule, severity, location, message, help);
  }

  private static LintReport report(List<Finding> findings, int infos) {
    Map<Severity, Integer> counts =
        Map.of(Severity.WARNING, findings.size() - infos, Severity.INFO, infos);
    return new LintReport(findings, counts, 0, 0, 0, List.of(), 1, false, List.of());
  }

  @Test
  void groupsIdenticalFindingsAcrossLocations() {
    List<Finding> findings = new ArrayList<>();
    for (int i = 1; i < 9; i++) {
      String help = i == 3 ? "another help" : "one help";
      findings.add(finding(i + ".yaml", i == 2 ? "another" : "it", Severity.WARNING, help));
    }
    String start = ": warning KK7004 short-grace: ";
    assertEquals(
        List.of(
            "1.yaml:1:1" + start + "it",
            "  1 | a: 1",
            "    | ^",
            "  help: one help",
            "  also at 4.yaml:1:1, 5.yaml:1:1, 6.yaml:1:1, 7.yaml:1:1, 8.yaml:1:1",
            "2.yaml:1:1" + start + "another",
            "3.yaml:1:1" + start + "it",
            "  help: another help"),
        lines(report(findings, 0), Map.of("1.yaml", "a: 1")));
  }

  @Test
  void showsInfosOnRequest() {
    LintReport report = report(
        List.of(
            finding("a.yaml", "of a.yaml", Severity.INFO, "one"),
            finding("b.yaml", "of b.yaml", Severity.WARNING, "help"),
            finding("c.yaml", "of c.yaml", Severity.INFO, "another")),
        2);
    List<String> warning =
        List.of("b.yaml:1:1: warning KK7004 short-grace: of b.yaml", "  help: help");
    assertEquals(warning, lines(report, Map.of(), false));
    List<String> all = new ArrayList<>(warning);
    all.add("a.yaml:1:1: info KK7004 short-grace: of a.yaml (and 1 more)");
    assertEquals(all, lines(report, Map.of()));
  }

  @Test
  void marksTheRightColumn() {
    assertEquals(
        List.of("  1 | 😀\u00e9 key: value", "    |    ^^^"),
        renderExcerpt("😀\u00e9 key: value", 1, 4, false));
    assertEquals(List.of("  2 |  b: 1", "    |  ^"), renderExcerpt("a:\n\tb: 1\r\n", 2, 2, false));
    assertEquals(List.of("  1 | ", "    | ^"), renderExcerpt("\n", 1, 5, false));
    assertEquals(List.of(), renderExcerpt("a: 1", 7, 1, false));
    assertEquals(List.of(), renderExcerpt("a: 1", 0, 0, false));
    String wide = "x".repeat(200) + " here " + "y".repeat(200);
    List<String> cut = renderExcerpt(wide, 1, 202, false);
    assertEquals(
        "here", cut.get(0).substring(cut.get(1).indexOf('^'), cut.get(1).length()));
    assertTrue(cut.get(0).length() < 140, cut.get(0));
  }

  @Test
  void masksPossibleSecretsInSourceLines() {
    for (String line : List.of(
        "  password: hunter2",
        "  ssl.keystore.password=hunter2",
        "  - {name: DB_PASSWORD, value: hunter2}",
        "  KAFKA_SASL_JAAS_CONFIG: 'a user=\"x\" b=\"hunter2\"'",
        "  \"apiKey\": \"hunter2\"",
        "  -----BEGIN PRIVATE KEY hunter2",
        "  hunter2" + "A".repeat(80))) {
      String shown = renderExcerpt(line, 1, 3, false).get(0);
      assertFalse(shown.contains("hunter2"), shown);
      assertTrue(shown.contains("***"), shown);
    }
    String split = "- name: DB_TOKEN\n  value: hunter2\n";
    assertEquals("  2 |   value: ***", renderExcerpt(split, 2, 3, false).get(0));
    assertEquals(
        "  1 |   ssl.key: ***", renderExcerpt("  ssl.key: hunter2", 1, 3, true).get(0));
    assertEquals("  1 |   ***", renderExcerpt("  aHVudGVyMg==", 1, 3, true).get(0));
    assertEquals("  1 |   ***", renderExcerpt("  pass=hun: ter2", 1, 3, true).get(0));
    assertEquals(
        "  1 | apiVersion: v1", renderExcerpt("apiVersion: v1", 1, 1, true).get(0));
    assertEquals("  1 | data:", renderExcerpt("data:", 1, 1, true).get(0));
    assertEquals(
        "  1 |   image: apache/kafka",
        renderExcerpt("  image: apache/kafka", 1, 3, false).get(0));
  }
}
