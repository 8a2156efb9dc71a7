package io.github.kafkak3s.lint.rules.storage;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;

/**
 * KK6015: reports log directories on a hostPath. A pod that is rescheduled to another node leaves
 * its data behind.
 */
public final class HostPath implements LintRule {
  /**
   * The maximum number of pods to compare pairwise, which keeps the check fast on very large input.
   * Only the first two pods of each workload are compared.
   */
  private static final int MAX_PODS = 200;

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    int nodes = bundle.context().schedulableNodes().orElse(List.of()).size();
    List<KafkaNode> movable = bundle.nodes().stream()
        .filter(node -> node.index() < 2 && !PodPlacement.isPinnedToNodes(node.workload()))
        .limit(MAX_PODS)
        .toList();
    for (KafkaNode node : movable) {
      if (node.index() > 0) {
        continue;
      }
      for (SharedDirectory directory : SharedDirectory.findShareableDirectories(node)) {
        boolean isShared = directory.isHostPath()
            && movable.stream()
                .filter(other -> !other.equals(node))
                .filter(
                    other -> SharedDirectory.findShareableDirectories(other).contains(directory))
                .anyMatch(other -> !PodPlacement.requiresSeparateNodes(node, other));
        if (isShared || directory.isHostPath() && nodes != 1) {
          reportHostPathLogDirectory(reporter, node, directory, isShared, nodes);
        }
      }
    }
  }

  private static void reportHostPathLogDirectory(
      Reporter reporter, KafkaNode node, SharedDirectory directory, boolean isShared, int nodes) {
    SourceLocation location =
        directory.findVolumeLocation(node).orElse(node.workload().podSpecLocation());
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            "%s keeps its log directory on %s, and %s"
                .formatted(
                    node.podName(),
                    directory.displayName(),
                    isShared
                        ? "another pod in the manifests can use the same directory"
                        : "no node affinity binds the pod to its node"))
        .consequence(
            isShared
                ? "two brokers on the same node share the directory. The second broker exits when it finds the lock file or node id of the first"
                : "if the pod is scheduled on another node, it finds an empty or outdated directory there. The broker then starts without its replicas")
        .help(
            "use a PVC with the storage class local-path, which keeps the pod on the node that has its data")
        .editsIf(node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
        .movesData();
    if (isShared && nodes == 1) {
      report.severity(ERROR);
    } else if (isShared) {
      report.markLatent();
    }
  }
}
