package io.github.kafkak3s.faults.history;

import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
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

  /** Returns the records of a partition that were acknowledged up to a time. */
  public List<LogRecord> acknowledged(String partition, long cutoff) {
    return all(Acknowledged.class).stream()
        .filter(each -> each.partition().equals(partition) && each.time() <= cutoff)
        .map(Acknowledged::record)
        .toList();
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
