package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.FailureLog.TimedMatch;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reports the segments that hold up retention, because a record is dated in the future. Kafka 3.9
 * does not log them.
 */
public record FutureTimestamps(StatusContext context) {
  /** The groups are the partition, its log directory, the base offset and the timestamp. */
  private static final Pattern FUTURE_SEGMENT =
      Pattern.compile("partition=([\\w.-]+), dir=([\\w./-]+)].*baseOffset=([0-9]{1,18}),.*"
          + "largestRecordTimestamp=\\D*([0-9]{1,18}).* contains future timestamp");

  /** Covers two of Kafka's retention checks, each of which repeats the message. */
  private static final Duration LOOKBACK = Duration.ofMinutes(11);

  /** Kafka 4 accepts timestamps that are this far ahead by default. */
  private static final Duration TOLERANCE = Duration.ofHours(1);

  private record Segment(PodState pod, String directory, long baseOffset, Instant timestamp) {}

  public Optional<Problem> diagnose() {
    NavigableMap<String, Segment> segments = new TreeMap<>();
    for (PodState pod : context.kafkaPods()) {
      context
          .log(pod)
          .matchesSince(context.clockOf(pod).minus(LOOKBACK), FUTURE_SEGMENT)
          .forEach(line -> segments.put(line.match().group(1), toSegment(pod, line)));
    }
    // To a broker whose clock is behind, correct timestamps are in the future.
    segments.values().removeIf(each -> each.timestamp().isBefore(context.time().plus(TOLERANCE)));
    if (segments.isEmpty()) {
      return Optional.empty();
    }
    Segment first = segments.firstEntry().getValue();
    String list = "ls " + first.directory();
    return Optional.of(PartitionMessages.futureTimestamps(
            NameLists.joinNames(List.copyOf(segments.keySet())),
            new PodCommands(context).exec(first.pod(), list).orElse(list))
        .withEvidenceSample(segments.entrySet().stream()
            .map(each -> "the segment of " + each.getKey() + " at offset "
                + each.getValue().baseOffset() + " has a record of "
                + Timestamps.format(each.getValue().timestamp()))
            .toList()));
  }

  private static Segment toSegment(PodState pod, TimedMatch line) {
    return new Segment(
        pod,
        line.match().group(2) + "/" + line.match().group(1),
        line.number(3),
        Instant.ofEpochMilli(line.number(4)));
  }
}
