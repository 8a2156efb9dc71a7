package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** A lint rule that checks each Kafka pod template once, using the first pod of its workload. */
public interface TemplateRule extends LintRule {
  @Override
  default void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      check(node, reporter.forObject(node.workload().object()));
    }
  }

  /** Checks the first pod of one workload. */
  void check(KafkaNode node, Reporter reporter);
}
