package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.Event.ReplicaRead;
import io.github.kafkak3s.faults.history.Event.ReplicasDeclared;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks the complete reads of partitions and of their replicas. */
record RecordCheck(History history) {
  List<Violation> violations() {
    List<Violation> violations = new ArrayList<>();
    for (PartitionRead read : history.all(PartitionRead.class)) {
      String place = "In " + read.partition();
      Set<LogRecord> sent = history.sent(read.partition());
      List<LogRecord> durable = history.durable(read.partition(), read.cutoff());
      new LogComparison(read.partition(), sent, durable, read.records())
          .difference()
          .ifPresent(difference ->
              violations.add(new Violation(Rule.RECORDS, read.time(), place + ", " + difference)));
      checkReplicaCount(read).ifPresent(violations::add);

      List<ReplicaRead> complete = new ArrayList<>();
      for (ReplicaRead replica : replicasOf(read)) {
        new LogComparison(read.partition(), sent, durable, replica.records())
            .difference()
            .ifPresentOrElse(
                difference -> violations.add(new Violation(
                    Rule.REPLICAS,
                    replica.time(),
                    "%s on broker %s, %s".formatted(place, replica.broker(), difference))),
                () -> complete.add(replica));
      }
      for (int index = 1; index < complete.size(); index++) {
        compareReplicas(read, lastOffset(durable), complete.get(index - 1), complete.get(index))
            .ifPresent(violations::add);
      }
    }
    return violations;
  }

  private List<ReplicaRead> replicasOf(PartitionRead read) {
    return history.all(ReplicaRead.class).stream()
        .filter(each -> each.partition().equals(read.partition()) && each.cutoff() == read.cutoff())
        .toList();
  }

  /** A partition that is being moved has more replicas than declared. */
  private Optional<Violation> checkReplicaCount(PartitionRead read) {
    return WorkloadTopic.of(read.partition())
        .flatMap(WorkloadTopic::replicas)
        .or(() -> history.all(ReplicasDeclared.class).stream()
            .map(ReplicasDeclared::count)
            .findFirst())
        .filter(declared -> read.replicas().size() < declared)
        .map(declared -> new Violation(
            Rule.REPLICAS,
            read.time(),
            "%s has only %s of %s replicas"
                .formatted(read.partition(), read.replicas().size(), declared)));
  }

  /**
   * Compares two replicas up to the last record that the consumer has read. A new leader may still
   * replace any later record.
   */
  private static Optional<Violation> compareReplicas(
      PartitionRead read, long lastDurableOffset, ReplicaRead first, ReplicaRead second) {
    Map<Long, Record> firstEntries = entriesByOffset(first);
    Map<Long, Record> secondEntries = entriesByOffset(second);
    NavigableSet<Long> offsets = new TreeSet<>(firstEntries.keySet());
    offsets.addAll(secondEntries.keySet());
    for (long offset : offsets.headSet(lastOffset(read.records()), true)) {
      Record firstEntry = firstEntries.get(offset);
      Record secondEntry = secondEntries.get(offset);
      // Each replica is compacted at its own time, and may have fallen behind since the cutoff.
      boolean mayBeAbsent =
          WorkloadTopic.COMPACTED.hasPartition(read.partition()) || offset > lastDurableOffset;
      boolean isAbsent = firstEntry == null || secondEntry == null;
      if (isAbsent ? !mayBeAbsent : !firstEntry.equals(secondEntry)) {
        return Optional.of(new Violation(
            Rule.REPLICAS,
            second.time(),
            "In %s at offset %s, broker %s has %s, but broker %s has %s"
                .formatted(
                    read.partition(),
                    offset,
                    first.broker(),
                    Objects.toString(firstEntry, "nothing"),
                    second.broker(),
                    Objects.toString(secondEntry, "nothing"))));
      }
    }
    return Optional.empty();
  }

  private static Map<Long, Record> entriesByOffset(ReplicaRead replica) {
    Map<Long, Record> entries = new HashMap<>();
    replica.records().forEach(record -> entries.put(record.offset(), record));
    replica.markers().forEach(marker -> entries.put(marker.offset(), marker));
    return entries;
  }

  private static long lastOffset(List<LogRecord> records) {
    return records.stream().mapToLong(LogRecord::offset).max().orElse(LogRecord.NO_OFFSET);
  }
}
