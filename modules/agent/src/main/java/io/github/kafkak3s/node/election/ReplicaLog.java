package io.github.kafkak3s.node.election;

import java.io.IOException;

/** The log of one replica of an offline partition. It does not change without a leader. */
public final class ReplicaLog {
  /** The last epoch of a log without records. */
  public static final int NO_EPOCH = -1;

  /** Reads the leader epoch of a record. */
  interface Epochs {
    /** Returns the epoch of the batch at an offset, or {@link #NO_EPOCH} if there is no batch. */
    int at(long offset) throws IOException;
  }

  private final int broker;
  private final long startOffset;
  private final long highWatermark;
  private final long endOffset;
  private final int lastEpoch;
  private final Epochs epochs;

  /**
   * Describes a log.
   *
   * @param highWatermark the replica's own high watermark, which may be too low after a crash, but
   *     is at least the start offset, because Kafka deletes only committed records
   */
  ReplicaLog(
      int broker,
      long startOffset,
      long highWatermark,
      long endOffset,
      int lastEpoch,
      Epochs epochs) {
    this.broker = broker;
    this.startOffset = startOffset;
    this.highWatermark = highWatermark;
    this.endOffset = endOffset;
    this.lastEpoch = lastEpoch;
    this.epochs = epochs;
  }

  /** Describes the log of a broker that is not running, whose earlier records cannot be read. */
  public static ReplicaLog summary(int broker, long highWatermark, long endOffset, int lastEpoch) {
    long start = lastEpoch == NO_EPOCH ? endOffset : 0;
    return new ReplicaLog(broker, start, highWatermark, endOffset, lastEpoch, offset -> NO_EPOCH);
  }

  static ReplicaLog empty(int broker) {
    return summary(broker, 0, 0, NO_EPOCH);
  }

  public long highWatermark() {
    return highWatermark;
  }

  public int broker() {
    return broker;
  }

  long startOffset() {
    return startOffset;
  }

  public long endOffset() {
    return endOffset;
  }

  public int lastEpoch() {
    return lastEpoch;
  }

  /** Returns whether two logs are equal from the later of their start offsets. */
  boolean endsLike(ReplicaLog other) {
    return endOffset == other.endOffset && lastEpoch == other.lastEpoch;
  }

  /** Returns whether another log ends with a record of a later leader than this log. */
  boolean predates(ReplicaLog other) {
    return lastEpoch != NO_EPOCH && lastEpoch < other.lastEpoch;
  }

  /**
   * Returns whether this log ends in a later leader epoch than another log, or else is longer.
   * Records that the other log has already deleted do not count.
   */
  boolean isAheadOf(ReplicaLog other) {
    if (lastEpoch > other.lastEpoch) {
      return endOffset > other.startOffset;
    }
    return endOffset > other.endOffset && !predates(other);
  }

  /**
   * Returns whether this log certainly has, or has deleted, every committed record of another log.
   *
   * <p>A higher epoch does not prove that. A leader can append a record that is never replicated,
   * and a later leader can then commit a record of an older epoch at the same offset.
   *
   * @param areOffsetsCurrent whether no leader can have reused the offsets of this log
   */
  boolean supersedes(ReplicaLog other, boolean areOffsetsCurrent) throws IOException {
    if (other.endOffset > endOffset) {
      return false;
    }
    if (other.lastEpoch == NO_EPOCH || other.lastEpoch == lastEpoch) {
      return true;
    }
    if (other.endOffset <= highWatermark && areOffsetsCurrent) {
      return true;
    }
    // Two logs that have the same epoch at an offset are equal up to that offset.
    return other.lastEpoch == epochs.at(other.endOffset - 1);
  }

  @Override
  public String toString() {
    return "broker " + broker + " ends at offset " + endOffset
        + (lastEpoch == NO_EPOCH ? " and is empty" : " in epoch " + lastEpoch);
  }
}
