package io.github.kafkak3s.node.election;

import java.io.IOException;
import java.util.Comparator;

/** The log of one replica of an offline partition. It does not change without a leader. */
final class ReplicaLog {
  /** The last epoch of a log without records. */
  static final int NO_EPOCH = -1;

  /** Orders logs from the most recent to the least recent. The broker id only breaks ties. */
  static final Comparator<ReplicaLog> BEST_FIRST = Comparator.comparingInt(ReplicaLog::lastEpoch)
      .thenComparingLong(ReplicaLog::endOffset)
      .reversed()
      .thenComparingInt(ReplicaLog::broker);

  /** Reads the leader epoch of a record. */
  interface Epochs {
    /** Returns the epoch of the batch at an offset, or {@link #NO_EPOCH} if there is no batch. */
    int at(long offset) throws IOException, InterruptedException;
  }

  private final int broker;
  private final long endOffset;
  private final long highWatermark;
  private final int lastEpoch;
  private final Epochs epochs;

  /**
   * Describes a log.
   *
   * @param highWatermark the replica's own high watermark, which may be too low after a crash
   */
  ReplicaLog(int broker, long endOffset, long highWatermark, int lastEpoch, Epochs epochs) {
    this.broker = broker;
    this.endOffset = endOffset;
    this.highWatermark = highWatermark;
    this.lastEpoch = lastEpoch;
    this.epochs = epochs;
  }

  int broker() {
    return broker;
  }

  long endOffset() {
    return endOffset;
  }

  int lastEpoch() {
    return lastEpoch;
  }

  /**
   * Returns whether this log certainly has every committed record of another log.
   *
   * <p>A higher epoch does not prove that. A leader can append a record that is never replicated,
   * and a later leader can then commit a record of an older epoch at the same offset.
   */
  boolean hasCommittedRecordsOf(ReplicaLog other) throws IOException, InterruptedException {
    if (other.endOffset > endOffset) {
      return false;
    }
    if (other.endOffset <= highWatermark || other.lastEpoch == NO_EPOCH) {
      return true;
    }
    // Two logs that have the same epoch at an offset are equal up to that offset.
    return other.lastEpoch == lastEpoch || other.lastEpoch == epochs.at(other.endOffset - 1);
  }

  @Override
  public String toString() {
    return "broker " + broker + " ends at offset " + endOffset + " in epoch " + lastEpoch;
  }
}
