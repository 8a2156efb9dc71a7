package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.Event.ReplicaRead;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.Event.StatusReported;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import io.github.kafkak3s.faults.workload.TransactionWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the violations of every {@link Rule} in a history. */
public final class Checker {
  /** The time that Kafka and Kubernetes get to notice a failure, before status must report it. */
  private static final long DETECTION_MILLIS = 45_000;

  /** The time that a client gets to notice a recovery, after status has reported it. */
  private static final long RECONNECTION_MILLIS = 20_000;

  private final History history;
  private final List<History.Pause> pauses;
  private final List<Violation> violations = new ArrayList<>();

  private Checker(History history) {
    this.history = history;
    this.pauses = history.pauses();
  }

  /** Returns the violations, earliest first. */
  public static List<Violation> check(History history) {
    Checker checker = new Checker(history);
    checker.checkRecords();
    checker.checkReplicas();
    checker.checkTransactions();
    checker.checkOffsets();
    boolean hasDamage = !checker.violations.isEmpty();
    checker.checkStatus(hasDamage ? checker.sortedViolations().get(0).time() : Long.MAX_VALUE);
    checker.checkWrites();
    checker.checkRestarts();
    return checker.sortedViolations();
  }

  private List<Violation> sortedViolations() {
    return violations.stream().sorted(Comparator.comparingLong(Violation::time)).toList();
  }

  private void checkRecords() {
    for (PartitionRead read : history.all(PartitionRead.class)) {
      compare(read.partition(), read.cutoff(), read.records())
          .ifPresent(difference ->
              report(Rule.RECORDS, read.time(), "In " + read.partition() + ", " + difference));
    }
  }

  private void checkReplicas() {
    for (ReplicaRead read : history.all(ReplicaRead.class)) {
      compare(read.partition(), read.cutoff(), read.records())
          .ifPresent(difference -> report(
              Rule.REPLICAS,
              read.time(),
              "In %s on broker %s, %s".formatted(read.partition(), read.broker(), difference)));
    }
  }

  private Optional<String> compare(String partition, long cutoff, List<LogRecord> found) {
    return new LogComparison(partition, history.acknowledged(partition, cutoff), found)
        .difference();
  }

  private void checkTransactions() {
    history.all(PartitionRead.class).stream()
        .filter(read -> WorkloadTopic.TRANSACTIONS.partitions().contains(read.partition()))
        .collect(Collectors.groupingBy(PartitionRead::cutoff))
        .values()
        .forEach(this::checkTransactionsIn);
  }

  private void checkTransactionsIn(List<PartitionRead> reads) {
    PartitionRead last = reads.get(reads.size() - 1);
    NavigableMap<Long, Set<String>> partitionsByTransaction = new TreeMap<>();
    for (PartitionRead read : reads) {
      for (LogRecord record : read.records()) {
        partitionsByTransaction
            .computeIfAbsent(record.number(), number -> new TreeSet<>())
            .add(read.partition());
        if (record.key().equals(TransactionWriter.ABORTED_KEY)) {
          report(
              Rule.TRANSACTIONS,
              read.time(),
              "The aborted transaction " + record.number() + " is visible in " + read.partition());
        }
      }
    }
    // Later transactions may have been committed between the reads of two partitions.
    long lastCommitted = history.acknowledged(last.partition(), last.cutoff()).stream()
        .mapToLong(LogRecord::number)
        .max()
        .orElse(0);
    partitionsByTransaction.headMap(lastCommitted, true).forEach((number, partitions) -> {
      if (partitions.size() < reads.size()) {
        report(
            Rule.TRANSACTIONS,
            last.time(),
            "Transaction " + number + " is visible only in " + partitions);
      }
    });
  }

  private void checkOffsets() {
    Map<String, Long> highest = new HashMap<>();
    for (Event event : history.events()) {
      if (event instanceof OffsetCommitted commit) {
        highest.merge(commit.partition(), commit.offset(), Math::max);
      } else if (event instanceof OffsetFetched fetch) {
        Long before = highest.put(fetch.partition(), fetch.offset());
        if (before != null && fetch.offset() < before) {
          report(
              Rule.OFFSETS,
              fetch.time(),
              "The committed offset of %s went back from %s to %s"
                  .formatted(fetch.partition(), before, fetch.offset()));
        }
      }
    }
  }

  private void checkWrites() {
    List<PauseLimit> limits = history.all(PauseLimit.class);
    for (int index = 0; index < limits.size(); index++) {
      PauseLimit limit = limits.get(index);
      long until = index + 1 < limits.size() ? limits.get(index + 1).time() : history.end();
      for (History.Pause pause : pauses) {
        long from = Math.max(pause.start(), limit.time());
        if (Math.min(pause.end(), until) - from > limit.millis()) {
          report(
              Rule.WRITES,
              from + limit.millis(),
              "Writes to %s paused for %s s, but the limit is %s s"
                  .formatted(pause.target(), pause.millis() / 1000, limit.millis() / 1000));
        }
      }
    }
  }

  private void checkStatus(long damageFoundAt) {
    for (StatusReported status : history.all(StatusReported.class)) {
      if (status.healthy() || status.writable()) {
        checkClaimOfWrites(status);
      }
      if (status.healthy()) {
        checkClaimOfHealth(status, damageFoundAt);
      }
    }
  }

  private void checkClaimOfWrites(StatusReported status) {
    for (History.Pause pause : pauses) {
      if (pause.start() < status.startedAt() - DETECTION_MILLIS
          && pause.end() > status.time() + RECONNECTION_MILLIS) {
        report(
            Rule.STATUS,
            status.time(),
            "status reported that clients can write, but writes to %s paused for %s s"
                .formatted(pause.target(), pause.millis() / 1000));
      }
    }
  }

  private void checkClaimOfHealth(StatusReported status, long damageFoundAt) {
    if (damageFoundAt <= status.startedAt()) {
      report(
          Rule.STATUS,
          status.time(),
          "status reported a healthy cluster, but data is lost or damaged");
    }
    for (Disturbance fault : history.all(Disturbance.class)) {
      if (fault.outage()
          && fault.startedAt() < status.startedAt() - DETECTION_MILLIS
          && fault.time() >= status.time()) {
        report(
            Rule.STATUS,
            status.time(),
            "status reported a healthy cluster during " + fault.label());
      }
    }
  }

  private void checkRestarts() {
    Map<Integer, Integer> allowedByNode = new HashMap<>();
    Map<String, Integer> restartsByPod = new HashMap<>();
    for (Event event : history.events()) {
      if (event instanceof Recovered) {
        allowedByNode.clear();
        restartsByPod.clear();
      } else if (event instanceof RestartsAllowed allowance) {
        allowedByNode.merge(allowance.node(), allowance.count(), Integer::sum);
      } else if (event instanceof Restarted restart) {
        int count = restartsByPod.merge(restart.pod(), 1, Integer::sum);
        if (count > allowedByNode.getOrDefault(restart.node(), 0)) {
          report(
              Rule.RESTARTS,
              restart.time(),
              "The schedule does not explain restart %s of %s on node-%s"
                  .formatted(count, restart.pod(), restart.node()));
        }
      }
    }
  }

  private void report(Rule rule, long time, String message) {
    violations.add(new Violation(rule, time, message));
  }
}
