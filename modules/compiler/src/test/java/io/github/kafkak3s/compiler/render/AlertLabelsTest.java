package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertLabelsTest {
  private static List<Object> groups(String namespace, boolean hasAgent) {
    Cluster cluster = Clusters.minimalCluster("""
        metadata: {namespace: '%s'}
        spec:
          agent: %s
          metrics: {alerts: true}
          backup: {repository: 'rest:https://nas/kafka'}
          tls: {secret: tls}
          authentication: scram-sha-512
          topics: {orders: {}}
          users: {shop: {writes: [orders]}}
        """.formatted(namespace, hasAgent));
    var objects = Renderer.render(cluster, List.of(), new Findings());
    List<Object> groups = new ArrayList<>();
    for (String file : List.of("kafka-prometheusrule.yaml", "kafka-backup-prometheusrule.yaml")) {
      groups.addAll(Trees.listAt(TestPatches.treeOfFile(objects, file), "spec", "groups"));
    }
    return groups;
  }

  @ParameterizedTest
  @CsvSource({"staging, true", "staging, false", "on, true"})
  void everyAlertHasClusterAndNamespace(String namespace, boolean hasAgent) {
    List<?> rules = groups(namespace, hasAgent).stream()
        .flatMap(group -> Trees.listAt(group, "rules").stream())
        .toList();

    assertTrue(rules.toString().contains("KafkaAccessNotEnforced"));
    for (Object rule : rules) {
      assertEquals(namespace, Trees.valueAt(rule, "labels", "namespace"), rule::toString);
      assertEquals(namespace + "/kafka", Trees.valueAt(rule, "labels", "kafka_cluster"));
    }
  }

  @Test
  @Requires(Requirement.PROMTOOL)
  @Tag("slow")
  void twoClustersRaiseSeparateAlerts(@TempDir Path directory) throws Exception {
    for (String namespace : List.of("staging", "production")) {
      Files.writeString(
          directory.resolve(namespace + ".yaml"),
          YamlWriter.write(Map.of("groups", groups(namespace, true))));
    }

    Promtool.assertPasses("two-clusters-test.yaml", directory);
  }
}
