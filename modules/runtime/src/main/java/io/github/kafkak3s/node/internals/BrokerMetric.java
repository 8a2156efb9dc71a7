package io.github.kafkak3s.node.internals;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Kafka's measures of the work of the broker in this JVM. A missing metric reads as 0. */
public enum BrokerMetric {
  BYTES_IN(() -> topicBytes("BytesInPerSec")),
  BYTES_OUT(() -> topicBytes("BytesOutPerSec")),
  REPLICATION_BYTES_IN(() -> topicBytes("ReplicationBytesInPerSec")),
  PRODUCE_REQUESTS(() -> YammerRegistry.readCount(produceTime("LocalTimeMs"))),
  /** The time in the broker, which excludes throttling and the transfer to the client. */
  PRODUCE_MILLIS(() -> Stream.of("RequestQueueTimeMs", "LocalTimeMs", "RemoteTimeMs")
      .mapToLong(name -> YammerRegistry.readSum(produceTime(name)))
      .sum()),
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
  private final LongSupplier value;

  BrokerMetric(LongSupplier value) {
    this.value = value;
  }

  public static Map<BrokerMetric, Long> readAll() {
    Map<BrokerMetric, Long> values = new EnumMap<>(BrokerMetric.class);
    for (BrokerMetric counter : values()) {
      values.put(counter, counter.value.getAsLong());
    }
    return values;
  }

  private static long topicBytes(String name) {
    return YammerRegistry.readCount("kafka.server:type=BrokerTopicMetrics,name=" + name);
  }

  private static String produceTime(String name) {
    return "kafka.network:type=RequestMetrics,name=" + name + ",request=Produce";
  }

  private static String syncTime() {
    return "kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs";
  }

  private static long fetcherGauge(String name) {
    return YammerRegistry.sumGauges("kafka.server:type=ReplicaFetcherManager,name=" + name);
  }
}
