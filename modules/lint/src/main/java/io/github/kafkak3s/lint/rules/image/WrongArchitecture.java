package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** KK4014: reports an image that is not available for the CPU architecture of a node. */
public final class WrongArchitecture implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      Set<String> needed = requiredArchitectures(bundle.context(), workload);
      for (Container container : workload.allContainers()) {
        if (container.node().at("image") != null) {
          check(workload, container, needed, reporter);
        }
      }
    }
  }

  private static void check(
      Workload workload, Container container, Set<String> architectures, Reporter reporter) {
    Set<String> there = ImageArchitectures.of(container.image());
    for (String one : architectures) {
      if (!there.isEmpty() && !there.contains(one)) {
        Reporter.FindingBuilder report = reporter
            .at(
                workload.object(),
                container.node().at("image").location(),
                "the image %1$s is available only for %4$s, but a pod of %3$s can be scheduled on a node with the architecture %2$s"
                    .formatted(
                        container.image().text(),
                        one,
                        workload.quotedName(),
                        String.join(", ", new TreeSet<>(there))))
            .consequence(
                "on such a node, the pod fails with \"no match for platform in manifest\" or \"exec format error\"")
            .help(
                "use an image for that architecture, or set a nodeSelector for kubernetes.io/arch");
        if (!Collections.disjoint(there, architectures)) {
          report
              .markLatent(); // The wrong architecture causes a failure only once a pod is scheduled
          // on an unsupported node.
        }
        return;
      }
    }
  }

  /**
   * Returns the CPU architectures that a workload's images must support, because its pods may be
   * scheduled on nodes with those architectures.
   */
  private static Set<String> requiredArchitectures(LintContext context, Workload workload) {
    NodeRequirements required = NodeRequirements.of(workload);
    Set<String> needed = new TreeSet<>(required
        .allowedValues(NodeRequirements.ARCHITECTURE_LABEL)
        .filter(only -> only.size() == 1)
        .orElse(Set.of()));
    boolean areNodesKnown = workload.podSpec().textAt("nodeName").isEmpty()
        && Set.of(NodeRequirements.ARCHITECTURE_LABEL, NodeRequirements.OPERATING_SYSTEM_LABEL)
            .containsAll(required.labels());
    if (areNodesKnown) {
      for (KubernetesNode node : context.schedulableNodes().orElse(List.of())) {
        node.architecture()
            .filter(one -> required
                .firstUnmet(label -> label.equals(NodeRequirements.ARCHITECTURE_LABEL)
                    ? Optional.of(one)
                    : Optional.empty())
                .isEmpty())
            .ifPresent(needed::add);
      }
    }
    return needed;
  }
}
