package io.github.kafkak3s.tasks.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.SilentLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StarterFileTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void starterFileParsesWithoutFindings(boolean hasAgent) {
    String id = ClusterIds.random(new Random(1));
    Findings findings = new Findings();

    var files = KafkaFileReader.read(
        "kafka.yaml",
        StarterFile.render("orders", id, KafkaYamlSchema.FILE_NAME, hasAgent, false),
        findings);

    assertEquals(List.of(), findings.sorted());
    assertEquals("orders", files.orElseThrow().get(0).metadata().value(Metadata.NAME));
    assertEquals(hasAgent, files.orElseThrow().get(0).spec().value(KafkaSpec.AGENT));
  }

  @Test
  void mentionsTopicAutoCreation() {
    assertTrue(StarterFile.render("orders", "id", "schema", true, false)
        .contains("auto.create.topics.enable: true"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void replacesAllPlaceholders(boolean isSingleNode) {
    assertFalse(StarterFile.render("orders", "id", "schema", true, isSingleNode).contains("@"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void passesLint(boolean isSingleNode, @TempDir Path project) {
    assertEquals(Set.of(), lintErrors(project, withoutAgent(isSingleNode)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topics: {orders: {replicationFactor: 1}}",
        "topics: {orders: {replicationFactor: 2, config: {min.insync.replicas: 2}}}\n  podDisruptionBudget: 1"
      })
  void guaranteesRejectTopicThatDependsOnOneNode(String fields, @TempDir Path project) {
    assertEquals(Set.of("KK3508"), lintErrors(project, withoutAgent(false) + "  " + fields));
  }

  @Test
  void switchingToOneNodeByHandNeedsOneLineRemoved(@TempDir Path project) {
    String edited = withoutAgent(false).replace("replicas: 3", "replicas: 1");

    assertEquals(Set.of("KK3508"), lintErrors(project, edited));
    assertEquals(Set.of(), lintErrors(project, edited.replaceFirst("  guarantees: .*\n", "")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void statesTheLimitsAndSyncingOfANewCluster(boolean isSingleNode, @TempDir Path project) {
    String stated = withoutAgent(isSingleNode);
    String derived = stated.replaceFirst("  config:\n(    log\\..*\n){3}", "");

    assertFalse(derived.contains("  config:"));
    assertEquals(brokerProperties(project, derived), brokerProperties(project, stated));
  }

  /** Without its manifests, the plugin cannot know with which defaults a cluster has formed. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void runningClusterKeepsItsPropertiesWithoutItsManifests(
      boolean isSingleNode, @TempDir Path project) {
    String text = withoutAgent(isSingleNode);
    String running = text.replace("bootstrap: true", "bootstrap: false");

    assertNotEquals(text, running);
    assertEquals(
        List.copyOf(brokerProperties(project, text).entrySet()),
        List.copyOf(brokerProperties(project, running).entrySet()));
  }

  private static Map<String, String> brokerProperties(Path project, String text) {
    return KafkaCompiler.compile(
            new SourceFiles(project, project.resolve("kafka.yaml"), text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            new Findings())
        .orElseThrow()
        .clusters()
        .get("orders")
        .nodes()
        .get(0)
        .options();
  }

  private static String withoutAgent(boolean isSingleNode) {
    return StarterFile.render(
        "orders", ClusterIds.random(new Random(1)), "schema", false, isSingleNode);
  }

  private static Set<String> lintErrors(Path project, String text) {
    return new ImportTask(
            new SilentLog(), new ProjectPaths(project, project), project.resolve("kafka.yaml"))
        .linter().apply(text).stream()
            .filter(finding -> finding.severity() == Severity.ERROR)
            .map(finding -> finding.rule().id())
            .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"orders", "a", "kafka-k3s-example", "a1", "x23456789-123456789-123456789-123456789"
      })
  void acceptsValidNames(String name) {
    assertTrue(StarterFile.isValidName(name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Orders",
        "a_b",
        "a.b",
        "-a",
        "a-",
        "1",
        "1a",
        "gitops",
        "topics",
        "bestellung-ä",
        "x23456789-123456789-123456789-12345678901"
      })
  void rejectsInvalidNames(String name) {
    assertFalse(StarterFile.isValidName(name));
  }
}
