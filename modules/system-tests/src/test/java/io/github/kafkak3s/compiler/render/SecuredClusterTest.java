package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.AccessAssertions.assertAccessControl;
import static io.github.kafkak3s.compiler.render.AccessAssertions.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.Runbook;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the generated files and Secrets give users exactly the access declared in kafka.yaml.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
public class SecuredClusterTest {
  private static final String SINGLE_NODE_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: orders}
      spec:
        version: 4.3.1
        nodePools: {orders: {replicas: 1, storage: {size: 10Gi}}}
        tls: {secret: orders-tls}
        authentication: scram-sha-512
        topics: {orders.placed: {}, orders.audit: {}, totals-app-sum-changelog: {}}
        users:
          shop: {writes: [orders.placed], transactions: [lab]}
          billing: {reads: [orders.*]}
          totals: {streams: totals-app}
      """;

  @Test
  void grantsOnlyDeclaredAccess() throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(SampleBundles.RELEASE, SINGLE_NODE_KAFKA_YAML)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      assertAccessControl(cluster);
      Path totals = cluster.clientConfigFromSecret("orders-user-totals");
      assertEquals(5, cluster.connectWithConfig(totals).produce("totals-app-sum-changelog", 5));
      assertEquals(
          5,
          cluster.connectWithConfig(totals).consume("totals-app-sum-changelog", "totals-app", 5));
      assertRefused("TopicAuthorization", cluster, totals, "produce", "orders.placed", "1");
      String list = Runbook.of("docs/kafka-tools.md")
          .findBlock("--command-config", "kafka-0.kafka.kafka", "orders-0.orders.orders");
      String topics = cluster.kubectl().run(list);
      assertTrue(topics.contains("orders.placed"), topics);
    }
  }

  /**
   * A fresh Git clone has no Secret files, so the Secrets that it generates for a new user must be
   * compatible with the running cluster.
   */
  @Test
  void acceptsUserAddedFromFreshClone() throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(SampleBundles.RELEASE, SINGLE_NODE_KAFKA_YAML)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      cluster.simulateFreshClone();
      cluster.switchKafkaYaml(SINGLE_NODE_KAFKA_YAML + "    audit: {writes: [orders.audit]}\n");
      cluster.runProvisioner();
      Path audit = cluster.clientConfigFromSecret("orders-user-audit");
      assertEquals(5, cluster.connectWithConfig(audit).produce("orders.audit", 5));
      assertAccessControl(cluster);
    }
  }
}
