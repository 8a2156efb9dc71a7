package io.github.kafkak3s.brokers.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.LinePatch;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.report.NumberFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the console, JSON and HTML reports. The expected output is in {@code rehearse/report}: in
 * full for the broken rehearsal, and as a patch for the others.
 */
class RehearsalReportsTest {
  private static final Path EXPECTED = CaseFiles.groupDirectory("rehearse/report");
  private static final String HTML_REPORT_PATH = "target/kafka-k3s/rehearsal/rehearsal.html";

  private static Map<String, Rehearsal> sampleRehearsalsByName() {
    return new TreeMap<>(Map.of(
        "holds", Rehearsals.passingRehearsal(),
        "broken", Rehearsals.failedRehearsal(),
        "disagrees", Rehearsals.rehearsalWithDisagreement(),
        "unformed", Rehearsals.rehearsalWithoutQuorum(),
        "unfinished", Rehearsals.timedOutRehearsal(),
        "empty", Rehearsals.empty(),
        "nasty", Rehearsals.rehearsalWithHostileText(),
        "large", Rehearsals.largeRehearsal()));
  }

  private static Map<String, String> renderReports(String name, Rehearsal rehearsal) {
    return new TreeMap<>(Map.of(
        name + "/console.txt", renderConsoleOutput(rehearsal),
        name + "/report.json", RehearsalJson.write(rehearsal),
        name + "/page.html", RehearsalHtmlReport.write(rehearsal)));
  }

  private static String renderConsoleOutput(Rehearsal rehearsal) {
    return RehearsalConsoleReport.renderLines(rehearsal, HTML_REPORT_PATH).stream()
        .map(line -> (line.isError() ? "[ERROR] " : "[INFO] ") + line.text() + "\n")
        .collect(Collectors.joining());
  }

  /** Keeps only the first three of the hundreds of latency buckets. */
  private static String truncateLatencies(String text) {
    return GoldenFiles.compactJson(
        text.replaceAll("(\"latencies\": \\[(?:\\s*\\{[^}]*},){3})(?:\\s*\\{[^}]*},?)*+", "$1 …"));
  }

  @Test
  void matchesGoldenFiles() throws IOException {
    SortedMap<String, String> all = new TreeMap<>();
    for (String name : List.of("holds", "broken", "unformed", "unfinished")) {
      all.putAll(renderReports(name, sampleRehearsalsByName().get(name)));
    }
    // Skip the HTML report, which RehearsalHtmlReportTest covers.
    all.keySet().removeIf(name -> name.endsWith(".html"));
    all.replaceAll((name, text) -> name.endsWith(".json") ? truncateLatencies(text) : text);
    SortedMap<String, String> broken = new TreeMap<>(all.subMap("broken", "broken~"));
    GoldenFiles.assertFileMatches(EXPECTED.resolve("others.patch"), LinePatch.diff(broken, all));
    for (Map.Entry<String, String> file : broken.entrySet()) {
      GoldenFiles.assertFileMatches(EXPECTED.resolve(file.getKey()), file.getValue());
    }
  }

  @TestFactory
  Stream<DynamicTest> reportsAreIdenticalAcrossLocales() {
    Locale before = Locale.getDefault();
    return sampleRehearsalsByName().entrySet().stream()
        .map(each -> dynamicTest(each.getKey(), () -> {
          Map<String, String> texts = renderReports(each.getKey(), each.getValue());
          try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
            assertEquals(
                texts, renderReports(each.getKey(), sampleRehearsalsByName().get(each.getKey())));
          } finally {
            Locale.setDefault(before);
          }
        }));
  }

  @TestFactory
  Stream<DynamicTest> jsonMatchesSchema() throws IOException {
    Schema schema = schema();
    return sampleRehearsalsByName().entrySet().stream()
        .filter(each -> !each.getKey().equals("nasty")) // This case has invalid negative times.
        .map(each -> dynamicTest(each.getKey(), () -> {
          String text = RehearsalJson.write(each.getValue());
          assertEquals(List.of(), schema.validate(text, InputFormat.JSON));
        }));
  }

  @Test
  void schemaRejectsInvalidReports() throws IOException {
    String text = RehearsalJson.write(Rehearsals.passingRehearsal());
    Map<String, String> faults = Map.of(
        "\"verdict\": \"holds\"", "\"verdict\": \"HOLDS\"",
        "\"toMs\": 4130", "\"toMs\": \"4130\"",
        "\"lost\": 0", "\"lost\": -1",
        "\"agree\": true", "\"agree\": \"yes\"",
        "\"leftOut\":", "\"leftover\":");
    for (Map.Entry<String, String> fault : faults.entrySet()) {
      String wrong = text.replace(fault.getKey(), fault.getValue());
      assertFalse(wrong.equals(text), fault.getKey());
      assertFalse(schema().validate(wrong, InputFormat.JSON).isEmpty(), fault.getValue());
    }
  }

  private static Schema schema() throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(
            Files.readString(
                CaseFiles.repositoryRoot().resolve("docs/rehearsal-report.schema.json")),
            InputFormat.JSON);
  }

  @TestFactory
  Stream<DynamicTest> reportsAreValidUtf8AndHideSecrets() {
    return renderReports("nasty", Rehearsals.rehearsalWithHostileText()).entrySet().stream()
        .map(file -> dynamicTest(file.getKey(), () -> {
          String text = file.getValue();
          assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(text));
          assertFalse(text.contains("hunter"), "a password that the bundle holds");
        }));
  }

  @Test
  void consoleOutputHasNoControlOrBidiCharacters() {
    sampleRehearsalsByName()
        .values()
        .forEach(rehearsal -> RehearsalConsoleReport.renderLines(rehearsal, HTML_REPORT_PATH)
            .forEach(line -> {
              assertEquals(Texts.escapeInvisible(line.text()), line.text());
              assertFalse(line.text().isBlank(), "empty line");
            }));
  }

  @Test
  void consoleReportsDisagreementAsPluginBugWithIssueUrl() {
    String text = renderConsoleOutput(Rehearsals.rehearsalWithDisagreement());
    assertTrue(
        text.startsWith(
            "[ERROR] rehearsal of kafka/kafka on Kafka 4.3.1 (3 pods, 94.9 s): DISAGREES\n"),
        text);
    assertTrue(text.contains("PLUGIN BUG"), text);
    assertTrue(text.contains("https://github.com/kafkak3s/kafka-k3s-maven-plugin/issues"), text);
    String flat = text.replaceAll("\n\\[ERROR] +", " ");
    assertTrue(flat.contains("predicted \"stops\", but observed \"holds\""), flat);
  }

  @Test
  void logsOnlyFailuresAsErrors() {
    assertFalse(renderConsoleOutput(Rehearsals.passingRehearsal()).contains("[ERROR]"));
    List<String> errors = renderConsoleOutput(Rehearsals.failedRehearsal())
        .lines()
        .filter(line -> line.startsWith("[ERROR]"))
        .toList();
    String all = String.join("\n", errors).replaceAll("\n\\[ERROR] +", " ");
    assertTrue(all.contains("3 acknowledged but LOST"), all);
    assertTrue(all.contains("6 failed, 20 still waiting at the end; 17,281 read"), all);
    assertTrue(errors.stream().noneMatch(line -> line.contains("passed")), errors.toString());
  }

  @Test
  void formatsCountsAndDurations() {
    assertEquals(
        List.of("0", "999", "-1,000", "1,234,567"),
        Stream.of(0, 999, -1000, 1_234_567).map(NumberFormat::formatCount).toList());
    assertEquals(
        List.of("0 ms", "999 ms", "1.0 s", "9.4 s", "9.5 s"),
        Stream.of(0, 999, 1000, 9449, 9450).map(NumberFormat::formatDuration).toList());
  }
}
