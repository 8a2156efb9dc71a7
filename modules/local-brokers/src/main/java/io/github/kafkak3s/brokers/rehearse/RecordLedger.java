package io.github.kafkak3s.brokers.rehearse;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which records were sent, acknowledged and read in each partition. This class is
 * thread-safe. All times are in ms since the start of the rehearsal.
 */
final class RecordLedger {
  /** The width of a latency bucket, in ms. */
  static final int BUCKET_MILLIS = 250;

  private final Map<String, PartitionState> ledger = new TreeMap<>();
  private final TreeMap<Long, Timeline.LatencyBucket> buckets = new TreeMap<>();
  private String lastFailure = "";
  private AcknowledgementGap longest = AcknowledgementGap.NONE;
  private AcknowledgementGap total = AcknowledgementGap.NONE;

  /** An interval in which a partition had pending records but did not acknowledge any of them. */
  record AcknowledgementGap(String partition, long from, long to) {
    static final AcknowledgementGap NONE = new AcknowledgementGap("", 0, 0);

    long length() {
      return to - from;
    }

    AcknowledgementGap longerOf(AcknowledgementGap other) {
      return other.length() > length() ? other : this;
    }
  }

  private static final class PartitionState {
    private final BitSet acknowledged = new BitSet();
    private final BitSet read = new BitSet();
    private final BitSet verified = new BitSet();
    private final TreeMap<Long, Long> waiting = new TreeMap<>();
    private long sent;
    private long failed;
    private long lastAnswer;
    private long written = Long.MIN_VALUE;
    private long found = Long.MIN_VALUE;
    private boolean isVerified;

    AcknowledgementGap currentGap(String partition, long now) {
      return waiting.isEmpty()
          ? AcknowledgementGap.NONE
          : new AcknowledgementGap(
              partition, Math.max(waiting.firstEntry().getValue(), lastAnswer), now);
    }
  }

  private PartitionState stateOf(String partition) {
    return ledger.computeIfAbsent(partition, each -> new PartitionState());
  }

  synchronized void recordSend(String partition, long number, long at) {
    PartitionState account = stateOf(partition);
    account.sent++;
    account.waiting.put(number, at);
  }

  synchronized void recordAcknowledgement(String partition, int number, long sentAt, long at) {
    PartitionState account = stateOf(partition);
    longest = longest.longerOf(account.currentGap(partition, at));
    account.waiting.remove((long) number);
    account.lastAnswer = at;
    account.acknowledged.set(number);
    account.written = Math.max(account.written, sentAt);
    addToLatencyBucket(at, 1, at - sentAt, 0);
  }

  synchronized void recordFailure(String partition, int number, long at, String error) {
    lastFailure = error;
    PartitionState account = stateOf(partition);
    longest = longest.longerOf(account.currentGap(partition, at));
    account.waiting.remove((long) number);
    account.failed++;
    addToLatencyBucket(at, 0, 0, 1);
  }

  private void addToLatencyBucket(long at, int count, long latency, int failed) {
    long start = at / BUCKET_MILLIS * BUCKET_MILLIS;
    buckets.merge(
        start,
        new Timeline.LatencyBucket(start, count, latency, failed),
        (one, other) -> new Timeline.LatencyBucket(
            start,
            one.count() + other.count(),
            Math.max(one.maxLatency(), other.maxLatency()),
            one.failed() + other.failed()));
  }

  /** Marks a record as received by the consumer that follows the end of the partition. */
  synchronized void recordConsumption(String partition, int number) {
    stateOf(partition).read.set(number);
  }

  /** Records a successful read of a partition's oldest record, requested at the given time. */
  synchronized void recordProbeRead(String partition, long requestTime) {
    PartitionState account = stateOf(partition);
    account.found = Math.max(account.found, requestTime);
  }

  /**
   * Stores the record numbers found in a full read of a partition, as ranges like
   * {@code 0-17,19-20}.
   */
  synchronized void recordFullRead(String partition, String ranges) {
    PartitionState account = stateOf(partition);
    account.isVerified = true;
    account.verified.clear();
    for (String range : ranges.isEmpty() ? new String[0] : ranges.split(",")) {
      int dash = range.indexOf('-');
      account.verified.set(
          Integer.parseInt(range.substring(0, dash)),
          Integer.parseInt(range.substring(dash + 1)) + 1);
    }
  }

  /** Returns the partitions that have not acknowledged any record sent since the given time. */
  synchronized List<String> partitionsNotWrittenSince(long since) {
    return ledger.keySet().stream()
        .filter(partition -> ledger.get(partition).written < since)
        .toList();
  }

  /** Returns the partitions with no successful read since the given time. */
  synchronized List<String> partitionsNotReadSince(long since) {
    return ledger.keySet().stream()
        .filter(partition -> ledger.get(partition).found < since)
        .toList();
  }

  /** Returns the producer's most recent send error, or an empty string if no send has failed. */
  synchronized String lastSendError() {
    return lastFailure;
  }

  synchronized int partitionCount() {
    return ledger.size();
  }

  /**
   * Returns the longest {@link AcknowledgementGap} since the previous call. A gap that is still
   * ongoing is measured from its start.
   */
  synchronized AcknowledgementGap takeLongestGap(long now) {
    AcknowledgementGap gap = longestGap(now);
    total = total.longerOf(gap);
    longest = AcknowledgementGap.NONE;
    return gap;
  }

  private AcknowledgementGap longestGap(long now) {
    AcknowledgementGap gap = longest;
    for (Map.Entry<String, PartitionState> each : ledger.entrySet()) {
      gap = gap.longerOf(each.getValue().currentGap(each.getKey(), now));
    }
    return gap;
  }

  /** Returns the number of acknowledged records missing from the full read, by partition. */
  synchronized Map<String, Integer> lostRecordsByPartition() {
    Map<String, Integer> lost = new TreeMap<>();
    ledger.forEach((partition, account) -> {
      BitSet missing = (BitSet) account.acknowledged.clone();
      missing.andNot(account.verified);
      if (account.isVerified && !missing.isEmpty()) {
        lost.put(partition, missing.cardinality());
      }
    });
    return lost;
  }

  synchronized Rehearsal.Traffic trafficStatistics(long now) {
    AcknowledgementGap gap = total.longerOf(longestGap(now));
    long sent = 0;
    long acknowledged = 0;
    long failed = 0;
    long read = 0;
    for (PartitionState each : ledger.values()) {
      BitSet all = (BitSet) each.read.clone();
      all.or(each.verified);
      sent += each.sent;
      acknowledged += each.acknowledged.cardinality();
      failed += each.failed;
      read += all.cardinality();
    }
    long lost =
        lostRecordsByPartition().values().stream().mapToLong(Integer::longValue).sum();
    return new Rehearsal.Traffic(sent, acknowledged, failed, read, lost, gap.length(), gap.from());
  }

  /** Returns the latency buckets, oldest first. */
  synchronized List<Timeline.LatencyBucket> latencies() {
    return List.copyOf(buckets.values());
  }
}
