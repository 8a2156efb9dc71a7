package io.github.kafkak3s.program.placement;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** A reason why a partition cannot reach its desired replica assignment. */
enum Obstacle {
  NO_OTHER_BROKER(
      Effect.NONE,
      "Replicas of %s stay on a draining broker, because every other broker already has one. Add a"
          + " broker or lower replicationFactor before you remove the draining broker."),
  NO_ROOM_ON_NEW_BROKER(
      Effect.NONE,
      "A new broker stays below its share, because it has no room for a replica of %s. Enlarge its"
          + " disk."),
  NO_LEADER(Effect.WAIT, "waiting for a leader of %s"),
  NOT_IN_SYNC(Effect.WAIT, "waiting for the replicas of %s to be in sync"),
  MOVE_AWAITS_REPLICA(
      Effect.WAIT,
      "waiting for the remaining replicas of %s to be in sync, so that Kafka completes their moves"),
  TOO_FEW_BROKERS(Effect.WAIT, "waiting for brokers: too few are available for the replicas of %s"),
  NO_ROOM(
      Effect.FAIL,
      "No broker has room for a replica of %s. Enlarge the disks, add a broker, or lower the"
          + " retention."),
  CORDONED(
      Effect.FAIL,
      "Only a cordoned broker could take a replica of %s. Remove its cordoned.log.dirs setting, or"
          + " add a broker."),
  NO_REPLACEMENT(
      Effect.FAIL,
      "Fewer brokers are left than there are replicas of %s. Revert the removal of the broker, or"
          + " lower replicationFactor."),
  ONLY_ON_REMOVED_BROKER(
      Effect.FAIL,
      "Only a removed broker has the records of %s. Keep its PVC, revert the removal, and wait"
          + " until the broker is drained.");

  /** How the mover reacts to an obstacle after it has completed all other moves. */
  enum Effect {
    /** The mover logs the obstacle and finishes. */
    NONE,
    /** The mover retries, because the obstacle usually clears by itself. */
    WAIT,
    /** The mover fails, because the user has to remove the obstacle. */
    FAIL
  }

  private static final int MAX_NAMED = 5;

  private final Effect effect;
  private final String message;

  Obstacle(Effect effect, String message) {
    this.effect = effect;
    this.message = message;
  }

  Effect effect() {
    return effect;
  }

  String message(List<TopicPartition> partitions) {
    return String.format(message, namesOf(partitions));
  }

  /** Returns the names of the first few partitions, and the number of further partitions. */
  static String namesOf(List<TopicPartition> partitions) {
    String names = partitions.stream()
        .limit(MAX_NAMED)
        .map(TopicPartition::toString)
        .collect(Collectors.joining(", "));
    int more = partitions.size() - MAX_NAMED;
    return more > 0 ? names + " and " + more + " more" : names;
  }
}
