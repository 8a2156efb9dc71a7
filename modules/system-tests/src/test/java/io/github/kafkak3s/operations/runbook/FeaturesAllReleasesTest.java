package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.transition.ManualStep;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/** Upgrades a broker from Kafka 3.9 by following only the steps of the plan. */
@Tag("all-releases")
class FeaturesAllReleasesTest {
  private static final String OLD_RELEASE = "3.9.2";
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
      """;
  private static final String CONSUMED = "Processed a total of 5 messages";

  @Reproduces(value = "KK9516", from = "4.0")
  void advisedMetadataVersionEnablesNewConsumerProtocol(String release) throws Exception {
    String kafkaYaml = KAFKA_YAML + "  topics: [loans]\n";
    LoopbackKubectl.assumeToolsAvailable(release);
    try (GeneratedCluster cluster =
        GeneratedCluster.of(OLD_RELEASE, kafkaYaml.formatted(OLD_RELEASE))) {
      ManualStep step = upgrade(cluster, kafkaYaml, release);
      Matcher version =
          Pattern.compile("spec.metadataVersion to (\"[0-9.]+\")").matcher(step.instruction());
      assertTrue(version.find(), step.instruction());
      cluster.switchKafkaYaml(
          kafkaYaml.formatted(release) + "  metadataVersion: " + version.group(1));
      cluster.runProvisioner();
      Polling.until(() -> consumeWithNewProtocol(cluster), output -> output.contains(CONSUMED));
    }
  }

  @Reproduces(value = "KK9516", from = "4.0")
  void advisedCommandEnablesNewConsumerProtocol(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (GeneratedCluster cluster =
        GeneratedCluster.of(OLD_RELEASE, KAFKA_YAML.formatted(OLD_RELEASE))) {
      ManualStep step = upgrade(cluster, KAFKA_YAML, release);
      new LoopbackKubectl(cluster.machine().withRelease(release)).run(step.command());
      Polling.until(() -> consumeWithNewProtocol(cluster), output -> output.contains(CONSUMED));
    }
  }

  /**
   * Writes five records, restarts the broker on a release, and returns the plan's remaining step.
   */
  private static ManualStep upgrade(GeneratedCluster cluster, String kafkaYaml, String release)
      throws Exception {
    cluster.formatAndStartAll();
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
    client.createTopic("loans");
    assertEquals(5, client.produce("loans", 5));
    cluster.runProvisioner();

    cluster.switchKafkaYaml(kafkaYaml.formatted(release));
    cluster
        .node("kafka-0")
        .stop()
        .switchRelease(cluster.machine().withRelease(release))
        .startAndAwaitClientPort();
    cluster.runProvisioner();
    String output = consumeWithNewProtocol(cluster);
    assertTrue(output.contains("UnsupportedVersionException"), output);

    CommittedBundles before =
        CommittedBundles.of(cluster.machine().directory().resolve("deploy"), "deploy");
    return Transitions.compareBundles(before, List.of(cluster.bundle()), Set.of(), new Findings())
        .steps()
        .get("kafka")
        .stream()
        .filter(step -> step.rule().equals(TransitionRules.NOT_RETROACTIVE))
        .findFirst()
        .orElseThrow();
  }

  private static String consumeWithNewProtocol(GeneratedCluster cluster) throws Exception {
    String command =
        "org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server kafka-bootstrap:9092"
            + " --topic loans --from-beginning --max-messages 5 --consumer-property group.protocol=consumer";
    return cluster
        .node("kafka-0")
        .runMainClass("-Xmx128m", Map.of(), List.of(command.split(" ")))
        .output();
  }
}
