package io.github.kafkak3s.faults.history;

import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.LossAllowed;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.RejectionAllowed;
import io.github.kafkak3s.faults.history.Event.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The events of a run so far, ordered by time.
 *
 * @param end the time up to which the run was observed
 */
public record History(List<Event> events, long end) {
  /** The target of offset commits. Every other write has a partition as its target. */
  public static final String GROUP = "the consumer group";

  /** An acknowledged record or offset commit. */
  public record Write(String target, long sentAt, long acknowledgedAt) {}

  /** The time from one acknowledgement of a target to the next, or to the end of the history. */
  public record Pause(String target, long start, long end) {
    public long millis() {
      return end - start;
    }
  }

  public History {
    events = events.stream().sorted(Comparator.comparingLong(Event::time)).toList();
  }

  public long start() {
    return events.isEmpty() ? end : events.get(0).time();
  }

  public <T extends Event> List<T> all(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the history up to a time. */
  public History until(long time) {
    return new History(
        events.stream().filter(event -> event.time() <= time).toList(), Math.min(end, time));
  }

  /** Returns the time from which writes may have been lost, or {@code Long.MAX_VALUE}. */
  public long losslessUntil() {
    return all(LossAllowed.class).stream()
        .mapToLong(LossAllowed::since)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the records of a partition that were acknowledged up to a time, and must survive. */
  public List<LogRecord> durable(String partition, long cutoff) {
    List<LossAllowed> losses = all(LossAllowed.class);
    // A transaction that has lost its marker hides all later transactions.
    long until = WorkloadTopic.TRANSACTIONS.hasPartition(partition)
        ? Math.min(cutoff, losslessUntil())
        : cutoff;
    return all(Acknowledged.class).stream()
        .filter(each -> each.partition().equals(partition) && each.time() <= until)
        .filter(each -> losses.stream()
            .noneMatch(loss -> each.time() >= loss.since() && each.sentAt() <= loss.time()))
        .map(Acknowledged::record)
        .toList();
  }

  /** Returns all records that were sent to a partition, without their offsets. */
  public Set<LogRecord> sent(String partition) {
    return all(Sent.class).stream()
        .filter(each -> each.partition().equals(partition))
        .map(Sent::record)
        .collect(Collectors.toSet());
  }

  /** Returns the targets that may need an administrator before they take writes again. */
  public List<String> abandonedTargets() {
    return all(LossAllowed.class).isEmpty() ? List.of() : WorkloadTopic.TRANSACTIONS.partitions();
  }

  /** Returns whether Kafka may reject records at the end of the history. */
  public boolean allowsRejection() {
    List<RejectionAllowed> changes = all(RejectionAllowed.class);
    return !changes.isEmpty() && changes.get(changes.size() - 1).allowed();
  }

  public List<Write> writes() {
    List<Write> writes = new ArrayList<>();
    for (Event event : events) {
      if (event instanceof Acknowledged record) {
        writes.add(new Write(record.partition(), record.sentAt(), record.time()));
      } else if (event instanceof OffsetCommitted commit) {
        writes.add(new Write(GROUP, commit.sentAt(), commit.time()));
      }
    }
    return writes;
  }

  /** Returns the targets that have acknowledged a write that was sent after a time. */
  public Set<String> targetsWrittenSince(long time) {
    return writes().stream()
        .filter(write -> write.sentAt() > time)
        .map(Write::target)
        .collect(Collectors.toSet());
  }

  public List<Pause> pauses() {
    List<Pause> pauses = new ArrayList<>();
    Map<String, Long> latest = new TreeMap<>();
    for (Write write : writes()) {
      Long previous = latest.put(write.target(), write.acknowledgedAt());
      if (previous != null) {
        pauses.add(new Pause(write.target(), previous, write.acknowledgedAt()));
      }
    }
    latest.forEach((target, time) -> pauses.add(new Pause(target, time, end)));
    return pauses;
  }
}
