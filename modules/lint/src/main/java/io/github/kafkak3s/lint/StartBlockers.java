package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.PremiseResult;
import io.github.kafkak3s.manifests.ZooKeeperDetector;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the errors that prevent a Kafka cluster from starting or working. */
final class StartBlockers {
  private static final Map<Impact, Premise> PREMISES_BY_IMPACT = Map.of(
      Impact.CANNOT_RUN, Premise.WORKING_CLUSTER,
      Impact.CANNOT_REPLICATE, Premise.REACHABLE_BROKERS);

  private final BundleFindings found;

  StartBlockers(BundleFindings found) {
    this.found = found;
  }

  /** Returns the premises of a cluster's proof that the findings refute or put in doubt. */
  List<PremiseResult> findDoubts(KafkaCluster cluster) {
    List<PremiseResult> doubts = new ArrayList<>();
    describeBlockingErrors(cluster)
        .ifPresent(fate -> doubts.add(Premise.WORKING_CLUSTER.refuted(
            fate, cluster.workloads().get(0).object().location())));
    for (ObjectFinding each : found.findings()) {
      Finding finding = each.finding();
      if (finding.impact() != Impact.CANNOT_REPLICATE || !affects(each, cluster)) {
        continue;
      }
      String reason = each.ruleId() + " reports a problem with replication";
      if (finding.severity() == Severity.ERROR) {
        doubts.add(Premise.REACHABLE_BROKERS.refuted(reason, finding.location()));
      } else if (finding.severity() == Severity.WARNING) {
        doubts.add(Premise.REACHABLE_BROKERS.assumed(reason, finding.location()));
      }
    }
    for (ObjectFinding each : found.suppressed()) {
      Finding finding = each.finding();
      Premise premise = PREMISES_BY_IMPACT.get(finding.impact());
      if (premise != null && finding.severity() == Severity.ERROR && affects(each, cluster)) {
        doubts.add(
            premise.assumed("the error " + each.ruleId() + " is suppressed", finding.location()));
      }
    }
    return doubts;
  }

  private boolean affects(ObjectFinding finding, KafkaCluster cluster) {
    return finding.object().isPresent()
        && cluster.workloads().stream()
            .anyMatch(workload ->
                dependsOn(workload, finding.object().get(), finding.finding().impact()));
  }

  /**
   * Describes how a cluster fails and lists the responsible rule IDs, for example {@code does not
   * start (KK5001)}. Returns empty if no error prevents the cluster from starting, replicating and
   * serving clients.
   */
  Optional<String> describeBlockingErrors(KafkaCluster cluster) {
    Set<String> ids = new TreeSet<>();
    for (ObjectFinding each : found.findings()) {
      if (each.finding().impact() == Impact.NOT_APPLIED) {
        ids.add(each.ruleId());
      }
    }
    if (!ids.isEmpty()) {
      return Optional.of("is not deployed, because the manifests cannot be applied ("
          + String.join(", ", ids) + ")");
    }
    Set<Workload> stopped =
        findAffectedWorkloads(cluster, Set.of(Impact.CANNOT_RUN, Impact.REJECTED), ids);
    String fate;
    if (!stopped.isEmpty()) {
      fate = mayStart(cluster, stopped)
          ? "starts without " + stopped.iterator().next().object().displayName()
          : "does not start";
    } else if (!findAffectedWorkloads(cluster, Set.of(Impact.CANNOT_REPLICATE), ids)
        .isEmpty()) {
      fate =
          "starts, but each partition has only one in-sync replica, because followers cannot fetch";
    } else if (!findAffectedWorkloads(cluster, Set.of(Impact.NEVER_READY), ids).isEmpty()) {
      fate = "has pods that never become ready";
    } else {
      findAffectedWorkloads(cluster, Set.of(Impact.CANNOT_SERVE), ids);

      fate = "does not serve all of its clients";
    }
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(fate + " (" + String.join(", ", ids) + ")");
  }

  /**
   * Returns the workloads affected by errors with the given impacts, and adds the errors' rule IDs
   * to {@code ids}.
   */
  private Set<Workload> findAffectedWorkloads(
      KafkaCluster cluster, Set<Impact> impacts, Set<String> ids) {
    Set<Workload> affected = new LinkedHashSet<>();
    // Kafka stops when its ZooKeeper stops. If ZooKeeper runs as several workloads, a majority may
    // survive the failure of one workload.
    List<Workload> zooKeeper =
        ZooKeeperDetector.findWorkloadsUsedBy(found.input().bundle(), cluster.nodes());
    for (ObjectFinding each : findingsIncludingRejectedImports()) {
      Finding finding = each.finding();
      if (each.object().isPresent()
          && finding.severity() == Severity.ERROR
          && impacts.contains(finding.impact())) {
        boolean stopsZooKeeper = zooKeeper.size() == 1
            && finding.impact() == Impact.CANNOT_RUN
            && dependsOn(zooKeeper.get(0), each.object().get(), finding.impact());
        for (Workload workload : cluster.workloads()) {
          if (stopsZooKeeper || dependsOn(workload, each.object().get(), finding.impact())) {
            affected.add(workload);
            ids.add(each.ruleId());
          }
        }
      }
    }
    return affected;
  }

  /** A rejected object of another directory is reported there, but still stops the pods here. */
  private List<ObjectFinding> findingsIncludingRejectedImports() {
    Stream<ObjectFinding> rejected = found.superseded().stream()
        .filter(each -> each.finding().impact() == Impact.REJECTED)
        .filter(each ->
            each.object().filter(found.input().bundle().set()::isImported).isPresent());
    return Stream.concat(found.findings().stream(), rejected).toList();
  }

  private boolean dependsOn(Workload workload, K8sObject object, Impact impact) {
    if (!GitOpsDeployer.findAllIn(object).isEmpty()) {
      return found.input().bundle().set().deployers().stream()
          .anyMatch(deployer -> deployer.object().equals(object));
    }
    if (object.hasKind("NetworkPolicy")) {
      // A NetworkPolicy that the API server rejects does not block any traffic.
      return impact != Impact.REJECTED
          && found.input().bundle().policiesOf(workload).stream()
              .anyMatch(policy -> policy.object().equals(object));
    }
    boolean isCertificate = object.hasKind("Certificate");
    String kind = isCertificate ? "Secret" : object.kind();
    String name = isCertificate ? object.node().textAt("spec", "secretName") : object.name();
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      if (!reference.isOptional()
          && kind.equals(reference.kind())
          && name.equals(reference.name())
          && K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace())) {
        return true;
      }
    }
    return workload.object().equals(object);
  }

  /** Returns whether a majority of controllers and at least one broker can still start. */
  private static boolean mayStart(KafkaCluster cluster, Set<Workload> stopped) {
    List<KafkaNode> controllers = cluster.controllers();
    return (controllers.isEmpty()
            || countRunningNodes(controllers, stopped) * 2 > controllers.size())
        && countRunningNodes(
                cluster.brokers().isEmpty() ? cluster.nodes() : cluster.brokers(), stopped)
            > 0;
  }

  private static long countRunningNodes(List<KafkaNode> nodes, Set<Workload> stopped) {
    return nodes.stream().filter(node -> !stopped.contains(node.workload())).count();
  }
}
