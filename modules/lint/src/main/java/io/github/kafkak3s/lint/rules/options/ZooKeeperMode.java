package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;

/** KK3019: reports a cluster in ZooKeeper mode, which Kafka supports only up to 3.9. */
public final class ZooKeeperMode implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode node : cluster.nodes()) {
      if (node.usesZooKeeper()) {
        report(node, reporter);
        break;
      }
    }
  }

  private static void report(KafkaNode node, Reporter reporter) {
    NodeProperty connect =
        node.declaredConfig().findExplicit("zookeeper.connect").orElseThrow();
    boolean isOver = node.release().isAtLeast(Threshold.KRAFT_ONLY);
    // The apache/kafka image cannot run in ZooKeeper mode in any release, because its entrypoint
    // always formats the disk, and formatting fails without process.roles.
    boolean isFormatted = node.image().isApache() && node.isStartedByImageEntrypoint();
    if (isOver || isFormatted) {
      reporter
          .at(
              connect.keyLocation(),
              "%s has no ZooKeeper mode, but zookeeper.connect is set"
                  .formatted(
                      isOver
                          ? "Kafka 4"
                          : "the image " + node.container().image().text()))
          .severity(ERROR)
          .consequence(
              isOver
                  ? "Kafka exits with \"Missing required configuration process.roles\""
                  : "the container exits with \"Formatting is only supported for clusters in KRaft"
                      + " mode\"")
          .help(
              "for a new cluster, set process.roles, node.id and controller.quorum.voters instead. Keep an existing cluster on confluentinc/cp-kafka:7.9.2 until you have migrated it to KRaft");
      return;
    }
    reporter
        .at(
            connect.keyLocation(),
            "the cluster runs in ZooKeeper mode, which Kafka supports only up to 3.9")
        .consequence("Kafka 4 does not start with this configuration")
        .help(
            "migrate to KRaft on Kafka 3.9 (KIP-866) before you upgrade. Alternatively, create a new KRaft cluster and mirror the topics to it");
  }
}
