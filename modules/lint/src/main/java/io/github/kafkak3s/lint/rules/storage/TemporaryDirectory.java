package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.TemporaryStorage;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;

/** KK6018: reports volumes in a directory of the Kubernetes node that does not last. */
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
          .at(volume.location(), describe(volume))
          .severity(breaksGuarantee && !isBelowK3s(volume) ? Severity.ERROR : Severity.WARNING)
          .consequence(consequenceOf(volume.cleanup()))
          .help(
              "use a directory that lasts, such as /mnt/kafka. If Kafka already has records, copy them as in docs/kubernetes-nodes.md, \"Move a volume\"");
    }
  }

  private static boolean isBelowK3s(TemporaryStorage volume) {
    return volume.cleanup() == TemporaryStorage.Cleanup.K3S_UNINSTALL;
  }

  private static String describe(TemporaryStorage volume) {
    String format = isBelowK3s(volume)
        ? "%s keeps its data in %s, which belongs to K3s"
        : "%s keeps its data in %s, a temporary directory of the Kubernetes node";
    return format.formatted(volume.owner().workload().quotedName(), volume.root());
  }

  private static String consequenceOf(TemporaryStorage.Cleanup cleanup) {
    return switch (cleanup) {
      case REBOOT ->
        "many systems keep that directory in memory or empty it at boot, so a reboot or a power cut erases the volume";
      case EXPIRY -> "many systems delete files there that have been unused for 30 days";
      case K3S_UNINSTALL ->
        "K3s' uninstall scripts delete that directory, and can also empty a disk that is mounted below it";
    };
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
