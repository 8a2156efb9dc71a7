package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * KK7013: reports a Kubernetes node with more pinned pods than their budget lets a drain evict. An
 * evicted pod cannot start on another node, so it uses up the budget until the drain is cancelled.
 */
record PinnedPodDrainCheck(AllowedDisruptions disruptions, Reporter reporter) {
  /** The end of every help text that lets pinned pods share a Kubernetes node. */
  static final String SHARING_WARNING =
      ". Warning: a PodDisruptionBudget then blocks every drain of a shared node (KK7013)";

  void check() {
    ManifestModel bundle = reporter.bundle();
    List<KafkaNode> pods = bundle.nodes().stream()
        .filter(pod -> disruptions.budget().covers(pod.workload(), pod.index()))
        .toList();
    Map<String, Set<String>> podsByNode = new TreeMap<>();
    for (ReservedVolume volume : ReservedVolume.findAllIn(bundle)) {
      if (pods.contains(volume.owner())) {
        podsByNode
            .computeIfAbsent(volume.directory().node(), node -> new LinkedHashSet<>())
            .add(volume.podName());
      }
    }
    podsByNode.entrySet().stream()
        .filter(node -> node.getValue().size() > disruptions.allowed())
        .findFirst()
        .ifPresentOrElse(
            node -> report("the volumes of %s are on the node \"%s\""
                .formatted(Texts.joinWithAnd(List.copyOf(node.getValue())), node.getKey())),
            () -> checkNodeCount(pods));
  }

  private void checkNodeCount(List<KafkaNode> pods) {
    ManifestModel bundle = reporter.bundle();
    List<KafkaNode> pinned =
        pods.stream().filter(pod -> NoSpareNode.isBoundToNode(bundle, pod)).toList();
    long nodes = NoSpareNode.countEligibleNodes(pinned, bundle.context().nodes().orElse(List.of()));
    // Kafka cannot survive the drain of its only node, and KK7006 reports pods that cannot share
    // one.
    if (nodes > 1
        && pinned.size() > nodes * disruptions.allowed()
        && !pinned.stream()
            .allMatch(pod -> NoSpareNode.areSeparatedByAntiAffinity(pinned.get(0), pod))) {
      report("%s pods with node-local volumes share %s Kubernetes nodes"
          .formatted(pinned.size(), nodes));
    }
  }

  private void report(String placement) {
    reporter
        .at(
            disruptions.budget().object(),
            disruptions.location(),
            "%s, but %s lets only %s of these pods be down"
                .formatted(
                    placement, disruptions.budget().object().quotedName(), disruptions.allowed()))
        .consequence(
            "kubectl drain of a shared node never completes. An evicted pod cannot start on another node, so the next pod is never evicted")
        .help(
            "add Kubernetes nodes or run fewer Kafka pods, so that each of these pods has its own node. To drain a shared node anyway, run kubectl drain --disable-eviction. Warning: that command stops all of the node's pods at once, which can block writes until they are back");
  }
}
