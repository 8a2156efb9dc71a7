package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks the moves that Kafka rejects. A rejected move is planned again, because it may have been
 * planned from stale metadata. If Kafka keeps rejecting it, the mover leaves the partition alone,
 * completes all other moves, and reports the error.
 */
final class RejectedMoves {
  private static final int MAX_ATTEMPTS = 3;

  private final Map<TopicPartition, Integer> attempts = new HashMap<>();
  private final Map<TopicPartition, String> abandoned = new LinkedHashMap<>();

  /**
   * Records the result of starting a batch.
   *
   * @param errors the rejected moves, each with Kafka's error message
   */
  void record(ReassignmentPlan batch, Map<TopicPartition, String> errors) {
    for (Partition partition : batch.moves().keySet()) {
      TopicPartition id = partition.id();
      if (!errors.containsKey(id)) {
        attempts.remove(id);
      } else if (attempts.merge(id, 1, Integer::sum) >= MAX_ATTEMPTS) {
        abandoned.put(id, errors.get(id));
      }
    }
  }

  Set<TopicPartition> abandonedPartitions() {
    return abandoned.keySet();
  }

  /** Returns a message for the user if any partition was abandoned. */
  Optional<String> message() {
    return describe(abandoned);
  }

  /** Returns a message with the rejected partitions and the first error, if there are any. */
  static Optional<String> describe(Map<TopicPartition, String> errors) {
    return errors.values().stream()
        .findFirst()
        .map(error -> "Kafka rejected the move of "
            + Obstacle.namesOf(new ArrayList<>(errors.keySet())) + ": " + error);
  }
}
