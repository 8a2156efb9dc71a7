package io.github.kafkak3s.lint.report;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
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
import io.github.kafkak3s.brokers.report.RehearsalJson;
import io.github.kafkak3s.brokers.report.Rehearsals;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.manifests.files.ManifestSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every report format conforms to its schema and is reproducible byte for byte. The
 * golden files are in {@code lint/report}.
 */
class ReportFormatTest {
  private static final ReportContext CONTEXT = new ReportContext(
      "1.2.3",
      "orders/",
      "platform/orders/",
      "",
      rule -> rule.id().equals("KK3501") ? Optional.of("# A \"page\"\n") : Optional.empty());
  private static final Path GOLDEN_DIRECTORY = CaseFiles.groupDirectory("lint/report");
  private static final Path SCHEMAS = CaseFiles.groupDirectory("schemas");

  @TestFactory
  Stream<DynamicTest> reportConformsToSchema() {
    return Stream.of(
            SampleReports.withEveryKindOfFinding(),
            SampleReports.empty(),
            SampleReports.ofSeedManifests())
        .flatMap(report -> Stream.of(ReportFormat.values())
            .map(format -> dynamicTest(
                format.label() + " " + report.totalFindings(), () -> assertValid(format, report))));
  }

  private static void assertValid(ReportFormat format, LintReport report) throws IOException {
    String text = format.write(report, CONTEXT);
    switch (format.label()) {
      case "checkstyle" -> assertValidXml("checkstyle.xsd", text);
      case "junit" -> assertValidXml("junit.xsd", text);
      case "gitlab" ->
        assertValidJson(Files.readString(SCHEMAS.resolve("gitlab-code-quality.schema.json")), text);
      case "json" ->
        assertValidJson(
            Files.readString(CaseFiles.repositoryRoot().resolve("docs/lint-report.schema.json")),
            text);
      case "sarif" -> assertValidJson(sarifSchema(), text);
      default -> throw new AssertionError("no schema for " + format.label());
    }
  }

  private static String sarifSchema() throws IOException {
    try (InputStream schema =
        ReportFormatTest.class.getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
      return new String(schema.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void assertValidJson(String schemaText, String text) {
    Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(schemaText, InputFormat.JSON);
    assertEquals(List.of(), schema.validate(text, InputFormat.JSON), text);
  }

  private static void assertValidXml(String schema, String text) {
    assertDoesNotThrow(
        () -> SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
            .newSchema(SCHEMAS.resolve(schema).toFile())
            .newValidator()
            .validate(new StreamSource(new StringReader(text))),
        text);
  }

  @Test
  void schemaRejectsInvalidReport() throws IOException {
    Schema sarif = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(sarifSchema(), InputFormat.JSON);
    String text = ReportFormat.SARIF.write(SampleReports.withEveryKindOfFinding(), CONTEXT);
    assertFalse(sarif
        .validate(text.replace("\"startLine\": 14", "\"startLine\": 0"), InputFormat.JSON)
        .isEmpty());
  }

  @TestFactory
  Stream<DynamicTest> reportMatchesGoldenFile() {
    return Stream.of(ReportFormat.values())
        .map(format -> dynamicTest(format.fileName(), () -> {
          String text = format.write(SampleReports.withEveryKindOfFinding(), CONTEXT);
          boolean isLong = format == ReportFormat.JSON || format == ReportFormat.SARIF;
          GoldenFiles.assertFileMatches(
              GOLDEN_DIRECTORY.resolve(format.fileName()),
              isLong ? GoldenFiles.compactJson(text) : text);
        }));
  }

  @TestFactory
  Stream<DynamicTest> reportIsIndependentOfLocale() {
    Locale before = Locale.getDefault();
    return Stream.of(ReportFormat.values())
        .map(format -> dynamicTest(format.label(), () -> {
          String text = format.write(SampleReports.withEveryKindOfFinding(), CONTEXT);
          try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
            assertEquals(text, format.write(SampleReports.withEveryKindOfFinding(), CONTEXT));
          } finally {
            Locale.setDefault(before);
          }
        }));
  }

  @TestFactory
  Stream<DynamicTest> reportIsDeterministic() {
    return Stream.of(ReportFormat.values())
        .map(format -> dynamicTest(
            format.label(),
            () -> assertEquals(
                format.write(SampleReports.ofSeedManifests(), CONTEXT),
                format.write(SampleReports.ofSeedManifests(), CONTEXT))));
  }

  @Test
  void sarifIncludesPagesOfReportedRulesOnly() {
    String text = ReportFormat.SARIF.write(
        SampleReports.ofSeedManifests(), new ReportContext("1", "", "", ""));
    assertTrue(text.contains("# KK9001 mutable-image\\n\\n## Problem"), text);
    assertFalse(text.contains("# KK3501 no-write-slack\\n"), text);
    assertFalse(text.contains("suppressions"), "code scanning would show them as open");
  }

  @Test
  void writesOneGitHubCommandPerFinding() {
    List<String> lines =
        GitHubCommands.formatCommands(SampleReports.withEveryKindOfFinding(), CONTEXT);
    assertEquals(
        List.of(
            "::error file=platform/orders/deploy/a b&c/kafka.yaml,line=14,col=7,title=KK3501 no-write-slack"
                + "::min.insync.replicas=3 is the replication factor. What happens: any restart"
                + " stalls acks=all. What to do: set it to 2.",
            "::warning file=platform/orders/deploy/a b&c/kafka.yaml,line=14,col=7,title=KK7004 short-grace::"
                + "\"quoted\" <b>&amp; \\ \\u0001\\u001b[31m \\u0009 100%25 a,b: é 😀 \\u000a:: ]]>"
                + " \\u2028\\ufffe.",
            "::notice file=platform/orders/kafka.yaml,line=1,col=1,title=KK7007 no-priority::the whole file."
                + " What to do: write more."),
        lines);
  }

  @Test
  void pathsAndCategoryAreRelativeToCheckoutRoot() {
    ReportContext tool =
        new ReportContext("1", "orders/", "platform/orders/", "manifests=../../k8s");
    assertEquals(
        "k8s/kafka.yaml", tool.repositoryPathOf(SourceLocation.ofFile("../../k8s/kafka.yaml")));
    assertEquals(
        "platform/orders/kafka.yaml", tool.repositoryPathOf(SourceLocation.ofFile("kafka.yaml")));
    assertEquals(
        "../kafka.yaml", tool.repositoryPathOf(SourceLocation.ofFile("../../../kafka.yaml")));
    assertEquals("kafka-k3s/platform/orders/manifests=../../k8s/", tool.sarifCategory());
    assertEquals("kafka-k3s/", new ReportContext("1", "", "", "").sarifCategory());
  }

  @Test
  void eachFormatHasUniqueFileName() {
    Map<String, List<ReportFormat>> byFile = Stream.of(ReportFormat.values())
        .collect(java.util.stream.Collectors.groupingBy(ReportFormat::fileName));
    assertEquals(ReportFormat.values().length, byFile.size());
  }

  @Test
  void reportFilesAreNeverReadAsManifests(@TempDir Path folder) throws IOException {
    int number = 0;
    for (LintReport report :
        List.of(SampleReports.empty(), SampleReports.withEveryKindOfFinding())) {
      for (ReportFormat format : ReportFormat.values()) {
        Path own = Files.createDirectories(folder.resolve("reports-" + number++));
        Files.writeString(own.resolve(format.fileName()), format.write(report, CONTEXT));
      }
    }
    Files.writeString(
        folder.resolve("moved.json"), RehearsalJson.write(Rehearsals.passingRehearsal()));
    Findings findings = new Findings();
    assertEquals(List.of(), ManifestSource.findBundles(folder, "k8s", findings));
    assertEquals(List.of(), findings.sorted());
  }
}
