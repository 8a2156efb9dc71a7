package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;

/** A lint rule that checks each Kafka cluster of a bundle. */
public interface ClusterRule extends LintRule {
  @Override
  default void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaCluster cluster : bundle.clusters()) {
      check(cluster, reporter);
    }
  }

  void check(KafkaCluster cluster, Reporter reporter);
}
