package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * KK7005: reports workloads without a PodDisruptionBudget, whose pods can all be evicted at once by
 * node drains.
 */
public final class NoDisruptionBudget implements ClusterRule {
  /**
   * The maximum number of pods that are compared pairwise, which bounds the run time on very large
   * input. At most two pods of each pod template are compared.
   */
  private static final int MAX_COMPARED_PODS = 100;

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (!reporter.hasAllObjectsOfKind("PodDisruptionBudget")) {
      return;
    }
    List<Workload> uncovered = new ArrayList<>();
    for (Workload workload : replicatedWorkloads(cluster)) {
      if (reporter.bundle().budgetsOf(workload).isEmpty()) {
        uncovered.add(workload);
      }
    }
    if (!uncovered.isEmpty()) {
      Workload first = uncovered.get(0);
      K8sObject object = first.object();
      Reporter.FindingBuilder report = reporter
          .at(
              object,
              object.location(),
              "no PodDisruptionBudget selects %s of %s"
                  .formatted(
                      first.replicas() == 1 ? "the pod" : "the %s pods".formatted(first.replicas()),
                      object.quotedName()))
          .markLatent()
          .consequence((mustRunOnSeparateNodes(cluster, uncovered)
                  ? "if several nodes are drained at the same time, their Kafka pods are evicted together. Then "
                  : "kubectl drain can evict several Kafka pods at once. Then ")
              + describeOutage(cluster, uncovered))
          .help("add one PodDisruptionBudget with maxUnavailable: 1 that selects all Kafka pods");
      for (Workload other : uncovered.subList(1, uncovered.size())) {
        report.related(
            other.object().location(),
            other.object().quotedName() + " has no PodDisruptionBudget either");
      }
    }
  }

  /** Describes the outage that results if most pods of the given workloads are evicted. */
  private static String describeOutage(KafkaCluster cluster, List<Workload> evicted) {
    boolean votes = runsReplicatedRole(cluster.controllers(), evicted);
    if (votes && runsReplicatedRole(cluster.brokers(), evicted)) {
      return "the quorum is lost, and writes with acks=all fail";
    }
    return votes
        ? "the quorum is lost, and Kafka cannot elect partition leaders"
        : "partitions go offline, and writes with acks=all fail";
  }

  /**
   * Returns whether a role (broker or controller) has several Kafka nodes, and the given workloads
   * run at least one of them.
   */
  private static boolean runsReplicatedRole(List<KafkaNode> role, List<Workload> workloads) {
    return role.size() > 1 && role.stream().map(KafkaNode::workload).anyMatch(workloads::contains);
  }

  /**
   * Returns whether every pod of the given workloads must run on a separate Kubernetes node, so
   * that a drain evicts at most one pod.
   */
  private static boolean mustRunOnSeparateNodes(KafkaCluster cluster, List<Workload> workloads) {
    List<KafkaNode> pods = cluster.nodes().stream()
        .filter(node -> node.index() < 2 && workloads.contains(node.workload()))
        .limit(MAX_COMPARED_PODS + 1L)
        .toList();
    for (KafkaNode one : pods) {
      for (KafkaNode other : pods) {
        if (pods.size() > MAX_COMPARED_PODS
            || !one.equals(other) && !PodPlacement.requiresSeparateNodes(one, other)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the workloads of every role that runs in more than one pod. */
  private static Set<Workload> replicatedWorkloads(KafkaCluster cluster) {
    Set<Workload> workloads = new LinkedHashSet<>();
    for (List<KafkaNode> nodes :
        List.of(cluster.brokers(), cluster.controllers(), cluster.nodesWithUnknownRoles())) {
      if (nodes.stream().map(KafkaNode::pod).distinct().count() > 1) {
        for (KafkaNode node : nodes) {
          workloads.add(node.workload());
        }
      }
    }
    return workloads;
  }
}
