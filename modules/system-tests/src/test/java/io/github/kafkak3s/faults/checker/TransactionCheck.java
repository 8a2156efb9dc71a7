package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event.Consumed;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import io.github.kafkak3s.faults.workload.TransactionWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that consumers see only committed transactions, and see them in all partitions. */
record TransactionCheck(History history) {
  List<Violation> violations() {
    List<Violation> violations = new ArrayList<>();
    for (Consumed poll : history.until(history.losslessUntil()).all(Consumed.class)) {
      violations.addAll(findAborted(poll.time(), poll.partition(), poll.records()));
    }
    history.all(PartitionRead.class).stream()
        .filter(read -> WorkloadTopic.TRANSACTIONS.hasPartition(read.partition()))
        .collect(Collectors.groupingBy(PartitionRead::cutoff))
        .values()
        .forEach(reads -> violations.addAll(checkReads(reads)));
    return violations;
  }

  private List<Violation> checkReads(List<PartitionRead> reads) {
    PartitionRead last = reads.get(reads.size() - 1);
    long lastCommitted = history.durable(last.partition(), last.cutoff()).stream()
        .mapToLong(LogRecord::number)
        .max()
        .orElse(0);
    // A transaction that has lost its marker ends with the marker of the next transaction.
    long lastReliable = last.time() > history.losslessUntil() ? lastCommitted : Long.MAX_VALUE;

    List<Violation> violations = new ArrayList<>();
    NavigableMap<Long, Set<String>> partitionsByTransaction = new TreeMap<>();
    for (PartitionRead read : reads) {
      List<LogRecord> records = read.records().stream()
          .filter(record -> record.number() <= lastReliable)
          .toList();
      violations.addAll(findAborted(read.time(), read.partition(), records));
      records.forEach(record -> partitionsByTransaction
          .computeIfAbsent(record.number(), number -> new TreeSet<>())
          .add(read.partition()));
    }
    // Later transactions may have been committed between the reads of two partitions.
    partitionsByTransaction.headMap(lastCommitted, true).forEach((number, partitions) -> {
      if (partitions.size() < reads.size()) {
        violations.add(new Violation(
            Rule.TRANSACTIONS,
            last.time(),
            "Transaction " + number + " is visible only in " + partitions));
      }
    });
    return violations;
  }

  private static List<Violation> findAborted(long time, String partition, List<LogRecord> records) {
    return records.stream()
        .filter(record -> record.key().equals(TransactionWriter.ABORTED_KEY))
        .map(record -> new Violation(
            Rule.TRANSACTIONS,
            time,
            "The aborted transaction " + record.number() + " is visible in " + partition))
        .toList();
  }
}
