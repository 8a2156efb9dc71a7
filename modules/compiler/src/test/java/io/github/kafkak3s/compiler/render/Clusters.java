package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Builds resolved clusters for tests from a base kafka.yaml and overrides. */
final class Clusters {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  private static final String MINIMAL_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: 4.3.1
        clusterId: q3mBf0RzTkSVh7nXw2LdYA
        nodePools: {kafka: {replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}}
      """;

  private Clusters() {}

  /** Returns the minimal cluster. */
  static Cluster minimalCluster() {
    return minimalCluster("{}");
  }

  /** Returns the minimal cluster with overrides such as {@code spec: {restart: now}}. */
  static Cluster minimalCluster(String changes) {
    return resolveWithOverrides(MINIMAL_KAFKA_YAML, changes).orElseThrow();
  }

  /** Returns the minimal cluster with overrides, or empty if the result is invalid. */
  static Optional<Cluster> tryResolveMinimalCluster(String changes) {
    return resolveWithOverrides(MINIMAL_KAFKA_YAML, changes);
  }

  /** Returns a cluster with three dedicated controllers and a broker pool, with overrides. */
  static Cluster withDedicatedControllers(int brokers, String changes) {
    return resolveWithOverrides("""
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: orders, namespace: kafka}
        spec:
          version: 4.3.1
          nodePools:
            controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}
            brokers: {roles: [broker], replicas: %s, firstNodeId: 100, storage: {size: 10Gi}}
        """.formatted(brokers), changes).orElseThrow();
  }

  private static Optional<Cluster> resolveWithOverrides(String base, String changes) {
    String text =
        YamlWriter.write(applyMergePatch(Trees.parseYaml(base), Trees.parseYaml(changes)));
    Findings findings = new Findings();
    return KafkaFileReader.read("kafka.yaml", text, findings)
        .flatMap(files ->
            ClusterResolver.resolve(files.get(0), CATALOGUES, findings, new ArrayList<>()));
  }

  /** Applies a JSON merge patch, in which null removes a field. */
  private static Object applyMergePatch(Object base, Object changes) {
    if (!(changes instanceof Map<?, ?> changed)) {
      return changes;
    }
    Map<Object, Object> merged =
        new LinkedHashMap<>(base instanceof Map<?, ?> map ? map : Map.of());
    changed.forEach(
        (key, value) -> merged.compute(key, (same, old) -> applyMergePatch(old, value)));
    return merged;
  }
}
