package io.github.kafkak3s.node.heap;

import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.internals.PartitionLog;
import io.github.kafkak3s.program.admin.Log;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps producer ids from filling a broker's heap. Once they use a fifth of it, the topics with the
 * most ids forget their oldest producers early. All other topics keep Kafka's guarantees. No
 * setting changes, so nothing has to be undone afterwards.
 *
 * <p>After a crash, Kafka reads the producers of each active segment back into the heap, however
 * old they are. This class therefore also starts new segments, which bounds that number, for as
 * long as {@link EarlySegments} allows.
 */
public final class ProducerIdLimit {
  /** The pause is short, because a follower that catches up reads days of producers in minutes. */
  public static final long PAUSE_MILLIS = 1_000;

  private static final long BYTES_PER_ID = 260;
  private static final long MIN_EXPIRATION_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** How long after an early expiration the usage report shows it. */
  private static final long REPORT_NANOS = TimeUnit.HOURS.toNanos(1);

  private final long limit = Runtime.getRuntime().maxMemory() / 5 / BYTES_PER_ID;
  private final Log log = new Log(System.out);

  /** The latest shortened expiration of each topic. */
  private final Map<String, Long> expirationMillisByTopic = new ConcurrentHashMap<>();

  private final Map<String, Long> sweepNanosByTopic = new HashMap<>();
  private final Map<String, Long> expiredSinceRollByTopic = new HashMap<>();

  /** Adds the recent early expirations to the usage report, and the shortest to the metrics. */
  public void publishTo(Reports reports) {
    reports.addUsage(values -> expirationMillisByTopic.forEach(
        (topic, millis) -> values.put("producerIds.expirationMillis." + topic, millis)));
    reports.addGauge("producer_id_expiration_seconds", this::shortestExpirationSeconds);
  }

  private Double shortestExpirationSeconds() {
    Optional<Long> shortest = expirationMillisByTopic.values().stream().min(Long::compare);
    return shortest.map(millis -> millis / 1_000.0).orElse(null);
  }

  /** Runs one round, and returns the milliseconds until the next. */
  public long run() {
    sweepNanosByTopic.values().removeIf(nanos -> System.nanoTime() - nanos > REPORT_NANOS);
    expirationMillisByTopic.keySet().retainAll(sweepNanosByTopic.keySet());
    if (KafkaGauges.producerIds().orElse(0L) > limit) {
      Map<String, List<PartitionLog>> logs = PartitionLog.byTopic();
      expireOldestProducers(logs);
      rollSegmentsIfDue(logs);
    }
    return PAUSE_MILLIS;
  }

  /** Halves the expiration of the topic with the most ids, until a quarter of the limit is free. */
  private void expireOldestProducers(Map<String, List<PartitionLog>> logs) {
    Map<String, Long> counts = new HashMap<>();
    for (Map.Entry<String, List<PartitionLog>> topic : logs.entrySet()) {
      counts.put(topic.getKey(), PartitionLog.countProducerIds(topic.getValue()));
    }
    Map<String, Long> tried = new HashMap<>();
    while (sum(counts) > limit * 3 / 4) {
      Optional<String> largest = largestTopicThatCanExpireSooner(counts, tried);
      if (largest.isEmpty()) {
        return;
      }
      String topic = largest.get();
      List<PartitionLog> partitions = logs.get(topic);
      long previousMillis = tried.getOrDefault(topic, partitions.get(0).expirationMillis());
      long millis = Math.max(MIN_EXPIRATION_MILLIS, previousMillis / 2);
      tried.put(topic, millis);
      for (PartitionLog partition : partitions) {
        partition.expireProducersAfter(millis);
      }
      long remaining = PartitionLog.countProducerIds(partitions);
      long expired = counts.put(topic, remaining) - remaining;
      if (expired > 0) {
        recordExpiration(topic, millis, expired);
      }
    }
  }

  /** Skips the topics that hold less than 1% of the limit, because they are not the cause. */
  private Optional<String> largestTopicThatCanExpireSooner(
      Map<String, Long> counts, Map<String, Long> tried) {
    return counts.entrySet().stream()
        .filter(topic -> topic.getValue() >= limit / 100)
        .filter(topic -> tried.getOrDefault(topic.getKey(), Long.MAX_VALUE) > MIN_EXPIRATION_MILLIS)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private void recordExpiration(String topic, long millis, long expired) {
    if (expirationMillisByTopic.put(topic, millis) == null) {
      log.printLine("Producer ids fill a fifth of the heap, so topic " + topic
          + " forgets its oldest producers early.");
    }
    sweepNanosByTopic.put(topic, System.nanoTime());
    expiredSinceRollByTopic.merge(topic, expired, Long::sum);
  }

  private void rollSegmentsIfDue(Map<String, List<PartitionLog>> logs) {
    if (sum(expiredSinceRollByTopic) < limit / 2) {
      return;
    }
    long surplus = 0;
    for (String topic : sweepNanosByTopic.keySet()) {
      for (PartitionLog partition : logs.getOrDefault(topic, List.of())) {
        surplus += partition.surplusSegments();
      }
    }
    EarlySegments budget = new EarlySegments(surplus);
    for (String topic : expiredSinceRollByTopic.keySet()) {
      for (PartitionLog partition : logs.getOrDefault(topic, List.of())) {
        if (budget.tryToAdd(partition.surplusSegments())) {
          partition.roll();
        } else {
          log.printOnce("Topic " + topic + " has too many small segments to start more. After a"
              + " crash, this broker may need more heap to read the topic's producer ids.");
        }
      }
    }
    expiredSinceRollByTopic.clear();
  }

  private static long sum(Map<String, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }
}
