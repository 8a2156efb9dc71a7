package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** A lint rule that checks each broker and controller. */
public interface NodeRule extends LintRule {
  @Override
  default void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.nodes()) {
      check(node, reporter.forObject(node.workload().object()));
    }
  }

  void check(KafkaNode node, Reporter reporter);
}
