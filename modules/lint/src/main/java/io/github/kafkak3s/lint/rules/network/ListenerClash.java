package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK5012: reports inconsistent listener settings that make Kafka exit at startup. */
public final class ListenerClash implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.roles().isEmpty() && !node.listeners().isEmpty()) {
      new ListenerCheck(node, reporter).check();
    }
  }
}
