package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;

/** A rule about broker settings, which applies to Kafka pods and to Strimzi clusters alike. */
interface BrokerSettingsRule extends ClusterRule {
  @Override
  default void check(KafkaCluster cluster, Reporter reporter) {
    BrokerSettings.of(cluster, reporter.bundle()).forEach(each -> checkSettings(each, reporter));
  }

  @Override
  default void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    checkSettings(BrokerSettings.of(cluster), reporter);
  }

  void checkSettings(BrokerSettings settings, Reporter reporter);
}
