package io.github.kafkak3s.backup.segments;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Determines which transactions in one partition were committed. The first pass over the batches
 * records the result of each transaction, and the second pass looks it up. Transactions are
 * numbered in the order of their first batch, so one bit per transaction is enough.
 */
final class TransactionTracker {
  private final BitSet committed = new BitSet();
  private final Map<Long, Integer> openByProducer = new HashMap<>();
  private int count;

  /**
   * Processes the next batch of the partition.
   *
   * @return whether a {@code read_committed} consumer would see the batch; only meaningful in the
   *     second pass
   */
  boolean trackAndCheckCommitted(BatchReader batch) {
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

  /** Treats the open transactions as aborted, because their markers may be in unreadable data. */
  void abortOpenTransactions() {
    openByProducer.clear();
  }

  /** Starts the second pass. Transactions that are still open count as aborted. */
  void startSecondPass() {
    openByProducer.clear();
    count = 0;
  }
}
