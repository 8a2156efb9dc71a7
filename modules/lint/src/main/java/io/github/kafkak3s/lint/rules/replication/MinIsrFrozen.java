package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;

/**
 * KK3507: warns that editing {@code min.insync.replicas} after the first start has no effect. With
 * eligible leader replicas (KIP-966), Kafka stores the initial value in the cluster metadata.
 */
public final class MinIsrFrozen implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    boolean isSetLater = bundle.hasCommandContaining("kafka-configs", ReplicaCounts.MIN_ISR);
    if (bundle.hasGeneratedKafka() || isSetLater) {
      return;
    }
    for (KafkaCluster cluster : bundle.clusters()) {
      cluster.nodes().stream()
          .filter(node -> node.release().isAtLeast(Threshold.ELIGIBLE_LEADERS))
          .filter(node -> !node.formatCommand().mayDisableEligibleLeaders())
          .flatMap(node -> node.declaredConfig().findExplicit(ReplicaCounts.MIN_ISR).stream())
          .findFirst()
          .ifPresent(
              fact -> reporter
                  .at(
                      fact.keyLocation(),
                      "min.insync.replicas is set only in the startup configuration, but Kafka ignores later edits of that value")
                  .consequence(
                      "if the cluster was created with Kafka 4.1 or later, Kafka stores the first value in the cluster metadata. Editing this line afterwards has no effect")
                  .help(
                      "to change the value in a running cluster, run kafka-configs --alter --entity-type brokers --entity-default. If a topic sets its own value, change that value too"));
    }
  }
}
