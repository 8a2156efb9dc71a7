package io.github.kafkak3s.operations.status.report;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A table of each broker's replica count and disk usage, shown while partitions are moving or a
 * broker is being drained.
 */
record BrokerTable(CommittedManifests committed, KafkaState kafka, PendingMoves moves) {
  /** Returns the header and one row per broker, or an empty list if no partitions are moving. */
  List<List<String>> rows() {
    if (!kafka.topics().isKnown()
        || !moves.isPending()
            && !moves.isBlocked()
            && moves.declaredState().drainingBrokers().isEmpty()) {
      return List.of();
    }
    Set<Integer> ids = new TreeSet<>(committed.brokerIds());
    kafka.topics().partitions().forEach(partition -> ids.addAll(partition.replicas()));
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("broker", "replicas", "size", "disk used", "state"));
    for (int id : ids) {
      rows.add(List.of(
          committed.podNameOf(id),
          Long.toString(kafka.topics().replicasOn(id)),
          kafka.logDirs().disks().containsKey(id)
              ? Sizes.format(kafka.logDirs().usedBytes(id))
              : "–",
          kafka.logDirs().fullestDisk(id).map(disk -> disk.space().describe()).orElse("–"),
          describeBrokerState(id)));
    }
    return rows;
  }

  private String describeBrokerState(int id) {
    if (committed.isNodeRemoved(id)) {
      return "removed";
    }
    if (!moves.declaredState().drainingBrokers().contains(id)) {
      return moves.receivingBrokers().contains(id) ? "receiving" : "";
    }
    if (kafka.topics().replicasOn(id) > 0) {
      return "draining";
    }
    return committed.node(id).filter(KafkaNode::isController).isPresent()
        ? "empty, but still a controller"
        : "empty, safe to remove";
  }
}
