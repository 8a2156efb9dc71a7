package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.ArrayList;
import java.util.List;

/**
 * KK3503: reports a replication factor of 1 in a cluster of several brokers. Such a partition is
 * offline whenever its broker is down.
 */
public final class SingleReplica implements ClusterRule {
  private static final List<String> REPLICATION_FACTOR_PROPERTIES = List.of(
      ReplicaCounts.DEFAULT_REPLICATION_FACTOR,
      "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor");

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    int brokers = cluster.brokers().size();
    if (brokers < 2) {
      return;
    }
    for (KafkaNode broker : cluster.brokers()) {
      KafkaNodeConfig options = broker.declaredConfig();
      List<String> single = new ArrayList<>();
      for (String factor : REPLICATION_FACTOR_PROPERTIES) {
        if (options.longValue(factor).orElse(0L) == 1) {
          single.add(factor);
        }
      }
      for (String factor : single) {
        NodeProperty option = options.findOrDefault(factor).orElseThrow();
        boolean isUnused = factor.equals(ReplicaCounts.DEFAULT_REPLICATION_FACTOR)
            && !reporter.bundle().usesDefaultReplicationFactor(broker);
        reporter
            .at(
                option.keyLocation(),
                "%s, although the cluster has %s brokers"
                    .formatted(ReplicaCounts.describeSetting(option), brokers))
            .about(factor)
            .severity(isUnused ? Severity.WARNING : Severity.ERROR)
            .consequence(
                (isUnused ? "if a client creates a topic without a replication factor, " : "")
                    + "each partition is offline while its broker restarts (13 s in one measurement). If that broker's disk is lost, so are the partition's records")
            .help(helpText(single, options, brokers));
      }
    }
  }

  /**
   * Returns help text that names every affected property, because the console shows only one
   * finding per workload.
   */
  private static String helpText(List<String> factors, KafkaNodeConfig options, int brokers) {
    boolean needsMinimum = factors.contains(ReplicaCounts.DEFAULT_REPLICATION_FACTOR)
        && options.longValue(ReplicaCounts.MIN_ISR).orElse(0L) == 1;
    int replicas = needsMinimum ? 3 : Math.min(brokers, 3);
    return (replicas > brokers ? "run a third broker. Then set " : "set ")
        + String.join("=" + replicas + " and ", factors) + "=" + replicas
        + (needsMinimum ? " and min.insync.replicas=2" : "");
  }
}
