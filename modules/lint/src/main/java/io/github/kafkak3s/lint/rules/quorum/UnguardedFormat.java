package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.FormatCommand.EmptyDiskGuard;
import io.github.kafkak3s.manifests.nodes.FormatCommand.Formatter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK2116: reports controllers that automatically reformat an empty disk after data loss, without
 * operator approval.
 */
public final class UnguardedFormat implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (reporter.bundle().context().isGenerated() || cluster.controllers().size() < 2) {
      return;
    }
    for (KafkaNode node : cluster.controllers()) {
      FormatCommand format = node.formatCommand();
      boolean formats =
          (format.formatter() == Formatter.IMAGE || format.formatter() == Formatter.SCRIPT)
              && format.clusterId().filter(String::isEmpty).isEmpty();
      if (formats && format.guard() == EmptyDiskGuard.NONE && usesStaticQuorum(node)) {
        // An entrypoint has no switch for this, so warnings with a simpler remedy are listed first.
        boolean isEntrypoint = format.formatter() == Formatter.IMAGE;
        reporter
            .at(
                format.location(),
                "a controller automatically formats its disk whenever it starts with an empty disk")
            .impact(isEntrypoint ? Impact.OTHER : Impact.RECORDS_LOST)
            .consequence(
                "if a majority of the controllers lose their disks, they elect a leader with an empty log. The brokers then delete their partitions, because the empty log does not list them. All data is lost without an error")
            .help(
                (isEntrypoint
                        ? "start Kafka with kafka-server-start.sh instead of the image's entrypoint, and "
                        : "")
                    + "format the controllers' disks only when you create the cluster. If a disk is lost later, format its replacement by hand");
      }
    }
  }

  private static boolean usesStaticQuorum(KafkaNode node) {
    return node.voters().isPresent()
        || node.formatCommand().displayArguments().stream()
            .anyMatch(word -> word.startsWith("--initial-controllers") || word.startsWith("-I"));
  }
}
