package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the same random replication settings to every source of a topic, and compares the findings
 * with each other and with the failure proof. The controllers are separate, so only topics limit
 * the brokers' fault tolerance.
 */
class ReplicationAgreementTest {
  private static final long SEED = 20_261_230;
  private static final int SAMPLES = 50;
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();
  private static final String REPLICATION_RULES = "KK3006|KK350[1-5]";
  private static final List<String> BUDGETS = List.of("auto", "none", "1", "2");

  @TempDir
  Path directory;

  private record Cluster(int brokers, int factor, int minIsr, String budget) {
    String config() {
      return "default.replication.factor: %s, min.insync.replicas: %s".formatted(factor, minIsr);
    }
  }

  /** A topic's own settings; 0 means that the setting is inherited. */
  private record Topic(int factor, int minIsr) {
    String format(String factorFormat, String minIsrFormat) {
      return (factor == 0 ? "" : factorFormat.formatted(factor))
          + (minIsr == 0 ? "" : minIsrFormat.formatted(minIsr));
    }
  }

  /** The findings, and the proof if kafka.yaml compiles. */
  private record Result(List<Finding> findings, Optional<Proof> proof) {
    Set<String> ruleIds(String pattern) {
      return findings.stream()
          .filter(finding -> finding.severity() != Severity.INFO)
          .map(finding -> finding.rule().id())
          .filter(id -> id.matches(pattern))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  @Test
  @Tag("slow")
  void allSourcesOfATopicAgreeWithEachOtherAndWithTheProof() throws IOException {
    Random random = new Random(SEED);
    Set<String> seen = new TreeSet<>();
    for (int i = 0; i < SAMPLES; i++) {
      int brokers = 1 + random.nextInt(5);
      int factor = Math.min(brokers, 2 + random.nextInt(4));
      Cluster cluster = new Cluster(
          brokers, factor, Math.max(1, factor - 1 - random.nextInt(2)), randomBudget(random));
      Topic topic = new Topic(random.nextInt(brokers + 2), random.nextInt(5));
      Set<String> expected = lintStrimzi(cluster, topic).ruleIds(REPLICATION_RULES);
      for (Map.Entry<String, Result> source : lintOtherSources(cluster, topic).entrySet()) {
        String sample = cluster + ", " + topic + ", " + source;
        Result result = source.getValue();
        if (result.proof().isEmpty()) {
          // A compile error stops the build before lint adds its warnings.
          assertFalse(result.ruleIds(REPLICATION_RULES).isEmpty(), sample);
          assertTrue(expected.containsAll(result.ruleIds(".*")), sample);
          continue;
        }
        assertEquals(expected, result.ruleIds(REPLICATION_RULES), sample);
        if (topic.factor() <= brokers) {
          assertAgreesWithProof(cluster, result, sample);
        }
        seen.addAll(result.ruleIds(REPLICATION_RULES + "|KK7012"));
      }
    }
    assertEquals(Set.of("KK3006", "KK3501", "KK3503", "KK3504", "KK7012"), seen);
  }

  @Test
  void brokerDefaultsGetTheSameFindingsAndAgreeWithTheProof() throws IOException {
    Random random = new Random(SEED);
    for (int i = 0; i < SAMPLES; i++) {
      int brokers = 2 + random.nextInt(4);
      Cluster cluster = new Cluster(
          brokers, 1 + random.nextInt(brokers), 1 + random.nextInt(4), randomBudget(random));
      Result result = lintKafkaYaml(cluster, "", "");
      String sample = cluster + ", " + result;
      Set<String> expected = lintStrimzi(cluster, new Topic(0, 0)).ruleIds("KK350[1-4]");
      if (result.proof().isEmpty()) {
        assertFalse(result.ruleIds(REPLICATION_RULES).isEmpty(), sample);
        assertTrue(expected.containsAll(result.ruleIds("KK350[1-4]")), sample);
      } else {
        assertEquals(expected, result.ruleIds("KK350[1-4]"), sample);
        assertAgreesWithProof(cluster, result, sample);
      }
    }
  }

  private static String randomBudget(Random random) {
    return BUDGETS.get(random.nextInt(BUDGETS.size()));
  }

  private static void assertAgreesWithProof(Cluster cluster, Result result, String sample) {
    if (cluster.brokers() == 1) {
      return;
    }
    Proof proof = result.proof().orElseThrow();
    int podsThatStopWrites =
        proof.smallestFailure(Capability.WRITES, FailureType.POD).orElseThrow().size();
    assertEquals(podsThatStopWrites <= 1, !result.ruleIds("KK350[1235]").isEmpty(), sample);
    if (podsThatStopWrites > 1 && cluster.budget().matches("[0-9]")) {
      boolean drainsStopWrites = Integer.parseInt(cluster.budget()) >= podsThatStopWrites;
      assertEquals(drainsStopWrites, !result.ruleIds("KK7012").isEmpty(), sample);
    }
  }

  private Map<String, Result> lintOtherSources(Cluster cluster, Topic topic) throws IOException {
    String topics = "topics: {orders: {partitions: 1%s}}"
        .formatted(topic.format(", replicationFactor: %s", ", config: {min.insync.replicas: %s}"));
    Files.writeString(
        directory.resolve("team.yaml"),
        "{apiVersion: kafka-k3s/v1, kind: KafkaTeam, spec: {" + topics + "}}");
    Files.writeString(directory.resolve("job.yaml"), """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: topics, namespace: kafka}
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: topics
                image: apache/kafka:4.3.1
                command: [sh, -ec, "/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka-bootstrap:9092 --create --if-not-exists --topic orders%s"]
        """.formatted(
            topic.format(" --replication-factor %s", " --config min.insync.replicas=%s")));
    String patch = """
        topics: {orders: {}}
          patches:
          - target: {kind: ConfigMap, name: kafka-provision}
            patch: [{op: replace, path: /data/cluster.state, value: "topic orders%s"}]
        """.formatted(topic.format(" replicas=%s", " min.insync.replicas=%s"));
    Map<String, Result> results = new LinkedHashMap<>();
    results.put("kafka.yaml", lintKafkaYaml(cluster, "", topics));
    results.put("team file", lintKafkaYaml(cluster, "include: [team.yaml]", ""));
    results.put("patch", lintKafkaYaml(cluster, "", patch));
    results.put("script", lintKafkaYaml(cluster, "", "extraManifests: [job.yaml]"));
    return results;
  }

  private Result lintKafkaYaml(Cluster cluster, String include, String fields) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        %s
        spec:
          version: 4.3.1
          podDisruptionBudget: %s
          nodePools:
            controller: {roles: [controller], firstNodeId: 100, replicas: 5, storage: {size: 10Gi}}
            broker: {roles: [broker], firstNodeId: 0, replicas: %s, storage: {size: 10Gi}}
          config: {%s, auto.create.topics.enable: true}
          %s
        """.formatted(
            include, cluster.budget(), cluster.brokers(), cluster.config(), fields));
    Findings findings = new Findings();
    return KafkaCompiler.compile(directory, file, findings)
        .map(compilation ->
            lint(ManifestSet.of(compilation.bundles().get(0), "deploy", findings), findings))
        .orElseGet(() -> new Result(findings.sorted(), Optional.empty()));
  }

  private static Result lintStrimzi(Cluster cluster, Topic topic) {
    int internalFactor = Math.max(cluster.factor(), Math.min(3, cluster.brokers()));
    String resources = """
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: kafka}
        spec:
          kafka:
            version: 4.1.0
            config: {%s, offsets.topic.replication.factor: %2$s, transaction.state.log.replication.factor: %2$s, transaction.state.log.min.isr: %5$s}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: kafka}}
        spec: {roles: [broker], replicas: %3$s}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: kafka}}
        spec: {partitions: 1%4$s}
        """.formatted(
            cluster.config(),
            internalFactor,
            cluster.brokers(),
            topic.format(", replicas: %s", ", config: {min.insync.replicas: %s}"),
            Math.max(1, internalFactor - 1));
    Findings findings = new Findings();
    return lint(ManifestReader.parse("", Map.of("strimzi.yaml", resources), findings), findings);
  }

  private static Result lint(ManifestSet set, Findings findings) {
    ManifestModel model = ManifestModel.of(set, LintContext.NONE, CATALOGUES);
    List<RegisteredRule> rules = RegisteredRule.all().stream()
        .filter(rule -> rule.rule().id().matches(REPLICATION_RULES + "|KK7012"))
        .toList();
    LintRun run = new LintRun(rules, LocalDate.EPOCH, Baseline.empty(), true);
    Bundles.lint(run, new LintInput(model, findings.sorted()), LintSettings.DEFAULT);
    return new Result(
        run.finish(LintSettings.DEFAULT).findings(), Proof.of(model).stream().findFirst());
  }
}
