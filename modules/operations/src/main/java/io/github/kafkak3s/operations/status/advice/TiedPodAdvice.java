package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why a pod cannot be scheduled on the Kubernetes node that holds its volume. Changes to
 * other nodes do not help such a pod.
 */
record TiedPodAdvice(ErrorContext error) {
  /** Matches the scheduler's reason for the nodes that cannot access the pod's volume. */
  static final String VOLUME_CONFLICT =
      "volume node affinity conflict|PersistentVolume's node affinity";

  private static final Pattern VOLUME_CONFLICT_PATTERN = Pattern.compile(VOLUME_CONFLICT);
  private static final String INSUFFICIENT = "Insufficient ";
  private static final String TAINT = "untolerated taint";

  /** Returns whether a bound PVC ties the pod to one Kubernetes node. */
  boolean applies() {
    KubernetesNodes nodes = error.context().nodes();
    return error.context().nodeOf(error.pod()).isPresent()
        && error
            .context()
            .pvcsOf(error.pod())
            .filter(pvc -> pvc.node().textAt("status", "phase").equals("Bound"))
            .anyMatch(pvc -> nodes.isOnLocalDisk(pvc) || nodes.volumeOfPvc(pvc).isPresent());
  }

  Problem explain() {
    List<String> reasons = possibleReasons();
    String quoted = reasons.isEmpty() ? "" : " (" + String.join(", or ", reasons) + ")";
    Problem problem = Problem.error(error.nodeAsSubject()
            + " holds the pod's volume, but the pod cannot be scheduled there" + quoted)
        .withHelp(Help.lines(reasons.stream().map(this::helpFor).toList()))
        .withMoreHelp(
            "to see the resources, taints and pods of the node, run kubectl describe node "
                + error.nodeName())
        .withRule("KK6011")
        .withQuotedValues(quoted);
    KubernetesNodes nodes = error.context().nodes();
    boolean isUp =
        nodes.hostnameOf(error.nodeName()).isPresent() && !nodes.isDown(error.nodeName());
    if (!isUp) {
      return problem
          .withMoreHelp("if the node is gone for good, follow docs/replace-a-disk.md")
          .withTraits(Trait.REPLACES_DISK);
    }
    boolean suggestsEdit =
        reasons.stream().anyMatch(each -> each.startsWith(INSUFFICIENT) || each.contains(TAINT));
    return suggestsEdit ? problem.withTraits(Trait.EDITS_MANIFESTS) : problem;
  }

  /** The scheduler counts its reasons over all nodes, without saying which node has which. */
  private List<String> possibleReasons() {
    List<String> reasons = Stream.of(
            error.message().replaceFirst(".* nodes are available: ", "").split(", "))
        .filter(each -> !VOLUME_CONFLICT_PATTERN.matcher(each).find())
        .map(each ->
            each.replaceFirst("^[0-9]+ (node\\(s\\) )?(had )?", "").replaceFirst("\\.$", ""))
        .toList();
    List<String> withoutTaints =
        reasons.stream().filter(each -> !each.contains(TAINT)).toList();
    boolean isUntainted = error.context().nodes().isUntainted(error.nodeName());
    return isUntainted && !withoutTaints.isEmpty() ? withoutTaints : reasons;
  }

  private String helpFor(String reason) {
    String node = error.nodeName();
    if (reason.startsWith(INSUFFICIENT)) {
      String resource = reason.substring(INSUFFICIENT.length());
      return Help.lines(
          "stop or move other pods of %s, until enough %s is free there. The scheduler counts their requests, so the node can look idle"
                  .formatted(node, resource)
              + error.describeRequest(
                  resource, node, error.context().nodes().allocatable(node, resource)),
          error.smallerRequestAdvice());
    }
    if (reason.contains(TAINT)) {
      return "remove the taint from " + node + ", or " + error.tolerationAdvice();
    }
    if (reason.contains("node affinity/selector")) {
      return "give " + node + " the labels that the pod selects. To move the pod instead, follow"
          + " docs/kubernetes-nodes.md, \"Moving to other nodes\"";
    }
    if (reason.contains("anti-affinity") || reason.contains("topology spread")) {
      return "if " + node + " runs another Kafka pod, move the volume of one of the two pods"
          + " (docs/kubernetes-nodes.md, \"Move a volume\")";
    }
    if (reason.contains("Too many pods")) {
      return "stop or move other pods of " + node + ", or raise the max-pods of its kubelet";
    }
    return reason.contains("free ports")
        ? "stop the pod that uses the same hostPort on " + node
        : "";
  }
}
