package io.github.kafkak3s.brokers.rehearse;

import java.util.List;

/**
 * The state changes and events recorded during a rehearsal. All times are in milliseconds since its
 * start.
 *
 * @param spans the states of each pod, contiguous and sorted by pod and time
 * @param leaders the quorum leader, with an entry for each change
 * @param partitions the leader and in-sync replicas of the test partitions, with an entry for each
 *     change
 * @param latencies acknowledgements, grouped into fixed-width buckets by arrival time
 * @param marks the rehearsal's actions, in order
 */
public record Timeline(
    List<Span> spans,
    List<LeaderChange> leaders,
    List<PartitionChange> partitions,
    List<LatencyBucket> latencies,
    List<ActionMarker> marks) {
  /**
   * An interval in which a pod was {@code ready}, {@code starting}, {@code stopping} or
   * {@code down}.
   */
  public record Span(String pod, long from, long to, String state) {}

  /** A change of quorum leader. The pod name is empty if the quorum has no leader. */
  public record LeaderChange(long at, String pod) {}

  /** A change of a partition's leader or in-sync replicas, given as pod names. */
  public record PartitionChange(long at, String partition, String leader, List<String> inSync) {}

  /**
   * Acknowledgement statistics for one time bucket.
   *
   * @param at the start time of the bucket
   * @param count the number of acknowledgements
   * @param maxLatency the highest latency from send to acknowledgement, in ms
   * @param failed the number of records that the producer failed to send
   */
  public record LatencyBucket(long at, int count, long maxLatency, int failed) {}

  /** An action performed by the rehearsal, such as killing a pod. */
  public record ActionMarker(long at, String text) {}
}
