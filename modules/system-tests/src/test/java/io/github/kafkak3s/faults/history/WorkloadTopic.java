package io.github.kafkak3s.faults.history;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The topics that every run creates. None of them may delete an acknowledged key during a run. */
public enum WorkloadTopic {
  PLAIN(Map.of("retention.ms", "-1")),
  TIMED(Map.of("retention.ms", "604800000", "segment.ms", "10000")),
  COMPACTED(Map.of(
      "cleanup.policy", "compact", "segment.ms", "10000", "min.cleanable.dirty.ratio", "0.01")),
  TRANSACTIONS(Map.of());

  public static final int PARTITIONS = 3;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
  private final Map<String, String> config;

  WorkloadTopic(Map<String, String> config) {
    this.config = config;
  }

  public Map<String, String> config() {
    return config;
  }

  public String topicName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public List<String> partitions() {
    return partitionsOf(topicName());
  }

  public static List<String> partitionsOf(String topic) {
    return IntStream.range(0, PARTITIONS).mapToObj(index -> topic + "-" + index).toList();
  }
}
