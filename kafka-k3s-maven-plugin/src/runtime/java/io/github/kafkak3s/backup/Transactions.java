package io.github.kafkak3s.backup;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Records which transactions in one partition were committed, using two passes over the batches.
 * Transactions are numbered in the order of their first batch, so one bit per transaction is enough
 * for the second pass to look up the outcome.
 */
final class Transactions {
  private final BitSet committed = new BitSet();
  private final Map<Long, Integer> openByProducer = new HashMap<>();
  private int count;

  /**
   * Tracks the next batch of the partition.
   *
   * @return whether a {@code read_committed} consumer sees the batch; valid in the second pass
   */
  boolean track(BatchReader batch) {
    if (batch.isControl()) {
      Integer ended = batch.isEmpty() ? null : openByProducer.remove(batch.producerId());
      if (ended != null && batch.isCommitMarker()) {
        committed.set(ended);
      }
      return false;
    }
    if (batch.isEmpty()) {
      return false;
    }
    return !batch.isTransactional()
        || committed.get(openByProducer.computeIfAbsent(batch.producerId(), id -> count++));
  }

  /** Starts the second pass. Transactions that are still open count as aborted. */
  void rewind() {
    openByProducer.clear();
    count = 0;
  }
}
