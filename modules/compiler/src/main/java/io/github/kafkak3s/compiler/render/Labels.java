package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The labels and selectors of generated objects and pods. Selectors use only {@code kafka-k3s/*}
 * labels. Kubernetes copies a StatefulSet's selector labels to its PVCs, so if the selector
 * included {@code app.kubernetes.io/instance}, Argo CD's label tracking could prune the PVCs.
 */
public final class Labels {
  static final Map<String, String> NAMESPACE_LABELS =
      Map.of("app.kubernetes.io/managed-by", "kafka-k3s");

  public static final String PROVISIONER_LABEL = "kafka-k3s/provision";

  static final String EXPORTER_LABEL = "kafka-k3s/exporter";
  public static final String RESTARTER_LABEL = "kafka-k3s/restarter";

  /** The label of the pods that back up, prune and restore. */
  static final String BACKUP_LABEL = "kafka-k3s/backup";

  /**
   * The label of Kafka pods that may share a Kubernetes node. Its value is the pool's
   * {@code spread}.
   */
  public static final String SPREAD_LABEL = "kafka-k3s/spread";

  /** The label of Kafka pods whose value is the name of their pool in kafka.yaml. */
  public static final String POOL_LABEL = "kafka-k3s/pool";

  private static final String KAFKA_NODE_LABEL = "kafka-k3s/node";
  private static final String YES = "true";

  private Labels() {}

  /**
   * Returns the metadata of a namespaced object, with the generated labels followed by the user's
   * labels and annotations.
   */
  public static ObjectMeta createMetadata(Cluster cluster, String name) {
    ObjectMeta metadata = new ObjectMeta();
    metadata.setName(name);
    metadata.setNamespace(cluster.namespace());
    metadata.setLabels(withUserEntries(commonLabels(cluster), cluster.labels()));
    metadata.setAnnotations(new LinkedHashMap<>(cluster.annotations()));
    return metadata;
  }

  /** Returns the labels shared by all objects and pods. */
  public static Map<String, String> commonLabels(Cluster cluster) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("app.kubernetes.io/name", "kafka");
    labels.put("app.kubernetes.io/instance", cluster.name());
    labels.put("app.kubernetes.io/managed-by", "kafka-k3s");
    labels.put(KafkaCluster.CLUSTER_NAME_LABEL, cluster.name());
    return labels;
  }

  static Map<String, String> poolPodLabels(Cluster cluster, Pool pool) {
    Map<String, String> labels = commonLabels(cluster);
    labels.put(POOL_LABEL, pool.name());
    labels.put(KAFKA_NODE_LABEL, YES);
    for (Role role : pool.roles()) {
      labels.put(roleLabelKey(role), YES);
    }
    PoolSpec.Spread spread = pool.spec().value(PoolSpec.SPREAD);
    if (spread != PoolSpec.Spread.REQUIRED) {
      labels.put(SPREAD_LABEL, spread.name().toLowerCase(Locale.ROOT));
    }
    return withUserEntries(
        labels, Located.withoutLocations(pool.spec().value(PoolSpec.POD_LABELS)));
  }

  /**
   * Returns the labels of a helper pod, such as the provisioner or the exporter. The selectors for
   * Kafka pods do not match these labels.
   */
  public static Map<String, String> helperPodLabels(Cluster cluster, String helper) {
    Map<String, String> labels = commonLabels(cluster);
    labels.put(helper, YES);
    return labels;
  }

  /** Returns the selector for a helper pod. */
  static LabelSelector helperSelector(Cluster cluster, String helper) {
    return toLabelSelector(matchLabelsWith(cluster, helper, YES));
  }

  /** Returns the labels that select all pods of the cluster. */
  static Map<String, String> allPodsMatchLabels(Cluster cluster) {
    return Map.of(KafkaCluster.CLUSTER_NAME_LABEL, cluster.name());
  }

  static LabelSelector poolSelector(Cluster cluster, Pool pool) {
    return toLabelSelector(matchLabelsWith(cluster, POOL_LABEL, pool.name()));
  }

  /**
   * Returns the labels that select the Kafka nodes with a role, or all Kafka nodes if the role is
   * empty.
   */
  public static Map<String, String> kafkaNodeMatchLabels(Cluster cluster, Optional<Role> role) {
    return matchLabelsWith(
        cluster, role.isPresent() ? roleLabelKey(role.get()) : KAFKA_NODE_LABEL, YES);
  }

  static LabelSelector toLabelSelector(Map<String, String> labels) {
    LabelSelector selector = new LabelSelector();
    selector.setMatchLabels(labels);
    return selector;
  }

  /**
   * Returns the generated labels or annotations together with the user's. If both have the same
   * key, the generated value is kept.
   */
  public static Map<String, String> withUserEntries(
      Map<String, String> generatedEntries, Map<String, String> userEntries) {
    for (Map.Entry<String, String> entry : userEntries.entrySet()) {
      generatedEntries.putIfAbsent(entry.getKey(), entry.getValue());
    }
    return generatedEntries;
  }

  private static Map<String, String> matchLabelsWith(Cluster cluster, String key, String value) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(KafkaCluster.CLUSTER_NAME_LABEL, cluster.name());
    labels.put(key, value);
    return labels;
  }

  private static String roleLabelKey(Role role) {
    return "kafka-k3s/" + role.configValue();
  }
}
