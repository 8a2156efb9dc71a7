package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Consumed;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.Event.OffsetSent;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.LogRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the records and the offsets that the consumer group got, also during faults. */
final class GroupCheck {
  private final History history;
  private final List<Violation> violations = new ArrayList<>();

  /** The group's events. They end where writes may be lost, because offsets are then reused. */
  private final History lossless;

  GroupCheck(History history) {
    this.history = history;
    this.lossless = history.until(history.losslessUntil());
  }

  List<Violation> violations() {
    lossless.all(Consumed.class).stream()
        .collect(Collectors.groupingBy(Consumed::partition, TreeMap::new, Collectors.toList()))
        .forEach((partition, polls) -> {
          checkPolls(partition, polls);
          checkSurvival(partition, polls);
        });
    checkOffsets();
    return violations;
  }

  /** The group may read a record again, after a restart or a rebalance. */
  private void checkPolls(String partition, List<Consumed> polls) {
    List<LogRecord> records = polls.stream()
        .flatMap(poll -> poll.records().stream())
        .distinct()
        .sorted(Comparator.comparingLong(LogRecord::offset))
        .toList();
    long lastOffset = records.get(records.size() - 1).offset();
    List<LogRecord> passed = history.durable(partition, Long.MAX_VALUE).stream()
        .filter(record -> record.offset() <= lastOffset)
        .toList();
    new LogComparison(partition, history.sent(partition), passed, records)
        .difference()
        .ifPresent(difference -> violations.add(new Violation(
            Rule.READS,
            polls.get(polls.size() - 1).time(),
            "In the group's reads of " + partition + ", " + difference)));
  }

  /** A record that a consumer has read must survive, even if its producer got no response. */
  private void checkSurvival(String partition, List<Consumed> polls) {
    for (PartitionRead read : history.all(PartitionRead.class)) {
      if (!read.partition().equals(partition)) {
        continue;
      }
      Set<LogRecord> found = new HashSet<>(read.records());
      polls.stream()
          .filter(poll -> poll.time() <= read.cutoff())
          .flatMap(poll -> poll.records().stream())
          .filter(record -> !found.contains(record))
          .findFirst()
          .ifPresent(record -> violations.add(new Violation(
              Rule.READS,
              read.time(),
              "The group has read %s from %s, which no longer has it"
                  .formatted(record, partition))));
    }
  }

  private void checkOffsets() {
    Map<String, Set<Long>> sent = lossless.all(OffsetSent.class).stream()
        .collect(Collectors.groupingBy(
            OffsetSent::partition, Collectors.mapping(OffsetSent::offset, Collectors.toSet())));
    Map<String, Long> highest = new HashMap<>();
    for (Event event : lossless.events()) {
      if (event instanceof OffsetCommitted commit) {
        highest.merge(commit.partition(), commit.offset(), Math::max);
      } else if (event instanceof OffsetFetched fetch) {
        long before = highest.getOrDefault(fetch.partition(), -1L);
        highest.put(fetch.partition(), fetch.offset());
        if (fetch.offset() < before) {
          reportOffset(fetch, "went back from " + before + " to " + fetch.offset());
        } else if (fetch.offset() > before
            && !sent.getOrDefault(fetch.partition(), Set.of()).contains(fetch.offset())) {
          reportOffset(fetch, "is " + fetch.offset() + ", which the group has never sent");
        }
      }
    }
  }

  private void reportOffset(OffsetFetched fetch, String problem) {
    violations.add(new Violation(
        Rule.OFFSETS,
        fetch.time(),
        "The committed offset of " + fetch.partition() + " " + problem));
  }
}
