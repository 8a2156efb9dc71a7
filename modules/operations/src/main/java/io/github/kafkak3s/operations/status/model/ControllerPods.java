package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.nodes.DynamicQuorum;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;

/**
 * The state of the controller pods in the committed manifests.
 *
 * @param all the names of all controller pods
 * @param ready the names of the ready controller pods
 * @param running the number of running controllers; a controller votes long before its pod is ready
 * @param isDynamic whether the quorum adds new voters automatically
 */
public record ControllerPods(
    List<String> all, List<String> ready, long running, boolean isDynamic) {
  public static ControllerPods of(CommittedManifests committed, List<PodState> pods) {
    List<String> all = committed.controllers().stream().map(KafkaNode::podName).toList();
    List<PodState> own = pods.stream().filter(pod -> all.contains(pod.name())).toList();
    return new ControllerPods(
        all,
        own.stream().filter(PodState::isServing).map(PodState::name).toList(),
        own.stream()
            .filter(pod -> pod.isServing() || pod.runningSince().isPresent())
            .count(),
        DynamicQuorum.voters(committed.nodes()).isPresent());
  }

  public boolean hasMajority() {
    return all.isEmpty() || ready.size() > all.size() / 2;
  }

  /**
   * Returns whether the quorum may be able to elect a leader. For a dynamic quorum, one ready
   * controller is enough, because during a scale-up only some controllers are voters.
   */
  public boolean mayHaveLeader() {
    return hasMajority() || running > all.size() / 2 || isDynamic && !ready.isEmpty();
  }
}
