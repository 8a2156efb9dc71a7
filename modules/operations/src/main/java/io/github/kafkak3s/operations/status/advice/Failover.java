package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides whether the cluster keeps its leaders without the Kafka pods of one Kubernetes node. */
record Failover(StatusContext context, String node) {

  /** Returns the reason why it does not, as a clause. */
  Optional<String> findObstacle() {
    List<PodState> leaving = context.kafkaPods(pod -> pod.nodeName().equals(node));
    List<PodState> staying = context.kafkaPods(pod -> !pod.nodeName().equals(node)
        && pod.isServing()
        && context.kubeletError(pod).isEmpty());
    if (leaving.stream().anyMatch(new DiskDeletion(context)::losesDiskWithPod)) {
      return Optional.of("a disk would be deleted with its pod");
    }
    List<String> controllers = context.controllers().all();
    if (2 * PodState.names(staying).stream().filter(controllers::contains).count()
        <= controllers.size()) {
      return Optional.of("the controllers on the other nodes are not a majority");
    }
    if (!context.kafka().topics().isKnown()) {
      return Optional.of(
          "it is unknown whether other brokers can lead the partitions. Run the status goal again");
    }
    return findPartitionObstacle(idsOf(leaving), idsOf(staying));
  }

  private Optional<String> findPartitionObstacle(List<Integer> leaving, List<Integer> staying) {
    List<Partition> led = context.kafka().partitions(each -> leaving.contains(each.leader()));
    List<String> offline = led.stream()
        .filter(each -> Collections.disjoint(each.inSync(), staying)
            && Collections.disjoint(each.eligible(), staying))
        .map(Partition::name)
        .toList();
    if (offline.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("no other replica of " + NameLists.joinNames(offline)
        + " is in sync or an eligible leader replica (ELR)");
  }

  private List<Integer> idsOf(List<PodState> pods) {
    return pods.stream()
        .flatMap(pod -> context.committed().nodeId(pod.name()).stream())
        .toList();
  }
}
