package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.importer.ImportResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an import weakens no replication factor or minimum ISR that the cluster can keep. */
class ImportReplicationTest {
  private static final Map<String, String> PROPERTIES = Map.of(
      "FACTOR", "default.replication.factor",
      "MIN", "min.insync.replicas",
      "OFFSETS", "offsets.topic.replication.factor",
      "TX", "transaction.state.log.replication.factor",
      "TX_MIN", "transaction.state.log.min.isr",
      "SHARE", "share.coordinator.state.topic.replication.factor",
      "SHARE_MIN", "share.coordinator.state.topic.min.isr");

  @TempDir
  Path root;

  /** Expands settings such as {@code FACTOR=2 MIN=2} to their property names. */
  private static Map<String, String> parse(String settings) {
    return Stream.of(settings.split(" "))
        .filter(setting -> !setting.isEmpty())
        .map(setting -> setting.split("=", 2))
        .collect(Collectors.toMap(pair -> PROPERTIES.get(pair[0]), pair -> pair[1]));
  }

  private static String strimzi(int nodes, String settings) {
    String config = parse(settings).toString().replace("=", ": ");
    return ImportedTree.cluster("type: internal, tls: false", "config: " + config)
        .replace("{replicas: 1,", "{replicas: " + nodes + ",");
  }

  private ImportResult importOf(String manifests) throws IOException {
    ImportResult result = new ImportedTree(root).write("old.yaml", manifests).run();
    assertFalse(
        result.kafkaYaml().matches("(?s).*Left out: [\\w.]*(actor|replicas|isr):.*"),
        result.kafkaYaml());
    return result;
  }

  private void assertBrokersHave(String expected, ImportResult result) throws IOException {
    Path file = Files.writeString(root.resolve("kafka.yaml"), result.kafkaYaml());
    Findings findings = new Findings();
    Bundle bundle =
        KafkaCompiler.compile(root, file, findings).orElseThrow().bundles().get(0);
    ManifestModel model = ManifestModel.of(
        ManifestSet.of(bundle, "", findings), LintContext.NONE, new OptionCatalogues());
    for (KafkaNode broker : model.clusters().get(0).brokers()) {
      parse(expected)
          .forEach((property, value) -> assertEquals(
              Optional.of(value),
              broker.effectiveConfig().value(property),
              property + " in " + result.kafkaYaml()));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2 | FACTOR=2 MIN=2 OFFSETS=2 TX=2 TX_MIN=2 | FACTOR=3 MIN=2 OFFSETS=3 TX=3 TX_MIN=2
      3 | FACTOR=1 MIN=2                         | FACTOR=3 MIN=2
      3 | TX=2 SHARE=2                           | TX=3 TX_MIN=2 SHARE=3 SHARE_MIN=2
      3 | FACTOR=2 MIN=3                         | FACTOR=3 MIN=2
      3 | FACTOR=2 MIN=1 TX=2 TX_MIN=1           | FACTOR=2 MIN=1 TX=2 TX_MIN=1
      5 | MIN=3 TX_MIN=3                         | FACTOR=4 MIN=3 OFFSETS=4 TX=4 TX_MIN=3
      5 | FACTOR=6 MIN=5 OFFSETS=6 TX=5 TX_MIN=5 | FACTOR=5 MIN=4 OFFSETS=5 TX=5 TX_MIN=4
      """)
  void keepsTheStrongestValuesThatTolerateARestart(int nodes, String old, String expected)
      throws IOException {
    assertBrokersHave(expected, importOf(strimzi(nodes, old)));
  }

  @Test
  void lowersTheMinimumOfTwoBrokers() throws IOException {
    String pools = strimzi(2, "FACTOR=3 MIN=2").replace("[broker, controller]", "[broker]")
        + ImportedTree.resource(
            "KafkaNodePool",
            "quorum",
            "replicas: 3, roles: [controller], storage: {type: persistent-claim, size: 8Gi}");

    assertBrokersHave("FACTOR=2 MIN=1", importOf(pools));
  }

  @Test
  void keepsTheMinimumOfAStatefulSet() throws IOException {
    String statefulSet = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: bus, namespace: data}
        spec:
          replicas: 4
          selector: {matchLabels: {app: bus}}
          template:
            metadata: {labels: {app: bus}}
            spec:
              containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
                - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
                - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "3"}
        """;

    assertBrokersHave("FACTOR=4 MIN=3 OFFSETS=4", importOf(statefulSet));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3 | replicas: 2, config: {min.insync.replicas: 2} | config: {min.insync.replicas: 2}, replicationFactor: 3
      5 | config: {min.insync.replicas: 3}              | config: {min.insync.replicas: 3}, replicationFactor: 4
      5 | replicas: 5, config: {min.insync.replicas: 5} | config: {min.insync.replicas: 4}, replicationFactor: 5
      5 | replicas: 7                                   | replicationFactor: 5
      3 | replicas: 2, config: {min.insync.replicas: 1} | config: {min.insync.replicas: 1}, replicationFactor: 2
      """)
  void keepsTheStrongestValuesOfATopic(int nodes, String topic, String expected)
      throws IOException {
    ImportResult result = importOf(
        strimzi(nodes, "FACTOR=3 MIN=2") + ImportedTree.resource("KafkaTopic", "orders", topic));

    assertEquals("{orders: {" + expected + "}}", ImportedTree.field(result, "topics"));
  }
}
