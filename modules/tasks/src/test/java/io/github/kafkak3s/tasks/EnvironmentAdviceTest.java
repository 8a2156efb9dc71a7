package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.lint.fix.KafkaYamlFixer;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the advice for one environment does not weaken another environment. */
class EnvironmentAdviceTest {
  private static final String KAFKA_YAML_TEMPLATE = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        config: {default.replication.factor: 3, min.insync.replicas: 2, CONFIG}
        topics: {orders: {partitions: 6, TOPIC}}
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
      environments:
        dev: {metadata: {namespace: dev}, spec: {DEV}}
        prod: {}
      """;

  @TempDir
  private Path directory;

  private Function<String, LintOutcome> linter() {
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    ProjectPaths paths = new ProjectPaths(directory, directory);
    return FixTask.createLinter(paths, options, directory.resolve("kafka.yaml"), "deploy");
  }

  private static String buildKafkaYaml(String config, String topic, String dev) {
    return KAFKA_YAML_TEMPLATE
        .replace("CONFIG", config)
        .replace("TOPIC", topic)
        .replace("DEV", dev);
  }

  private String helpTextOfRule(String id, String text) {
    List<Finding> findings = linter().apply(text).findings();
    return findings.stream()
        .filter(finding -> finding.rule().id().equals(id))
        .map(Finding::help)
        .findFirst()
        .orElseThrow(() -> new AssertionError(findings));
  }

  @Test
  void advisesLowerReplicationOnlyInSingleBrokerEnvironment() {
    assertEquals(
        "set replicationFactor to 1 and the topic's min.insync.replicas to 1. An acknowledged record can then be on only one disk. To avoid lowering a value, run 3 brokers (this problem is in the environment \"dev\", so make the change under environments.dev in kafka.yaml. Changing the shared"
            + " spec.topics.orders.replicationFactor would also affect the environment \"prod\")",
        helpTextOfRule(
            "KK3006",
            buildKafkaYaml(
                "num.partitions: 3", "replicationFactor: 3", "nodePools: {kafka: {replicas: 1}}")));
  }

  /**
   * The finding points to the brokers of the dev environment, but the settings that it advises
   * changing are shared by all environments.
   */
  @Test
  void advisesOverridingSharedSettingsOnlyInSingleBrokerEnvironment() {
    String help = helpTextOfRule(
        "KK3006",
        buildKafkaYaml(
            "num.partitions: 3", "replicationFactor: 1", "nodePools: {kafka: {replicas: 1}}"));
    assertTrue(
        help.endsWith(
            "(this problem is in the environment \"dev\", so make the change under environments.dev in kafka.yaml)"),
        help);
  }

  @Test
  void advisesChangingSharedLineWhenAllEnvironmentsAreAffected() {
    assertEquals(
        "set unclean.leader.election.enable to false, which is the default. A partition then stays offline until an in-sync replica is back",
        helpTextOfRule(
            "KK3014",
            buildKafkaYaml(
                "unclean.leader.election.enable: true", "replicationFactor: 3", "lint: {}")));
  }

  /**
   * With min.insync.replicas=3, a restart blocks writes in dev, which has three replicas, but not
   * in prod, which has four.
   */
  @Test
  void fixDoesNotChangeOtherEnvironments() {
    String text = buildKafkaYaml("num.partitions: 3", "config: {retention.ms: 1000}", "lint: {}")
        .replace("min.insync.replicas: 2", "min.insync.replicas: 3")
        .replace(
            "prod: {}",
            "prod: {spec: {config: {default.replication.factor: 4}, nodePools:"
                + " {kafka: {replicas: 5}}}}");
    String help = helpTextOfRule("KK3501", text);
    assertTrue(
        help.contains(
            "(this problem is in the environment \"dev\", so make the change under environments.dev in kafka.yaml"),
        help);
    assertEquals(text, new KafkaYamlFixer("kafka.yaml", linter()).fix(text).text());
  }
}
