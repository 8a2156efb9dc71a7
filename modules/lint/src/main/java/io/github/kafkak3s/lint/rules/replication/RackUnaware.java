package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import java.util.List;
import java.util.Optional;

/**
 * KK3509: reports brokers without {@code broker.rack}. Kafka spreads replicas across racks only if
 * every broker has a rack.
 */
public final class RackUnaware implements ClusterRule {
  private static final String RACK = "broker.rack";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    List<KafkaNode> with = cluster.brokers().stream()
        .filter(broker -> broker.declaredConfig().findExplicit(RACK).isPresent())
        .toList();
    Optional<KafkaNode> without = cluster.brokers().stream()
        .filter(broker -> broker.declaredConfig().isDefinitelyUnset(RACK))
        .findFirst();
    if (without.isEmpty()) {
      return;
    }
    if (!with.isEmpty()) {
      report(
          reporter,
          without.get(),
          "%s has no broker.rack, but %s has one"
              .formatted(without.get().podName(), with.get(0).podName()));
    } else if (cluster.brokers().size() > 1 && hasZones(cluster, reporter.bundle())) {
      report(
          reporter,
          without.get(),
          "the Kubernetes nodes are in several zones, but no broker sets broker.rack");
    }
  }

  private static boolean hasZones(KafkaCluster cluster, ManifestModel bundle) {
    long declared = bundle.context().nodes().orElse(List.of()).stream()
        .flatMap(host -> host.zone().stream())
        .distinct()
        .count();
    long pinned = cluster.brokers().stream()
        .map(broker ->
            broker.workload().podSpec().textAt("nodeSelector", NodeRequirements.ZONE_LABEL))
        .filter(zone -> !zone.isEmpty())
        .distinct()
        .count();
    return declared > 1 || pinned > 1;
  }

  private static void report(Reporter reporter, KafkaNode broker, String message) {
    reporter
        .at(broker.declaredConfig().locationForMissingProperty(), message)
        .consequence(
            "Kafka may place all replicas of a partition in one zone. If that zone fails, the partition goes offline")
        .help("set broker.rack on every broker to the zone of its Kubernetes node");
  }
}
