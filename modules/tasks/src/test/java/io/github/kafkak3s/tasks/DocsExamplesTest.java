package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.tasks.lint.BundleLinter;
import io.github.kafkak3s.tasks.lint.LintMode;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code generate} accepts every full or partial kafka.yaml example in the docs. */
class DocsExamplesTest {
  private static final Path ROOT = CaseFiles.repositoryRoot();
  private static final Pattern EXAMPLE = Pattern.compile(
      "^```yaml\n((?:apiVersion: kafka-k3s|metadata: \\{|spec:|  [a-z]).*?)^```",
      Pattern.DOTALL | Pattern.MULTILINE);

  /** Matches a last paragraph that calls the following example complete. */
  private static final Pattern COMPLETE_FILE_INTRODUCTION =
      Pattern.compile("(?i)\\bcomplete (file|example|`kafka.yaml`)(.+\n)+\n\\z");

  /** The base file that partial examples are merged into. */
  private static final String BASE_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: %1$s}
      spec:
        version: 4.3.1
        nodePools:
          %1$s: {replicas: 3, storage: {size: 10Gi}}
      %2$senvironments:
        example:
      """;

  @TempDir
  private Path directory;

  @TestFactory
  Stream<DynamicTest> generateAcceptsEveryExample() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    try (Stream<Path> pages =
        Stream.concat(Files.list(ROOT.resolve("docs")), Files.list(ROOT.resolve("docs/agent")))) {
      for (Path page : Stream.concat(pages.sorted(), Stream.of(ROOT.resolve("README.md")))
          .filter(each -> each.toString().endsWith(".md"))
          .toList()) {
        String text = Files.readString(page).replace("\r\n", "\n");
        Matcher example = EXAMPLE.matcher(text);
        while (example.find()) {
          long line = text.substring(0, example.start()).lines().count() + 1;
          String fragment = example.group(1);
          if (fragment.contains("# a mistake")) {
            // The build src/it/quickstart asserts the error.
            continue;
          }
          boolean isCalledComplete = COMPLETE_FILE_INTRODUCTION
              .matcher(text)
              .region(0, example.start())
              .find();
          tests.add(dynamicTest(page.getFileName() + ":" + line, () -> {
            Map<String, String> files = DocumentationExamples.readEcosystemExamples();
            files.putAll(DocumentationExamples.readExampleFiles(page));
            CaseFiles.replaceContents(directory, files);
            assertCompilesWithoutErrors(isCalledComplete ? fragment : toCompleteFile(fragment));
          }));
        }
      }
    }
    return tests.stream();
  }

  /** Introduces an error into the example manifest of an ecosystem tool and expects a finding. */
  @ParameterizedTest
  @CsvSource({
    "registry, kafka-bootstrap.kafka, kafka-boot.kafka, KK1002",
    "ui, kafka-bootstrap.kafka, kafka-boot.kafka, KK1002",
    "registry, :9095, :9092, KK1007",
    "ui, :9095, :9092, KK1007",
    "totals, kafka-user-totals, kafka-user-total, KK1002",
    "connect, configMap: {name: connect, configMap: {name: conect, KK1002",
    "connect, drop: [ALL], drop: [], KK8009",
    "registry, runAsNonRoot: true, runAsNonRoot: false, KK8009"
  })
  void reportsErrorsInEcosystemToolExamples(
      String name, String original, String replacement, String rule) throws IOException {
    Map<String, String> files = DocumentationExamples.readEcosystemExamples();
    files.computeIfPresent(
        "apps/" + name + ".yaml", (file, text) -> text.replace(original, replacement));
    CaseFiles.replaceContents(directory, files);
    LintReport report = lint(files.get("kafka.yaml"), new Findings(), RegisteredRule.all());
    assertTrue(
        report.findings().stream().anyMatch(finding -> finding.rule().id().equals(rule)),
        () -> report.findings().toString());
  }

  /**
   * Info findings are ignored, because they suggest pinning image digests, and readers of the docs
   * must choose those digests themselves.
   */
  @Test
  void ecosystemToolExamplesHaveNoWarningsOrErrors() throws IOException {
    Map<String, String> files = DocumentationExamples.readEcosystemExamples();
    assertTrue(files.size() > 4, files.keySet()::toString);
    assertNoWarningsOrErrors(files);
  }

  @Test
  void firstSpringStepsFitAClusterWithTls() throws IOException {
    Matcher step = Pattern.compile("(?s) {3}```yaml\\R(.*?) {3}```")
        .matcher(Files.readString(ROOT.resolve("docs/spring-boot.md")));
    assertTrue(step.find());
    String security = "  tls: {secret: kafka-tls}\n  authentication: scram-sha-512\n";

    assertCompilesWithoutErrors(toCompleteFile(step.group(1).indent(-3) + security));
  }

  @Test
  void migrationExampleHasNoWarningsOrErrors() throws IOException {
    Map<String, String> files =
        DocumentationExamples.readExampleFiles(ROOT.resolve("docs/migrating.md"));
    assertEquals(Set.of("kafka.yaml", "apps/mirror.yaml"), files.keySet());
    assertNoWarningsOrErrors(files);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void productionExampleHasNoWarningsOrErrors(boolean hasAgent) throws IOException {
    Map<String, String> files =
        DocumentationExamples.readExampleFiles(ROOT.resolve("docs/production.md"));
    if (hasAgent) {
      files.put(
          "kafka.yaml",
          files
              .get("kafka.yaml")
              .replace("agent: false", "agent: true")
              .replace("whenLost: wait", "whenLost: restore"));
    }
    assertNoWarningsOrErrors(files);
  }

  @Test
  void onlyCompatibilityPageStatesSupportedKafkaReleases() throws IOException {
    List<KafkaRelease> releases = KafkaReleases.all();
    Pattern range = Pattern.compile(Pattern.quote(
            releases.get(0).minorVersion() + " to " + KafkaReleases.newest().minorVersion())
        + "(?![.\\d]\\d)");
    List<String> pages = new ArrayList<>();
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> top = Files.list(ROOT)) {
      for (Path page : Stream.concat(docs, top).toList()) {
        if (page.toString().endsWith(".md")
            && range.matcher(Files.readString(page)).find()) {
          pages.add(page.getFileName().toString());
        }
      }
    }
    assertEquals(List.of("compatibility.md"), pages);
  }

  private void assertNoWarningsOrErrors(Map<String, String> files) throws IOException {
    CaseFiles.replaceContents(directory, files);
    Findings findings = new Findings();
    LintReport report = lint(files.get("kafka.yaml"), findings, RegisteredRule.all());
    assertEquals(List.of(), findings.sorted());
    assertEquals(
        List.of(),
        report.findings().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .toList());
  }

  private void assertCompilesWithoutErrors(String text) throws IOException {
    Findings findings = new Findings();
    LintReport report = lint(text, findings, RegisteredRule.gateRules());
    assertEquals(0, findings.errorCount(), () -> text + findings.sorted());
    assertEquals(List.of(), report.withErrorsOnly().findings(), text);
  }

  private LintReport lint(String text, Findings findings, Collection<RegisteredRule> rules)
      throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), text);
    Compilation compilation = KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(text + findings.sorted()));
    for (Cluster cluster : compilation.clusters().values()) {
      assertEquals(
          Optional.empty(),
          RetentionCapacityCheck.warnAboutDerivedLimit(cluster, new OptionCatalogues()),
          text);
    }
    BundleLinter lint =
        new BundleLinter(LintOptions.FOR_GENERATE, rules, Baseline.empty(), LintMode.GATE);
    lint.lintCompiledManifests("kafka.yaml", "deploy", compilation, Map.of());
    return lint.lintRun().finishPartialRun();
  }

  private static String toCompleteFile(String example) {
    if (example.startsWith("apiVersion:")) {
      return example;
    }
    String name = example.contains("    orders:\n") ? "orders" : "kafka";
    // A patch of the provisioner needs a cluster that has a provisioner.
    String topics = example.contains("name: kafka-provision") ? "  topics: [orders]\n" : "";
    return BASE_KAFKA_YAML.formatted(name, topics)
        + (example.startsWith(" ") ? "spec:\n" + example : example).indent(4);
  }
}
