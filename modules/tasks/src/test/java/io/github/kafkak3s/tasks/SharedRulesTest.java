package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings of kafka.yaml for rules that both the compiler and lint apply. */
class SharedRulesTest {
  private static final String TWO_TOPICS = "topics: {a: {partitions: 4}, b: {partitions: 4}}";

  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      auto | {config: {min.insync.replicas: 3}} | KK3501 error /config/min.insync.replicas
      1    | {config: {min.insync.replicas: 3}} | KK3501 warning /config/min.insync.replicas
      1    | {replicationFactor: 2}             | KK3501 warning /replicationFactor
      auto | {replicationFactor: 1}             | KK3503 warning /replicationFactor
      auto | {config: {min.insync.replicas: 1}} | KK3504 warning /config/min.insync.replicas
      auto | {replicationFactor: 4}             | KK3006 error /replicationFactor
      """)
  void reportsEachTopicOnceAtItsSetting(String budget, String topic, String expected)
      throws IOException {
    assertEquals(
        List.of(
            expected.replace(" /", " /spec/topics/a/"), expected.replace(" /", " /spec/topics/b/")),
        lint("podDisruptionBudget: %s, topics: {a: %2$s, b: %2$s}".formatted(budget, topic)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KK6002              | topics: {a: {partitions: 4}, b: {partitions: 4}}
      unbounded-retention | topics: {a: {partitions: 9}}, config: {log.retention.bytes: 1Gi}
      KK3504              | topics: {a: {config: {min.insync.replicas: 1}}}
      """)
  void turningARuleOffSilencesTheCompilerAndCountsAsUsed(String rule, String fields)
      throws IOException {
    assertFalse(compilerWarnings(fields).isEmpty());
    String silenced =
        fields + ", lint: {rules: {%s: {severity: off, reason: intended}}}".formatted(rule);
    assertEquals(List.of(), compilerWarnings(silenced));
    assertEquals(List.of(), lint(silenced));
  }

  @Test
  void reportsOverrideThatNoTopicNeeds() throws IOException {
    assertEquals(
        List.of("KK0009 warning /spec/lint/rules/KK6002"),
        lint(
            "topics: {a: {partitions: 3}}, lint: {rules: {KK6002: {severity: off, reason: small}}}"));
  }

  @Test
  void bothRemediesOfTheDiskWarningWork() throws IOException {
    String warning = compilerWarnings(TWO_TOPICS).get(0);
    String limits = warning.replaceFirst(
        "(?s).*set (\\S+)=(\\d+) and (\\S+)=(\\d+) .*", "config: {$1: $2, $3: $4}");
    String override = warning.replaceFirst("(?s).*add \"(.*)\" to spec.*", "$1");
    assertEquals(List.of(), compilerWarnings(TWO_TOPICS.replace("4", "8") + ", " + limits));
    assertEquals(List.of(), compilerWarnings(TWO_TOPICS + ", " + override));
  }

  private static String kafkaYaml(String fields) {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec: {version: 4.3.1, nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}, %s}
        """.formatted(fields);
  }

  /** Returns the warnings that {@code generate} prints. */
  private List<String> compilerWarnings(String fields) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), kafkaYaml(fields));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings).orElseThrow();
    return Stream.concat(
            findings.sorted().stream().map(Finding::message),
            RetentionCapacityCheck.warnAboutDerivedLimit(
                compilation.clusters().get("kafka"), new OptionCatalogues())
                .map(warning -> String.join("\n", warning.advice()))
                .stream())
        .toList();
  }

  /** Returns the findings of the compiler and of the lint rules. */
  private List<String> lint(String fields) throws IOException {
    Findings ofCompiler = new Findings();
    KafkaCompiler.compile(
        directory,
        Files.writeString(directory.resolve("kafka.yaml"), kafkaYaml(fields)),
        ofCompiler);
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    LintOutcome outcome = FixTask.createLinter(
            new ProjectPaths(directory, directory),
            options,
            directory.resolve("kafka.yaml"),
            "deploy")
        .apply(kafkaYaml(fields));
    // The outcome has the compiler's errors, but not its warnings.
    return Stream.concat(
            outcome.findings().stream(),
            ofCompiler.sorted().stream().filter(finding -> finding.severity() != Severity.ERROR))
        .filter(finding -> finding.rule().id().matches("KK0009|KK3006|KK350.|KK6002"))
        .map(finding -> String.join(
            " ",
            finding.rule().id(),
            finding.severity().label(),
            finding.location().pointer()))
        .toList();
  }
}
