package io.github.kafkak3s.node.election;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/** The state of another broker, and the ends of its logs as far as its agent knows them. */
public final class PeerLogs {
  /** The phases of a broker's start. The names are part of the agent's page. */
  public enum Phase {
    /** The agent does not respond. */
    ABSENT,
    /** The broker has not begun or not finished loading its logs. */
    LOADING,
    /** The broker is running, or waits briefly for the logs of other brokers. */
    LOADED,
    /** The broker waits for another broker to lead. */
    HANDING_OVER;

    public boolean hasLoadedLogs() {
      return this == LOADED || this == HANDING_OVER;
    }
  }

  public static final PeerLogs ABSENT = new PeerLogs(Phase.ABSENT, false, Map.of());

  private final Phase phase;
  private final boolean isRunning;
  private final Map<String, ReplicaLog> logs;

  /**
   * Describes a broker.
   *
   * @param isRunning whether the broker serves clients, even if its agent does not respond
   * @param logs the logs by their {@link #keyOf key}. Until they are loaded, each ends at its
   *     checkpointed high watermark.
   */
  public PeerLogs(Phase phase, boolean isRunning, Map<String, ReplicaLog> logs) {
    this.phase = phase;
    this.isRunning = isRunning;
    this.logs = logs;
  }

  /** Returns a name that differs from that of an earlier topic, and does not reveal the topic. */
  public static String keyOf(TopicIdPartition partition) {
    return partition.topicId() + "/" + partition.partition();
  }

  public Phase phase() {
    return phase;
  }

  boolean isRunning() {
    return isRunning;
  }

  /** Returns the whole log, or empty if the broker has not loaded it. */
  Optional<ReplicaLog> loadedLog(TopicIdPartition partition) {
    return phase.hasLoadedLogs() ? knownPartOf(partition) : Optional.empty();
  }

  /** Returns the whole log if it is loaded, and otherwise its committed part. */
  public Optional<ReplicaLog> knownPartOf(TopicIdPartition partition) {
    return Optional.ofNullable(logs.get(keyOf(partition)));
  }
}
