package io.github.kafkak3s.node.internals;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Kafka's measures of the work of the broker in this JVM. A missing metric is left out. */
public enum BrokerMetric {
  BYTES_IN(() -> topicBytes("BytesInPerSec")),
  BYTES_OUT(() -> topicBytes("BytesOutPerSec")),
  REPLICATION_BYTES_IN(() -> topicBytes("ReplicationBytesInPerSec")),
  PRODUCE_REQUESTS(() -> YammerRegistry.readCount(produceTime("LocalTimeMs"))),
  /** The time in the broker, which excludes throttling and the transfer to the client. */
  PRODUCE_MILLIS(() -> Stream.of("RequestQueueTimeMs", "LocalTimeMs", "RemoteTimeMs")
      .map(name -> YammerRegistry.readSum(produceTime(name)))
      .reduce(Optional.of(0L), (sum, part) -> sum.flatMap(a -> part.map(b -> a + b)))),
  SYNCS(() -> YammerRegistry.readCount(syncTime())),
  SYNC_MILLIS(() -> YammerRegistry.readSum(syncTime())),
  /** The time for which the threads that sync have waited for a CPU. */
  CPU_WAIT_MILLIS(BrokerThreads::cpuWaitMillisOfWriters),
  UNCLEANABLE_PARTITIONS(() -> YammerRegistry.sumGauges(
      "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count")),
  DEAD_CLEANER_THREADS(
      () -> YammerRegistry.sumGauges("kafka.log:type=LogCleaner,name=DeadThreadCount")),
  FAILED_FETCH_PARTITIONS(() -> fetcherGauge("FailedPartitionsCount")),
  DEAD_FETCHER_THREADS(() -> fetcherGauge("DeadThreadCount"));

  @SuppressWarnings("ImmutableEnumChecker") // The suppliers have no state.
  private final Supplier<Optional<Long>> value;

  BrokerMetric(Supplier<Optional<Long>> value) {
    this.value = value;
  }

  public static Map<BrokerMetric, Long> readAll() {
    Map<BrokerMetric, Long> values = new EnumMap<>(BrokerMetric.class);
    for (BrokerMetric counter : values()) {
      counter.value.get().ifPresent(value -> values.put(counter, value));
    }
    return values;
  }

  private static Optional<Long> topicBytes(String name) {
    return YammerRegistry.readCount("kafka.server:type=BrokerTopicMetrics,name=" + name);
  }

  private static String produceTime(String name) {
    return "kafka.network:type=RequestMetrics,name=" + name + ",request=Produce";
  }

  private static String syncTime() {
    return "kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs";
  }

  private static Optional<Long> fetcherGauge(String name) {
    return YammerRegistry.sumGauges("kafka.server:type=ReplicaFetcherManager,name=" + name);
  }
}
