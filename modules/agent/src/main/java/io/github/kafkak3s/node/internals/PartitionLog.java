package io.github.kafkak3s.node.internals;

import static io.github.kafkak3s.node.internals.Reflection.access;
import static io.github.kafkak3s.node.internals.Reflection.call;
import static io.github.kafkak3s.node.internals.Reflection.load;

import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The {@code UnifiedLog} of a partition in this JVM, reached by reflection. Kafka has no metric of
 * a topic's producer ids, and a DescribeProducers request would copy every id into a heap that may
 * be almost full.
 */
public final class PartitionLog {

  private final Object log;

  private PartitionLog(Object log) {
    this.log = log;
  }

  /** Returns the logs of this broker. */
  public static Map<String, List<PartitionLog>> byTopic() {
    return all().collect(Collectors.groupingBy(log -> log.id().topic()));
  }

  /**
   * Queries the {@code LogManager}. The logs' own gauges would be incomplete, because a stray log
   * keeps the gauges of its partition when a new log takes its place.
   */
  private static Stream<PartitionLog> all() {
    Optional<Object> server = YammerRegistry.findBrokerServer();
    Object manager = server.isPresent() ? call(server.get(), "logManager") : null;
    if (manager == null) {
      return Stream.empty();
    }
    Stream.Builder<Object> snapshot = Stream.builder();
    Reflection.asIterable(call(manager, "allLogs")).forEach(snapshot);
    return snapshot.build().map(PartitionLog::new);
  }

  /** Returns the logs of this broker that are {@linkplain #isCurrent current}. */
  public static List<PartitionLog> current() {
    return all().filter(PartitionLog::isCurrent).collect(Collectors.toList());
  }

  /**
   * Returns false for a log that is deleted, or is still being copied from another log directory.
   */
  public boolean isCurrent() {
    return directory().endsWith(id().toString());
  }

  public TopicPartition id() {
    return (TopicPartition) call(log, "topicPartition");
  }

  public Path directory() {
    return ((File) call(log, "dir")).toPath();
  }

  public long startOffset() {
    return (Long) call(log, "logStartOffset");
  }

  public long highWatermark() {
    return (Long) call(log, "highWatermark");
  }

  public long endOffset() {
    return (Long) call(log, "logEndOffset");
  }

  public long sizeInBytes() {
    return (Long) call(log, "size");
  }

  /** Returns the leader epoch of the record at an offset, or empty if that record is deleted. */
  public OptionalInt epochAt(long offset) {
    if (offset < startOffset()) {
      return OptionalInt.empty();
    }
    Object cache = call(log, "leaderEpochCache");
    if (load("scala.Option").isInstance(cache)) {
      // Kafka 3.9 wraps the cache.
      cache = call(cache, "get");
    }
    return (OptionalInt) call(cache, "epochForOffset", long.class, offset);
  }

  public boolean syncsEveryAppend() {
    return config().getLong(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG) == 1;
  }

  public boolean allowsUncleanElections() {
    return config().getBoolean(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG);
  }

  public boolean isCompacted() {
    return config()
        .getList(TopicConfig.CLEANUP_POLICY_CONFIG)
        .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
  }

  /**
   * Makes Kafka read each segment's age now, so that later damage to a time index cannot change it.
   */
  public void cacheSegmentAges() {
    segments().forEach(segment -> call(segment, "largestTimestamp"));
  }

  /** Returns the largest time by which retention judges a segment with records, or 0 if none. */
  public long newestTimestamp() {
    return segments().stream()
        .filter(segment -> sizeOf(segment) > 0)
        .mapToLong(segment -> (Long) call(segment, "largestTimestamp"))
        .max()
        .orElse(0);
  }

  /** Returns the bytes in each segment, oldest first. */
  public List<Long> segmentSizes() {
    return segments().stream().map(PartitionLog::sizeOf).collect(Collectors.toList());
  }

  private Collection<?> segments() {
    return (Collection<?>) call(log, "logSegments");
  }

  private static long sizeOf(Object segment) {
    return ((Number) call(segment, "size")).longValue();
  }

  public static long countProducerIds(List<PartitionLog> logs) {
    long count = 0;
    for (PartitionLog each : logs) {
      count += ((Number) call(each.log, "producerIdCount")).longValue();
    }
    return count;
  }

  /** Syncs every log whose topic syncs each append. A log without unsynced records costs no I/O. */
  public static void flushLogsThatSync() {
    all()
        .filter(PartitionLog::syncsEveryAppend)
        .forEach(each -> call(each.log, "flush", boolean.class, false));
  }

  /** Returns how many more segments the log has than its size requires. */
  public long surplusSegments() {
    long segments = ((Number) call(log, "numberOfSegments")).longValue();
    return Math.max(
        0, segments - 1 - sizeInBytes() / config().getInt(TopicConfig.SEGMENT_BYTES_CONFIG));
  }

  private AbstractConfig config() {
    return (AbstractConfig) call(log, "config");
  }

  /** Returns the {@code producer.id.expiration.ms} that is in effect. */
  public long expirationMillis() {
    Object config = call(call(log, "producerStateManager"), "producerStateManagerConfig");
    return ((Number) call(config, "producerIdExpirationMs")).longValue();
  }

  /** Runs Kafka's own sweep as if the expiration were shorter. Open transactions never expire. */
  public void expireProducersAfter(long idleMillis) {
    long sweepTime = System.currentTimeMillis() + expirationMillis() - idleMillis;
    call(log, "removeExpiredProducers", long.class, sweepTime);
  }

  /** Starts a new segment, unless the active segment is empty. */
  public void roll() {
    if (sizeOf(call(log, "activeSegment")) == 0) {
      return;
    }
    if (Stream.of(log.getClass().getMethods())
        .anyMatch(method -> method.getName().equals("roll") && method.getParameterCount() == 0)) {
      call(log, "roll");
    } else {
      // Before Kafka 4.1, the method takes an optional offset.
      Class<?> option = load("scala.Option");
      call(log, "roll", option, access(() -> option.getMethod("empty").invoke(null)));
    }
  }
}
