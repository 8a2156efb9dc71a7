package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.availability.ProbePrerequisites;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;

/** KK2108: reports several brokers that depend on a single controller. */
public final class SingleController implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    boolean isAlone = cluster.controllers().size() == 1
        && cluster.voters().filter(voters -> voters.ids().size() > 1).isEmpty();
    int brokers = cluster.brokers().size();
    if (cluster.isFullyAnalyzed() && isAlone && brokers > 1) {
      KafkaNode controller = cluster.controllers().get(0);
      report(
          controller.workload().replicasLocation(),
          "%s brokers depend on a single controller, %s".formatted(brokers, controller.podName()),
          new ProbePrerequisites(controller, reporter.bundle()).helpForMoreVoters(),
          reporter);
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    int brokers = cluster.count(Role.BROKER);
    if (cluster.hasAllPools() && cluster.count(Role.CONTROLLER) == 1 && brokers > 1) {
      StrimziPool pool = cluster.poolsWith(Role.CONTROLLER).get(0);
      report(
          pool.replicasLocation(),
          "%s brokers depend on the single controller of %s"
              .formatted(brokers, pool.object().quotedName()),
          "",
          reporter.forObject(pool.object()));
    }
  }

  private static void report(
      SourceLocation location, String message, String prerequisites, Reporter reporter) {
    reporter
        .at(location, message)
        .consequence(
            "while the controller is down, Kafka cannot elect leaders, create topics or shrink ISRs. If a broker also fails, writes with acks=all stop")
        .help(
            "run three controllers. Warning: adding controllers to a running static quorum can erase the cluster's metadata. Run mvn kafka-k3s:explain -Drule=KK2103 to read about this risk first"
                + prerequisites);
  }
}
