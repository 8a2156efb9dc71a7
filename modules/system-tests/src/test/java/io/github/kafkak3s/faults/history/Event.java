package io.github.kafkak3s.faults.history;

import java.util.List;

/**
 * An observation during a fault test. Times are epoch milliseconds of the lab's host. Partition
 * names such as {@code plain-0} omit the prefix of the run.
 */
public sealed interface Event {
  long time();

  /** Kafka has acknowledged a record with acks=all, or has committed the record's transaction. */
  record Acknowledged(long time, long sentAt, String partition, LogRecord record)
      implements Event {}

  /** Kafka has acknowledged an offset commit of the consumer group. */
  record OffsetCommitted(long time, long sentAt, String partition, long offset) implements Event {}

  /** Kafka has returned the group's committed offset, which is -1 if there is none. */
  record OffsetFetched(long time, String partition, long offset) implements Event {}

  /**
   * A new consumer with read_committed has read a whole partition.
   *
   * @param cutoff the time up to which all acknowledged records must be visible
   * @param replicas the ids of the partition's brokers, which were all in sync
   */
  record PartitionRead(
      long time, long cutoff, String partition, List<Integer> replicas, List<LogRecord> records)
      implements Event {}

  /** The segment files of an in-sync replica have been read, including aborted records. */
  record ReplicaRead(long time, long cutoff, String partition, int broker, List<LogRecord> records)
      implements Event {}

  /** From now on, writes must not pause for longer than the limit. */
  record PauseLimit(long time, long millis) implements Event {
    /** The limit while the manual does not promise that clients can write. */
    public static final long NONE = Long.MAX_VALUE;
  }

  /** The status goal has finished. */
  record StatusReported(long time, long startedAt, boolean healthy, boolean writable)
      implements Event {}

  /** The schedule explains this many more restarts of each pod on a Kubernetes node. */
  record RestartsAllowed(long time, int node, int count) implements Event {}

  /** A pod was replaced, or its main container has restarted. */
  record Restarted(long time, int node, String pod) implements Event {}

  /** The cluster has recovered, so earlier steps explain no further restart. */
  record Recovered(long time) implements Event {}

  /**
   * A fault has been repaired, or a disturbance without a repair has happened, such as a commit.
   *
   * @param outage whether a Kafka node was out of service all this time
   */
  record Disturbance(long time, long startedAt, String label, boolean outage) implements Event {}
}
