package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;

/** A lint rule that checks each Kafka cluster of a bundle. */
public interface ClusterRule extends LintRule {
  @Override
  default void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaCluster cluster : bundle.clusters()) {
      check(cluster, reporter);
    }
    for (StrimziModel cluster : bundle.strimziClusters()) {
      checkStrimzi(cluster, reporter.forObject(cluster.kafka()));
    }
  }

  void check(KafkaCluster cluster, Reporter reporter);

  /** Checks a Strimzi cluster. Most rules do not apply, because the operator creates the pods. */
  default void checkStrimzi(StrimziModel cluster, Reporter reporter) {}
}
