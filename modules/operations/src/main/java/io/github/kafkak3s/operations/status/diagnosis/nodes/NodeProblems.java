package io.github.kafkak3s.operations.status.diagnosis.nodes;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.NodePressureErrors;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reports Kubernetes nodes that are down, have been removed, or are evicting pods. In the first two
 * cases, the status of the node's pods is stale.
 */
public record NodeProblems(StatusContext context, KafkaState kafka) {
  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    Map<String, List<String>> down = unreadyPodsByNode(
        pod -> context.nodeOf(pod).map(context.nodes()::isDown).orElse(false)
            || isOnUnresponsiveNode(pod));
    for (String node : List.copyOf(down.keySet())) {
      Optional<String> newName = context.nodes().findRenamedNode(node);
      if (newName.isPresent()) {
        problems.add(NodeMessages.renamedNode(node, newName.get()).withPods(down.remove(node)));
      } else if (down.get(node).stream().allMatch(this::isInSync)) {
        problems.add(NodeMessages.silentK3s(node)
            .withPods(down.remove(node))
            .withEvidence(context.nodes().readyMessage(node)));
      } else if (!context.nodes().isUnreadyButReporting(node)) {
        new PodDeletion(context)
            .moveOffNodeAdvice(node)
            .ifPresent(steps -> problems.add(NodeMessages.nodeDownWithMovableVolumes(node, steps)
                .withPods(down.remove(node))
                .withEvidence(context.nodes().readyMessage(node))));
      }
    }
    if (!down.isEmpty()) {
      List<String> pods = down.values().stream().flatMap(List::stream).toList();
      problems.add(diagnoseUnreadyNodes(List.copyOf(down.keySet())).withPods(pods));
    }
    unreadyPodsByNode(
            pod -> context.nodeOf(pod).filter(context.nodes()::isRemoved).isPresent()
                && diagnoseDeclaredNode(pod).isEmpty())
        .forEach((node, pods) -> problems.add(NodeMessages.removedNode(node).withPods(pods)));
    for (PodState pod : context.kafkaPods()) {
      diagnoseDeclaredNode(pod)
          .ifPresent(
              each -> problems.add(each.withPods(List.of(pod.name()), "cannot be scheduled")));
    }
    problems.addAll(diagnoseUnreachableNodes());
    problems.addAll(diagnoseEvictions());
    return problems;
  }

  /** Reports an unscheduled pod with declared volumes whose volume selects no Kubernetes node. */
  private Optional<Problem> diagnoseDeclaredNode(PodState pod) {
    KubernetesNodes nodes = context.nodes();
    List<ReservedVolume> declared = context.committed().declaredVolumesOf(pod.name());
    if (declared.isEmpty() || !nodes.isKnown() || !pod.nodeName().isEmpty()) {
      return Optional.empty();
    }
    return context
        .pvcsOf(pod)
        .flatMap(
            claim -> nodes.volumeOfPvc(claim).flatMap(PersistentVolume::pinnedNodeName).stream())
        .filter(hostname -> !nodes.hostnames().contains(hostname))
        .findFirst()
        .map(hostname ->
            diagnoseUnknownHostname(hostname, declared.get(0).directory().node()));
  }

  private Problem diagnoseUnknownHostname(String bound, String declared) {
    List<String> hostnames = context.nodes().hostnames();
    if (hostnames.contains(declared)) {
      return NodeMessages.boundToEarlierNode(bound, declared);
    }
    return context
        .nodes()
        .hostnameOf(declared)
        .map(label -> NodeMessages.otherHostname(context, declared, label))
        .orElseGet(
            () -> NodeMessages.unknownHostname(context, declared, NameLists.joinNames(hostnames)));
  }

  /** Returns the matching unready pods, grouped by Kubernetes node. */
  private Map<String, List<String>> unreadyPodsByNode(Predicate<PodState> filter) {
    Map<String, List<String>> byNode = new TreeMap<>();
    for (PodState pod : context.kafkaPods(each -> !each.isReady() && filter.test(each))) {
      String node = context.nodeOf(pod).orElse("");
      byNode.computeIfAbsent(node, key -> new ArrayList<>()).add(pod.name());
    }
    return byNode;
  }

  /**
   * Reports ready pods on unreachable Kubernetes nodes. Kubernetes takes 40 to 50 seconds to notice
   * a failed node.
   */
  private List<Problem> diagnoseUnreachableNodes() {
    List<PodState> pods = context.unreachablePods();
    if (pods.isEmpty()) {
      return List.of();
    }
    List<String> nodes =
        pods.stream().map(PodState::nodeName).distinct().sorted().toList();
    String subject = NameLists.nodesWithVerb(nodes, "does", "do");
    return List.of(NodeMessages.unreachableNode(subject)
        .withPods(PodState.names(pods))
        .withEvidence(pods.stream().flatMap(pod -> context.kubeletError(pod).stream())));
  }

  private List<Problem> diagnoseEvictions() {
    List<Problem> problems = new ArrayList<>();
    for (String pressure : List.of("DiskPressure", "MemoryPressure", "PIDPressure")) {
      List<String> nodes = context.nodes().nodesWithCondition(pressure);
      List<PodState> pods =
          context.kafkaPods(pod -> context.nodeOf(pod).filter(nodes::contains).isPresent());
      List<PodState> evicted = pods.stream()
          .filter(pod -> pod.isEvicted() || pod.nodeName().isEmpty())
          .toList();
      List<String> ready =
          pods.stream().filter(PodState::isReady).map(PodState::name).toList();
      Problem problem =
          NodePressureErrors.TABLE.match(pressure, new Advice(context)).orElseThrow();
      if (!evicted.isEmpty()) {
        problems.add(problem
            .withPods(PodState.names(evicted), "cannot run there")
            .withEvidence(evicted.get(0).statusField("message")));
      } else if (!ready.isEmpty()) {
        problems.add(problem.withSeverity(Severity.WARNING).withPods(ready, "may be evicted"));
      }
    }
    return problems;
  }

  /**
   * Reports Kubernetes nodes that are not ready. A node counts as down if its kubelet has stopped
   * reporting; otherwise the kubelet's error is shown.
   */
  private Problem diagnoseUnreadyNodes(List<String> names) {
    boolean isOne = names.size() == 1;
    boolean isSilent = names.stream().noneMatch(context.nodes()::isUnreadyButReporting);
    boolean isDeleted = context.kafkaPods().stream()
        .anyMatch(pod -> pod.isTerminating() && names.contains(pod.nodeName()));
    String subject = NameLists.nodesWithVerb(names, "is", "are");
    String nodes = NameLists.joinNames(names);
    String terminating = isDeleted ? ". Until then, deleted pods stay in Terminating" : "";
    String noun = isOne ? "the node is" : "the nodes are";
    Problem problem = isSilent
        ? NodeMessages.nodeDown(subject, nodes, terminating, noun)
        : NodeMessages.nodeNotReady(subject, nodes, terminating, noun);
    return problem.withEvidence(names.stream().map(context.nodes()::readyMessage));
  }

  /** Returns whether a broker is still in sync, which proves that it is running. */
  private boolean isInSync(String pod) {
    return context.committed().nodeId(pod).filter(kafka::isInSync).isPresent();
  }

  /**
   * Infers from pod conditions that a pod's Kubernetes node is down. Used if the user cannot list
   * nodes.
   */
  private boolean isOnUnresponsiveNode(PodState pod) {
    return !context.nodes().isKnown()
        && pod.isConditionTrue("ContainersReady")
        && !pod.isConditionTrue("Ready")
        && context.live().findLatestEvent(pod.object(), "NodeNotReady").isPresent();
  }
}
