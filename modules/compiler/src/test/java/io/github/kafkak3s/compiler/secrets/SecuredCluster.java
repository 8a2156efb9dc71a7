package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.ArrayList;

/** Builds the test cluster {@code orders} with configurable security settings. */
final class SecuredCluster {
  private SecuredCluster() {}

  /**
   * Resolves the cluster with the given settings.
   *
   * @param security fields of {@code spec}, one per line
   */
  static Cluster withSpecFields(String... security) {
    String text = """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: orders, namespace: shop}
        spec:
          version: 4.3.1
          nodePools: {orders: {replicas: 3, storage: {size: 10Gi}}}
          %s
        """.formatted(String.join("\n  ", security));
    Findings findings = new Findings();
    return KafkaFileReader.read("kafka.yaml", text, findings)
        .flatMap(files -> ClusterResolver.resolve(
            files.get(0), new OptionCatalogues(), findings, new ArrayList<>()))
        .orElseThrow(() -> new AssertionError(findings.sorted().toString()));
  }

  /** Resolves the cluster with SCRAM users. */
  static Cluster withUsers(String... names) {
    return withSpecFields(
        "tls: {secret: orders-tls}",
        "authentication: scram-sha-512",
        "users: {" + String.join(": {}, ", names) + ": {}}");
  }
}
