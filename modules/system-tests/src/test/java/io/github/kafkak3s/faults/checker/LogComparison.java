package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the records found in a partition with the sent and the acknowledged records.
 *
 * @param sent the records that may be present, without their offsets
 * @param acknowledged the records that must be present
 */
record LogComparison(
    String partition, Set<LogRecord> sent, List<LogRecord> acknowledged, List<LogRecord> found) {
  /** Describes the most serious difference. */
  Optional<String> difference() {
    return findLoss().or(this::findDisorder).or(this::findAlteration).or(this::findUnsent);
  }

  private Optional<String> findLoss() {
    Set<Long> numbers = found.stream().map(LogRecord::number).collect(Collectors.toSet());
    List<LogRecord> lost = acknowledged.stream()
        .filter(record -> !numbers.contains(record.number()) && !isSuperseded(record))
        .toList();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("%s of %s acknowledged records are lost, from offset %s to %s"
        .formatted(
            lost.size(),
            acknowledged.size(),
            lost.get(0).offset(),
            lost.get(lost.size() - 1).offset()));
  }

  private boolean isSuperseded(LogRecord record) {
    return WorkloadTopic.COMPACTED.hasPartition(partition)
        && found.stream()
            .anyMatch(
                other -> other.key().equals(record.key()) && other.number() > record.number());
  }

  private Optional<String> findDisorder() {
    NavigableSet<Long> seen = new TreeSet<>();
    Set<Long> offsets = new HashSet<>();
    for (LogRecord record : found) {
      if (!offsets.add(record.offset())) {
        return Optional.of("offset " + record.offset() + " has two records");
      }
      if (!seen.add(record.number())) {
        return Optional.of("the record at offset " + record.offset() + " is a duplicate");
      }
      if (seen.last() > record.number()) {
        return Optional.of("the record at offset " + record.offset() + " is out of order");
      }
    }
    return Optional.empty();
  }

  private Optional<String> findAlteration() {
    Map<Long, LogRecord> originals =
        acknowledged.stream().collect(Collectors.toMap(LogRecord::number, record -> record));
    for (LogRecord record : found) {
      LogRecord original = originals.get(record.number());
      if (original != null && !original.equals(record)) {
        return Optional.of("the record " + original + " was altered to " + record);
      }
    }
    return Optional.empty();
  }

  private Optional<String> findUnsent() {
    return found.stream()
        .filter(record -> !sent.contains(record.withoutOffset()))
        .findFirst()
        .map(record -> "no producer has sent the record " + record);
  }
}
