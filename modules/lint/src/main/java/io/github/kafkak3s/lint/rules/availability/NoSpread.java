package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * KK7014: reports Kafka pods that the scheduler may place on the same node, for example because
 * they have no anti-affinity.
 */
public final class NoSpread implements ClusterRule {
  /**
   * The maximum number of pod templates that are compared pairwise, which bounds the run time on
   * very large input.
   */
  private static final int MAX_COMPARED_TEMPLATES = 100;

  /** A group of Kafka nodes whose placement is checked together. */
  private enum RoleGroup {
    CONTROLLERS("controllers"),
    BROKERS("brokers"),
    UNKNOWN_ROLES("Kafka nodes");

    private final String displayName;

    RoleGroup(String displayName) {
      this.displayName = displayName;
    }

    String consequence() {
      return this == CONTROLLERS
          ? "if that node fails, the controller quorum is lost, and the Kafka cluster is down"
          : "if that node fails, all replicas of some partitions are lost";
    }
  }

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    checkPodSpread(RoleGroup.CONTROLLERS, cluster.controllers(), reporter);
    if (!cluster.brokers().equals(cluster.controllers())) {
      checkPodSpread(RoleGroup.BROKERS, cluster.brokers(), reporter);
    }
    checkPodSpread(RoleGroup.UNKNOWN_ROLES, cluster.nodesWithUnknownRoles(), reporter);
  }

  /** Returns whether pre-created volumes bind the pods to their nodes. */
  private static boolean isPlacedByVolumes(ManifestModel bundle, List<KafkaNode> nodes) {
    for (KafkaNode node : nodes) {
      for (LogDirectory directory : node.logDirectories()) {
        Optional<String> name = directory.storageClass();
        if (name.isPresent()
            && bundle.storageClass(name).provisioner().equals("kubernetes.io/no-provisioner")) {
          return true;
        }
      }
    }
    return false;
  }

  private static void checkPodSpread(RoleGroup group, List<KafkaNode> nodes, Reporter reporter) {
    if (reportIfPinnedTogether(group, nodes, reporter)) {
      return;
    }
    Optional<BusiestVolumeHost> bound = BusiestVolumeHost.of(nodes, reporter.bundle());
    if (bound.isPresent() && nodes.size() > 1) {
      checkVolumePlacement(group, nodes, bound.get(), reporter);
      return;
    }
    if (isPlacedByVolumes(reporter.bundle(), nodes)) {
      return;
    }
    List<KafkaNode> together = colocatableNodes(nodes);
    if (nodes.size() > 1 && together.size() * 2 > nodes.size()) {
      Workload workload = together.get(0).workload();
      reporter
          .at(
              findingLocation(workload),
              "%s of %s %s may run on the same Kubernetes node, because %s"
                  .formatted(
                      together.size(),
                      nodes.size(),
                      group.displayName,
                      selectsOnlyOtherPods(workload)
                          ? "their anti-affinity or topology spread selects other pods"
                          : "they have no anti-affinity or topology spread constraint"))
          .markLatent()
          .consequence(group.consequence())
          .help(
              together.get(0).pod().equals(together.get(1).pod())
                  ? "use a StatefulSet, so that each Kafka node runs in a separate pod"
                  : help(workload));
    }
  }

  /**
   * Reports pod templates whose node constraints force a majority of the pods onto one node,
   * regardless of scheduling preferences. Returns whether a finding was reported.
   */
  private static boolean reportIfPinnedTogether(
      RoleGroup group, List<KafkaNode> nodes, Reporter reporter) {
    Map<Set<String>, List<KafkaNode>> byHosts = new LinkedHashMap<>();
    for (KafkaNode node : nodes) {
      Optional<Set<String>> hosts = allowedHosts(node.workload());
      if (hosts.isPresent()) {
        byHosts.computeIfAbsent(hosts.get(), any -> new ArrayList<>()).add(node);
      }
    }
    for (Map.Entry<Set<String>, List<KafkaNode>> each : byHosts.entrySet()) {
      int hosts = each.getKey().size();
      int pods = hosts == 0 ? 0 : (each.getValue().size() + hosts - 1) / hosts;
      if (pods > 1 && pods * 2 > nodes.size()) {
        Workload workload = each.getValue().get(0).workload();
        Reporter.FindingBuilder report = reporter
            .at(
                workload.podSpecLocation(),
                "%s of %s %s must run on the same Kubernetes node, because their pod template allows only the %s %s"
                    .formatted(
                        pods,
                        nodes.size(),
                        group.displayName,
                        each.getKey().size() == 1 ? "node" : "nodes",
                        Texts.quoteAll(each.getKey())))
            .markLatent()
            .consequence(group.consequence())
            .help(
                "change nodeName, nodeSelector or affinity to allow as many nodes as there are pods. Then separate the pods with podAntiAffinity");
        if (NoSpareNode.hasAntiAffinityTo(workload, workload)) {
          report
              .severity(Severity.ERROR)
              .impact(hosts * 2 > nodes.size() ? Impact.UNAVAILABLE : Impact.CANNOT_RUN)
              .consequence(
                  "their anti-affinity allows only one pod per node, so the other pods stay Pending");
        }
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the Kubernetes nodes that a pod template is restricted to, or empty if it has no such
   * restriction.
   */
  private static Optional<Set<String>> allowedHosts(Workload workload) {
    return NoSpareNode.hasRequiredTerm(workload, "podAffinity", workload)
        ? Optional.of(Set.of("the node of the first pod (podAffinity)"))
        : NodeRequirements.of(workload).allowedValues(NodeRequirements.HOSTNAME_LABEL);
  }

  /**
   * Reports PersistentVolumes that bind a majority of the pods to one node, regardless of
   * scheduling preferences.
   */
  private static void checkVolumePlacement(
      RoleGroup group, List<KafkaNode> nodes, BusiestVolumeHost volumeHosts, Reporter reporter) {
    if (volumeHosts.pods() * 2 > nodes.size()) {
      reporter
          .at(
              nodes.get(0).workload().podSpecLocation(),
              "%s of %s %s may run on the same Kubernetes node, because their PersistentVolumes are on the node \"%s\""
                  .formatted(
                      volumeHosts.pods(), nodes.size(), group.displayName, volumeHosts.host()))
          .markLatent()
          .related(volumeHosts.volume().object().location(), "one of the volumes")
          .consequence(group.consequence())
          .help(
              "put each PersistentVolume on a different node, with kubernetes.io/hostname in its nodeAffinity")
          .movesData();
    }
  }

  /**
   * Returns Kafka nodes that the scheduler may place on the same Kubernetes node. The set is chosen
   * greedily, so it may not be the largest possible.
   */
  private static List<KafkaNode> colocatableNodes(List<KafkaNode> nodes) {
    List<KafkaNode> firsts = new ArrayList<>();
    List<KafkaNode> together = new ArrayList<>();
    for (KafkaNode first : nodes) {
      boolean isFirst =
          firsts.isEmpty() || !firsts.get(firsts.size() - 1).workload().equals(first.workload());
      if (!isFirst
          || firsts.size() == MAX_COMPARED_TEMPLATES
          || firsts.stream().anyMatch(other -> PodPlacement.prefersSeparateNodes(other, first))) {
        continue;
      }
      List<KafkaNode> own = nodes.stream()
          .filter(node -> node.workload().equals(first.workload()))
          .toList();
      boolean isApart = own.size() > 1 && PodPlacement.prefersSeparateNodes(first, own.get(1))
          || first.workload().object().hasKind("DaemonSet");
      firsts.add(first);
      together.addAll(isApart ? own.subList(0, 1) : own);
    }
    return together;
  }

  /**
   * Returns whether the workload has anti-affinity or topology spread terms, but none of them
   * matches its own pod labels.
   */
  private static boolean selectsOnlyOtherPods(Workload workload) {
    List<PodPlacement.SeparationRule> separations = PodPlacement.separationRulesOf(workload);
    return !separations.isEmpty()
        && separations.stream().noneMatch(each -> each.selector().matches(workload.podLabels(0)));
  }

  private static String help(Workload workload) {
    List<YamlNode> missed = PodPlacement.termsWithMisspeltKey(workload);
    if (missed.isEmpty() && selectsOnlyOtherPods(workload)) {
      return "set labelSelector in the anti-affinity or topology spread constraint to labels that these pods have";
    }
    return missed.isEmpty()
        ? "add podAntiAffinity or topologySpreadConstraints for these pods, with topologyKey: "
            + "kubernetes.io/hostname"
        : "set topologyKey: %2$s instead of %1$s, because no node has that label"
            .formatted(
                missed.get(0).textAt("topologyKey"),
                PodPlacement.intendedTopologyKey(missed.get(0)).orElseThrow());
  }

  /**
   * Returns the source location of the anti-affinity or topology spread term that has a wrong
   * topology key or selector. Falls back to the location of the pod template.
   */
  private static SourceLocation findingLocation(Workload workload) {
    for (YamlNode term : PodPlacement.termsWithMisspeltKey(workload)) {
      return term.at("topologyKey").location();
    }
    for (PodPlacement.SeparationRule apart : PodPlacement.separationRulesOf(workload)) {
      if (apart.node().at("labelSelector") != null) {
        return apart.node().keyLocationOf("labelSelector");
      }
    }
    return workload.podSpecLocation();
  }
}
