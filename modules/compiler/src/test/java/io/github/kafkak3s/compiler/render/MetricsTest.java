package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsTest {
  private static final Cluster CLUSTER_WITH_METRICS = Clusters.minimalCluster(
      "{spec: {metrics: {podMonitor: true, alerts: true, dashboard: true}}}");

  @Test
  void enablingMetricsChangesOnlyTheNetworkPolicy() {
    List<RenderedObject> watched = render(CLUSTER_WITH_METRICS);
    List<RenderedObject> before = render(Clusters.minimalCluster());
    List<RenderedObject> changed =
        before.stream().filter(each -> !watched.contains(each)).toList();
    assertEquals(1, changed.size(), "no pod of Kafka restarts");
    assertEquals(
        "NetworkPolicy",
        TestPatches.treeOfFile(changed, "kafka-networkpolicy.yaml").get("kind"));
    assertEquals(before.size() + 5, watched.size());
  }

  @Test
  void scopesAlertsAndDashboardToCluster() {
    List<RenderedObject> objects = render(CLUSTER_WITH_METRICS);
    Map<String, Object> alerts = TestPatches.treeOfFile(objects, "kafka-prometheusrule.yaml");
    for (Object alert : Trees.listAt(alerts, "spec", "groups", 0, "rules")) {
      String expression = (String) Trees.valueAt(alert, "expr");
      assertTrue(expression.contains("{kafka_cluster=\"kafka/kafka\"}"), expression);
    }
    Map<String, Object> map = TestPatches.treeOfFile(objects, "kafka-dashboard-configmap.yaml");
    // The file name must be unique per cluster, because Grafana's sidecar puts all dashboards into
    // one directory.
    String dashboard = (String) Trees.valueAt(map, "data", "kafka-kafka-kafka.json");
    assertEquals("Kafka kafka/kafka", Trees.valueAt(Trees.parseYaml(dashboard), "title"));
    for (String text : List.of(YamlWriter.write(alerts), dashboard)) {
      assertFalse(text.contains("@"), text);
    }
  }

  @Test
  void restrictedNetworkPolicyAllowsExporter() {
    Object rule = Trees.valueAt(
        TestPatches.treeOfFile(
            render(Clusters.minimalCluster(
                "{spec: {networkPolicy: {clients: [{namespace: shop}]}, metrics: {}}}")),
            "kafka-networkpolicy.yaml"),
        "spec",
        "ingress",
        1);
    assertEquals(Trees.parseYaml("""
            from:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
            - podSelector: {matchLabels: {kafka-k3s/cluster: kafka, kafka-k3s/node: "true"}}
            - podSelector: {matchLabels: {kafka-k3s/cluster: kafka, kafka-k3s/exporter: "true"}}
            ports:
            - {port: 9092, protocol: TCP}
            """), rule);
  }

  private static List<RenderedObject> render(Cluster cluster) {
    return Renderer.render(cluster, List.of(), new Findings());
  }
}
