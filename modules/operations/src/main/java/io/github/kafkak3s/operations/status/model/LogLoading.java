package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.model.FailureLog.TimedMatch;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The progress of a starting broker that has not yet loaded all its partitions.
 *
 * @param isRecovery whether the shutdown was unclean, so that Kafka reads the active segments again
 * @param bytes the bytes to recover; the total is 0 if there are none, or if they are unknown
 * @param elapsed the time since loading began; empty if only the log is known
 * @param isStalled whether the log has shown no progress for as long as a probe usually waits
 */
public record LogLoading(
    boolean isRecovery,
    Progress partitions,
    Progress bytes,
    Optional<Duration> elapsed,
    boolean isStalled) {
  private static final Duration MAX_SILENCE = Duration.ofMinutes(15);

  /** The groups are the number of partitions and their log directory. */
  private static final Pattern RECOVERY_START =
      Pattern.compile("Recovering ([0-9]{1,9}) logs from (\\S+) since no clean shutdown file");

  /** The groups are the loaded partitions, all partitions, and their log directory. */
  private static final Pattern PARTITION_LOADED =
      Pattern.compile("\\(([0-9]{1,9})/([0-9]{1,9}) completed in ([^\\s)]+)\\)");

  private static final Pattern SEGMENT_RECOVERY =
      Pattern.compile("partition=(?!__cluster_metadata).*Recovering unflushed segment");

  private static final Pattern END = Pattern.compile("Loaded [0-9]+ logs in ");

  /** Returns the progress of a pod's running container, from its agent or else from its log. */
  public static Optional<LogLoading> of(StatusContext context, PodState pod) {
    FailureLog log = context.log(pod);
    return fromReport(context.findings(pod).values(), log)
        .or(() -> fromLog(log, context.clockOf(pod)));
  }

  /** Never returns a stalled start, because the probes of such a pod restart a stalled start. */
  private static Optional<LogLoading> fromReport(Map<String, Long> values, FailureLog log) {
    Progress partitions = reported(values, "start.logs.");
    Progress bytes = reported(values, "start.bytes.");
    if (partitions.total() <= 0 || hasEnded(log)) {
      return Optional.empty();
    }
    Optional<Duration> elapsed =
        Optional.ofNullable(values.get("start.seconds")).map(Duration::ofSeconds);
    return Optional.of(new LogLoading(bytes.total() > 0, partitions, bytes, elapsed, false));
  }

  private static Progress reported(Map<String, Long> values, String prefix) {
    return new Progress(
        values.getOrDefault(prefix + "loaded", 0L), values.getOrDefault(prefix + "total", 0L));
  }

  /** Returns the progress that a log shows at the given time. */
  public static Optional<LogLoading> fromLog(FailureLog log, Instant now) {
    List<TimedMatch> starts = log.matches(RECOVERY_START);
    List<TimedMatch> loaded = log.matches(PARTITION_LOADED);
    List<TimedMatch> segments = log.matches(SEGMENT_RECOVERY);
    Map<String, Progress> byDirectory = new HashMap<>();
    starts.forEach(line -> byDirectory.put(line.match().group(2), new Progress(0, line.number(1))));
    loaded.forEach(line ->
        byDirectory.put(line.match().group(3), new Progress(line.number(1), line.number(2))));
    if (byDirectory.isEmpty() || hasEnded(log)) {
      return Optional.empty();
    }
    boolean isStalled = List.of(starts, loaded, segments).stream()
        .flatMap(List::stream)
        .noneMatch(line -> line.time().plus(MAX_SILENCE).isAfter(now));
    return Optional.of(new LogLoading(
        !starts.isEmpty() || !segments.isEmpty(),
        byDirectory.values().stream().reduce(Progress.NONE, Progress::plus),
        Progress.NONE,
        Optional.empty(),
        isStalled));
  }

  private static boolean hasEnded(FailureLog log) {
    return log.hasStarted() || endTime(log).isPresent();
  }

  /** Returns when Kafka had loaded all partitions. */
  public static Optional<Instant> endTime(FailureLog log) {
    return log.matches(END).stream().map(TimedMatch::time).findFirst();
  }

  /** Estimates the remaining time from the speed so far, once a tenth is done. */
  public Optional<Duration> remainingTime() {
    Progress work = isRecovery ? bytes : partitions;
    // Small partitions finish first, and say little about the speed of the large ones.
    if (work.done() < work.total() / 10) {
      return Optional.empty();
    }
    return elapsed
        .filter(time -> time.toSeconds() > 0)
        .flatMap(time -> work.remainingTime((double) work.done() / time.toSeconds()));
  }
}
