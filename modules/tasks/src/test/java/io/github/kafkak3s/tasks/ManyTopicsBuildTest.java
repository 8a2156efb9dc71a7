package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.RetentionCapacityCheck;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.DiskDemand;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.proof.LostGuarantees;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.tasks.lint.BundleLinter;
import io.github.kafkak3s.tasks.lint.LintMode;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the manifests and the findings of clusters with very many topics or users. */
class ManyTopicsBuildTest {
  private static final String BACKUP =
      "backup: {repository: 's3:https://s3.example.com/b', secret: s3, whenLost: restore}";
  private static final String TOPIC = "company.department.service.event-%s";

  @TempDir
  private Path directory;

  @Test
  void splitsBackupAndRestoreSettings() throws IOException {
    Compilation compilation = compile(
        "replicas: 3",
        BACKUP,
        "topics: " + repeat(3_000, TOPIC + ": {config: {retention.ms: 1d}}"),
        "restore: {before: 2026-12-24T09:00:00Z, topics: " + repeat(3_000, TOPIC + ": {}") + "}");
    assertEquals(List.of(), findingsOf(compilation, "KK9019", "KK1002"));

    for (String name : List.of("kafka-backup", "kafka-restore")) {
      List<K8sObject> parts = modelOf(compilation).set().ofKind("ConfigMap").stream()
          .filter(map -> map.name().startsWith(name) && !settingsOf(map).isEmpty())
          .toList();
      String job = compilation
          .bundles()
          .get(0)
          .files()
          .get(
              name.equals("kafka-backup")
                  ? "kafka-0-backup-cronjob.yaml"
                  : "kafka-restore-job.yaml");
      Map<String, String> settings = new HashMap<>();
      for (K8sObject part : parts) {
        assertEquals(Integer.toString(parts.size()), settingsOf(part).get("parts"));
        assertTrue(job.contains("name: " + part.name() + "\n"), job);
        settings.putAll(settingsOf(part));
      }
      assertTrue(job.contains("path: topics-" + parts.size() + ".properties"), job);
      assertEquals(
          6_000,
          settings.keySet().stream().filter(key -> key.startsWith("declared/")).count());
    }
    String warning = RetentionCapacityCheck.warnAboutDerivedLimit(
            compilation.clusters().get("kafka"), new OptionCatalogues())
        .toString();
    assertTrue(warning.contains(DiskDemand.INDIVIDUAL_LIMITS_HELP), warning);
  }

  /** The provisioner's Deployment names the Secret of each user, and cannot be split. */
  @ParameterizedTest
  @CsvSource({"2000, 0", "3000, 1"})
  void advisesServerSideApplyForThousandsOfPasswords(int users, int count) throws IOException {
    List<Finding> findings = findingsOf(
        compile(
            "replicas: 3",
            "tls: {secret: kafka-tls}",
            "authentication: scram-sha-512",
            "topics: [a]",
            "users: " + repeat(users, "service-%s: {reads: [a]}")),
        "KK9019");
    assertEquals(count, findings.size(), findings::toString);
    findings.forEach(finding -> assertTrue(finding.help().startsWith("use Flux"), finding::help));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3 | 1   | {partitions: 90}                        |
      3 | 1   | {partitions: 900}                       | 9000
      3 | 200 | {}                                      | 2000
      1 | 1   | {partitions: 150}                       | 1500
      5 | 1   | {partitions: 150}                       |
      3 | 1   | {partitions: 300, replicationFactor: 1} |
      """)
  void comparesReplicasWithHeapAndAdvisesEnoughMemory(
      int brokers, int defaultPartitions, String topic, Integer replicas) throws IOException {
    String pool = "replicas: " + brokers;
    String spec = "config: {num.partitions: %s}\ntopics: %s"
        .formatted(defaultPartitions, repeat(10, "t%s: " + topic));
    List<Finding> findings = findingsOf(compile(pool, spec), "KK7026");
    assertEquals(replicas == null ? 0 : 1, findings.size(), findings::toString);
    for (Finding finding : findings) {
      assertEquals(Severity.WARNING, finding.severity());
      assertTrue(finding.message().contains(" " + replicas + " partition"), finding::message);
      String advised = finding
          .help()
          .replaceFirst(
              "set (heap: \\w+), and resources.limits.(memory: \\w+).*",
              ", $1, resources: {limits: {$2}}");
      assertEquals(
          List.of(), findingsOf(compile(pool + advised, spec), "KK7026", "KK7009", "KK7010"));
    }
  }

  @Test
  void manualsRecipeStopsSyncingOnlyItsTopic() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/sizing.md"));
    String recipe = page.replaceFirst(
            "(?s).*### Sync only some topics.*?spec:\\R(.*?)\\R```.*", "$1")
        .stripIndent();
    Compilation compilation = compile("replicas: 3", recipe);
    String loss =
        "a power cut of all nodes loses the acknowledged records of about the last 30 seconds (topic \"clicks\")";

    assertEquals(
        List.of(loss),
        LostGuarantees.between(
            modelOf(compile("replicas: 3", "topics: [orders, clicks]")), modelOf(compilation)));
    assertTrue(
        Proof.of(modelOf(compilation)).get(0).describeFailures().toString().contains(loss));
    assertEquals(List.of(), findingsOf(compilation, "KK3103", "KK3508"));
    assertEquals(
        1,
        findingsOf(
                compile("replicas: 3", recipe, "guarantees: {durability: {powerCut: true}}"),
                "KK3508")
            .size());
  }

  private static Map<String, String> settingsOf(K8sObject map) {
    return PropertiesText.parse(map.node().textAt("data", "backup.properties")
            + map.node().textAt("data", "topics.properties"))
        .toMap();
  }

  private static String repeat(int count, String entry) {
    return IntStream.range(0, count)
        .mapToObj(entry::formatted)
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private Compilation compile(String pool, String... fields) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {storage: {size: 10Gi}, %s}}
        %s""".formatted(
            pool, String.join("\n", fields).indent(2)));
    Findings findings = new Findings();
    return KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  private static ManifestModel modelOf(Compilation compilation) {
    return ManifestModel.of(
        ManifestSet.of(compilation.bundles().get(0), "deploy/kafka", new Findings()),
        LintContext.NONE,
        new OptionCatalogues());
  }

  private static List<Finding> findingsOf(Compilation compilation, String... rules) {
    BundleLinter lint = new BundleLinter(
        LintOptions.FOR_GENERATE, RegisteredRule.all(), Baseline.empty(), LintMode.GATE);
    lint.lintCompiledManifests("kafka.yaml", "deploy", compilation, Map.of());
    return lint.lintRun().finishPartialRun().findings().stream()
        .filter(finding -> List.of(rules).contains(finding.rule().id()))
        .toList();
  }
}
