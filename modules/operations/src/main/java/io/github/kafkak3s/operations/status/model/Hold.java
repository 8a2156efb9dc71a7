package io.github.kafkak3s.operations.status.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A wait in which the agent keeps Kafka from starting, because the start could destroy data.
 *
 * @param subjects the partitions with a short log, or the pods with a disk of another installation
 * @param duration the time since the hold began in the current container; empty for pods with
 *     defaults version 13 or earlier
 */
public record Hold(Reason reason, List<String> subjects, Optional<Duration> duration) {
  /** The reasons for a hold. The names are part of the agent's report. */
  public enum Reason {
    /** No loss is known, but the broker's logs have not been compared with the other replicas. */
    COMPARING,
    /** A replica that Kafka would elect has lost committed records. */
    SHORT_LOG,
    /** Kafka would elect a replica on a new disk. */
    NEW_DISK,
    /** A controller has a disk of another installation. */
    FOREIGN_DISK,
    /** A time index or a metadata snapshot is damaged. */
    DAMAGE,
    /** The clock is far ahead of the other Kafka nodes. */
    CLOCK
  }

  /** Returns whether the pod has defaults version 13 or earlier, and so has fewer overrides. */
  public boolean isOfOlderAgent() {
    return duration.isEmpty();
  }
}
