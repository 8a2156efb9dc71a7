package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.replication.ReplicaCounts;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.List;
import java.util.stream.Stream;

/** KK2107: reports a cluster that has no controller or no broker. */
public final class MissingRole implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (!cluster.isFullyAnalyzed() || cluster.usesZooKeeper()) {
      return;
    }
    if (cluster.controllers().isEmpty() && !hasExternalQuorum(cluster, reporter.bundle())) {
      report(
          reporter, cluster, Role.CONTROLLER, "no broker can register, and port 9092 never opens");
    }
    boolean meansBrokers = reporter.bundle().context().isGenerated()
        || cluster.nodes().stream()
            .flatMap(node -> node.listeners().stream())
            .anyMatch(listener -> !listener.isController());
    if (cluster.brokers().isEmpty() && meansBrokers) {
      report(reporter, cluster, Role.BROKER, "the cluster has no broker that could store records");
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    StrimziCluster resources = cluster.resources();
    if (cluster.hasAllPools()
        && reporter.hasAllObjectsOfKind("KafkaNodePool")
        && resources.usesNodePools()
        && !resources.usesZooKeeper()
        && cluster.count(Role.BROKER) > 0
        && cluster.count(Role.CONTROLLER) == 0) {
      reporter
          .at(
              cluster.kafka().location(),
              "no KafkaNodePool of %s runs a controller"
                  .formatted(cluster.kafka().quotedName()))
          .consequence(ReplicaCounts.STRIMZI_REJECTION)
          .help("add a KafkaNodePool with the role controller and at least one replica");
    }
  }

  /** Returns whether any of the quorum's hosts is outside this bundle. */
  private static boolean hasExternalQuorum(KafkaCluster cluster, ManifestModel bundle) {
    Stream<String> voters = cluster.voterList().stream().map(Voter::host);
    Stream<String> bootstrap = cluster.nodes().stream()
        .flatMap(node -> node
            .declaredConfig()
            .listValue("controller.quorum.bootstrap.servers")
            .orElse(List.of())
            .stream())
        .map(HostSyntax::withoutPort);
    return Stream.concat(voters, bootstrap)
        .anyMatch(host -> !bundle.resolve(host, cluster).refersToBundle());
  }

  private static void report(
      Reporter reporter, KafkaCluster cluster, Role missing, String consequence) {

    reporter
        .at(
            cluster.nodes().get(0).declaredConfig().locationOf("process.roles"),
            "no Kafka node in the cluster has the role " + missing.configValue())
        .consequence(consequence)
        .help(
            "add Kafka nodes with this role, or set process.roles=broker,controller on the existing nodes");
  }
}
