package io.github.kafkak3s.faults.history;

import java.util.List;

/**
 * An observation during a fault test. Times are epoch milliseconds of the lab's host. Partition
 * names such as {@code plain-0} omit the prefix of the run.
 */
public sealed interface Event {
  long time();

  /** The run has started on a cluster whose new topics must get this many replicas. */
  record ReplicasDeclared(long time, int count) implements Event {}

  /** A producer is about to send a record, which has no offset yet. */
  record Sent(long time, String partition, LogRecord record) implements Event {}

  /** Kafka has acknowledged a record with acks=all, or has committed the record's transaction. */
  record Acknowledged(long time, long sentAt, String partition, LogRecord record)
      implements Event {}

  /** One poll of the consumer group has returned these records. */
  record Consumed(long time, String partition, List<LogRecord> records) implements Event {}

  /** The consumer group is about to commit an offset. */
  record OffsetSent(long time, String partition, long offset) implements Event {}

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
  record ReplicaRead(
      long time,
      long cutoff,
      String partition,
      int broker,
      List<LogRecord> records,
      List<Marker> markers)
      implements Event {}

  /**
   * All nodes have lost power without syncing. The writes that were acknowledged since a time may
   * be lost, and transactions and the consumer group may need an administrator from then on.
   */
  record LossAllowed(long time, long since) implements Event {}

  /** A fault is about to start. */
  record FaultInjected(long time) implements Event {}

  /** From now on, writes must not pause for longer than the limit. */
  record PauseLimit(long time, long millis) implements Event {
    /** The limit while the manual does not promise that clients can write. */
    public static final long NONE = Long.MAX_VALUE;
  }

  /**
   * From now on, Kafka may or must not reject records. The consumer group must work in either case.
   */
  record RejectionAllowed(long time, boolean allowed) implements Event {}

  /** The status goal has finished. */
  record StatusReported(long time, long startedAt, Health health, boolean writable)
      implements Event {
    /** Returns whether the report is what a user expects after a recovery. */
    public boolean showsRecovery() {
      return writable && health != Health.ERROR;
    }
  }

  /** The step {@code verify} has made its last observation. */
  record Verified(long time) implements Event {}

  /** The schedule explains this many more restarts of each pod on a Kubernetes node. */
  record RestartsAllowed(long time, int node, int count) implements Event {}

  /** The schedule explains evictions on a Kubernetes node, until the next recovery. */
  record EvictionsAllowed(long time, int node) implements Event {}

  /** The kubelet has evicted a pod of any namespace. */
  record Evicted(long time, int node, String pod) implements Event {}

  /** A pod was replaced, or its main container has restarted. */
  record Restarted(long time, int node, String pod) implements Event {}

  /**
   * A Kafka node is in sync again, after its process had exited.
   *
   * @param roles the node's {@code process.roles}
   */
  record Downtime(long time, long startedAt, int nodeId, String roles) implements Event {}

  /** The cluster has recovered, so earlier steps explain no further restart. */
  record Recovered(long time) implements Event {}

  /**
   * A fault has been repaired, or a disturbance without a repair has happened, such as a commit.
   *
   * @param outage whether a Kafka node was out of service all this time
   */
  record Disturbance(long time, long startedAt, String label, boolean outage) implements Event {}
}
