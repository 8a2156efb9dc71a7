package io.github.kafkak3s.lint.rules.availability;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * KK7006: reports required anti-affinity that leaves no spare node. Rescheduling a pod after a node
 * failure needs more nodes than pods.
 */
public final class NoSpareNode implements LintRule {
  /** Follows every help text that lets pods share a Kubernetes node. */
  static final String SHARING_COST =
      ". The cluster may then not survive the loss of a node, and a guarantee that it does fails (KK3508)";

  private static final String REQUIRED_TERMS_FIELD =
      "requiredDuringSchedulingIgnoredDuringExecution";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<KubernetesNode> nodes = bundle.context().nodes().orElse(List.of());
    List<List<KafkaNode>> groups = new ArrayList<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (!nodes.isEmpty() && areSeparatedByAntiAffinity(node, node)) {
        addToGroup(node, groups);
      }
    }
    for (List<KafkaNode> group : groups) {
      // If a single workload already has more pods than eligible Kubernetes nodes, report only that
      // workload instead of the whole group.
      List<KafkaNode> tooMany = group.stream()
          .map(List::of)
          .filter(alone -> countPods(alone) > countEligibleNodes(alone, nodes))
          .findFirst()
          .orElse(group);
      checkGroupHasSpareNode(tooMany, countEligibleNodes(tooMany, nodes), bundle, reporter);
    }
  }

  /**
   * Adds a Kafka node to the first group whose members are all separated from it by anti-affinity.
   * Starts a new group if there is no such group.
   */
  private static void addToGroup(KafkaNode node, List<List<KafkaNode>> groups) {
    for (List<KafkaNode> group : groups) {
      if (group.stream().allMatch(other -> areSeparatedByAntiAffinity(node, other))) {
        group.add(node);
        return;
      }
    }
    groups.add(new ArrayList<>(List.of(node)));
  }

  private static void checkGroupHasSpareNode(
      List<KafkaNode> group, long nodes, ManifestModel bundle, Reporter reporter) {
    int pods = countPods(group);
    // Report nothing if no Kubernetes node accepts the pods (KK7015 covers that), if a spare node
    // exists, or if there is only one pod.
    if (nodes == 0 || pods < nodes || pods == 1) {
      return;
    }
    boolean tooMany = pods > nodes;
    boolean areBound = group.stream().allMatch(node -> isBoundToNode(bundle, node));
    String sharingWarning = areBound && nodes > 1 ? PinnedPodDrainCheck.SHARING_WARNING : "";
    // If one patch sets the affinity of the whole group, baselines identify its last workload.
    reporter
        .at(
            group.get(group.size() - 1).workload().object(),
            group.get(0).workload().locationOfPodSpecField("affinity"),
            "anti-affinity requires a separate node for each of the %s pods of %s, and the Kubernetes cluster has %s"
                .formatted(
                    pods,
                    group.stream()
                        .map(node -> node.workload().quotedName())
                        .collect(Collectors.joining(" and ")),
                    nodes == 1 ? "one node" : nodes + " nodes"))
        .severity(tooMany ? Severity.ERROR : areBound ? Severity.INFO : WARNING)
        .impact(nodes * 2 <= pods ? Impact.CANNOT_RUN : Impact.UNAVAILABLE)
        .consequence(
            tooMany
                ? "some pods stay Pending"
                : "while a node is down, its pod stays Pending, because there is no spare node")
        .help(
            tooMany
                ? "add Kubernetes nodes. To let pods share a node instead, "
                    + (bundle.context().isGenerated()
                        ? "set spread: preferred on these pools"
                        : "make the anti-affinity preferred instead of required")
                    + SHARING_COST
                    + sharingWarning
                : areBound
                    ? "no change is needed, because node-local volumes keep the pods on their nodes anyway"
                    : "add a spare Kubernetes node");
  }

  private static int countPods(List<KafkaNode> group) {
    return group.stream().mapToInt(node -> node.workload().replicas()).sum();
  }

  /** Counts the Kubernetes nodes that can run pods of at least one workload in the group. */
  static long countEligibleNodes(List<KafkaNode> group, List<KubernetesNode> all) {
    return all.stream()
        .filter(node -> group.stream()
            .map(KafkaNode::workload)
            .anyMatch(
                workload -> (node.isSchedulable() || NodeFit.mayTolerateUnknownTaint(workload))
                    && NodeFit.mayMatchNodeAffinity(workload, node)))
        .count();
  }

  /**
   * Returns whether required anti-affinity separates two pods. It is enough that one of the pods
   * declares it.
   */
  static boolean areSeparatedByAntiAffinity(KafkaNode one, KafkaNode other) {
    return hasAntiAffinityTo(one.workload(), other.workload())
        || hasAntiAffinityTo(other.workload(), one.workload());
  }

  static boolean hasAntiAffinityTo(Workload workload, Workload other) {
    return hasRequiredTerm(workload, "podAntiAffinity", other);
  }

  /**
   * Returns whether a workload has a required affinity or anti-affinity term that selects the other
   * workload's pods and uses the host name as its topology key.
   */
  static boolean hasRequiredTerm(Workload workload, String affinity, Workload other) {
    for (YamlNode term : workload.podSpec().itemsAt("affinity", affinity, REQUIRED_TERMS_FIELD)) {
      if (term.textAt("topologyKey").equals(NodeRequirements.HOSTNAME_LABEL)
          && Selector.of(term.at("labelSelector")).matches(other.podLabels(0))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a node-local volume pins a pod to its node. The default storage class is
   * assumed to be local-path.
   */
  static boolean isBoundToNode(ManifestModel bundle, KafkaNode node) {
    return node.logDirectories().stream()
        .filter(LogDirectory::isOnPersistentVolume)
        .anyMatch(directory -> bundle.storageClass(directory.storageClass()).pinsPodToNode());
  }
}
