package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** KK7015: reports a pod that cannot run on the Kubernetes node that has its reserved volume. */
record ReservedVolumeCheck(Reporter reporter) {
  void check() {
    Map<String, List<ReservedVolume>> earlierByNode = new HashMap<>();
    for (ReservedVolume volume : ReservedVolume.findAllIn(reporter.bundle())) {
      List<ReservedVolume> earlier =
          earlierByNode.computeIfAbsent(volume.directory().node(), node -> new ArrayList<>());
      if (earlier.stream().noneMatch(other -> other.podName().equals(volume.podName()))) {
        reporter.bundle().context().namedNodes().ifPresent(nodes -> checkNode(volume, nodes));
        checkAntiAffinity(volume, earlier);
        earlier.add(volume);
      }
    }
  }

  private void checkNode(ReservedVolume volume, List<KubernetesNode> nodes) {
    String name = volume.directory().node();
    Optional<KubernetesNode> node =
        nodes.stream().filter(each -> each.name().equals(name)).findFirst();
    if (node.isPresent()) {
      checkFit(volume, node.get());
      return;
    }
    String nearest = NearestName.findAmong(
            name, nodes.stream().map(KubernetesNode::name).toList())
        .map(" (did you mean \"%s\"?)"::formatted)
        .orElse("");
    report(volume, "which is not in target.nodes" + nearest)
        .help("correct the name of the node, or add the node to target.nodes");
  }

  private void checkFit(ReservedVolume volume, KubernetesNode node) {
    Workload workload = volume.owner().workload();
    if (!node.isSchedulable() && !NodeFit.mayTolerateUnknownTaint(workload)) {
      report(volume, "which is tainted")
          .help("add a toleration for the taint, or declare the volume on another node");
      return;
    }
    NodeFit.findUnmetRequirement(workload, node)
        .ifPresent(unmet -> report(
                volume,
                "but the pod needs %s (%s)".formatted(unmet.requirement(), unmet.hostProperty()))
            .help("change the pod's requirement, or declare the volume on another node"));
  }

  private void checkAntiAffinity(ReservedVolume volume, List<ReservedVolume> sameNode) {
    sameNode.stream()
        .filter(other -> NoSpareNode.areSeparatedByAntiAffinity(other.owner(), volume.owner()))
        .findFirst()
        .ifPresent(other -> report(
                volume,
                "but so is the volume of %s, and anti-affinity keeps the two pods apart"
                    .formatted(other.podName()))
            .help("declare the volume on another node. To let the pods share a node instead, "
                + (reporter.bundle().context().isGenerated()
                    ? "set spread: preferred on the pool"
                    : "make the anti-affinity preferred")
                + NoSpareNode.SHARING_COST
                + PinnedPodDrainCheck.SHARING_WARNING));
  }

  private Reporter.FindingBuilder report(ReservedVolume volume, String problem) {
    SourceLocation location = volume.volume().object().keyLocationOf("spec", "nodeAffinity");
    return reporter
        .at(
            volume.volume().object(),
            location,
            "the volume of %s is on the node \"%s\", %s"
                .formatted(volume.podName(), volume.directory().node(), problem))
        .affectsKafka()
        .edits(ImmutableField.VOLUME)
        .consequence("the pod stays Pending");
  }
}
