package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.TemporaryStorage;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;

/** KK6018: reports volumes in a temporary directory of the Kubernetes node. */
public final class TemporaryDirectory implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    boolean guaranteesPowerCut = reporter.bundle().context().guarantees().stream()
        .anyMatch(guarantee -> guarantee.domain() == FailureDomain.POWER);
    List<TemporaryStorage> volumes = TemporaryStorage.findAllIn(reporter.bundle(), cluster);
    boolean breaksGuarantee = guaranteesPowerCut
        && (allLoseFiles(cluster.brokers(), volumes)
            || allLoseFiles(cluster.controllers(), volumes));
    for (TemporaryStorage volume : volumes) {
      reporter
          .at(
              volume.location(),
              "%s keeps its data in %s, a temporary directory of the Kubernetes node"
                  .formatted(volume.owner().workload().quotedName(), volume.root()))
          .severity(breaksGuarantee ? Severity.ERROR : Severity.WARNING)
          .consequence(
              volume.isEmptiedByReboot()
                  ? "many systems keep that directory in memory or empty it at boot, so a reboot or a power cut erases the volume"
                  : "many systems delete files there that have been unused for 30 days")
          .help(
              "use a directory that lasts, such as /mnt/kafka. If Kafka already has records, copy them as in docs/kubernetes-nodes.md, \"Move a volume\"");
    }
  }

  private static boolean allLoseFiles(List<KafkaNode> nodes, List<TemporaryStorage> volumes) {
    return !nodes.isEmpty()
        && volumes.stream()
            .filter(TemporaryStorage::isEmptiedByReboot)
            .map(TemporaryStorage::owner)
            .toList()
            .containsAll(nodes);
  }
}
