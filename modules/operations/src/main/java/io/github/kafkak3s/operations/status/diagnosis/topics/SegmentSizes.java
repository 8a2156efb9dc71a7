package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.kafka.SegmentSize;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.LogDirs;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Suggests smaller segments if they would save minutes after a power cut, when Kafka reads each
 * active segment again. An existing cluster does not get them by default, because its records would
 * expire sooner.
 */
public record SegmentSizes(StatusContext context, DeclaredState declared) {
  private static final String SETTING = "segment.bytes";
  private static final String BROKER_SETTING = "log.segment.bytes";
  private static final long MEBI = 1L << 20;
  private static final long READ_BYTES_PER_SECOND = 40_000_000;
  private static final Duration MIN_SAVING = Duration.ofMinutes(2);
  private static final int MAX_EDITS = 5;

  /**
   * The most that a broker reads in a recovery.
   *
   * @param savings the bytes that smaller segments would save, by topic
   */
  private record Recovery(int broker, long bytes, Map<String, Long> savings) {
    long savedBytes() {
      return savings.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  public Optional<Problem> diagnose() {
    if (!context.kafka().topics().isComplete()) {
      return Optional.empty();
    }
    long size = suggestedBytes();
    return context.kafka().logDirs().disks().keySet().stream()
        .sorted()
        .map(broker -> estimate(broker, size))
        .max(Comparator.comparingLong(Recovery::savedBytes))
        .filter(worst -> timeToRead(worst.savedBytes()).compareTo(MIN_SAVING) >= 0)
        .map(worst -> TopicMessages.largeSegments(advice(worst, size))
            .withEvidence("after a power cut, " + context.committed().podNameOf(worst.broker())
                + " reads up to " + Sizes.format(worst.bytes()) + ". At 40 MB/s, that takes "
                + Timestamps.format(timeToRead(worst.bytes())) + " instead of "
                + Timestamps.format(timeToRead(worst.bytes() - worst.savedBytes()))));
  }

  private static Duration timeToRead(long bytes) {
    return Duration.ofSeconds(bytes / READ_BYTES_PER_SECOND);
  }

  /** Grows with the volumes like the default of new clusters, so that these get no notice. */
  private long suggestedBytes() {
    long capacity = LongStream.concat(
            context.kafka().logDirs().disks().values().stream()
                .mapToLong(
                    disks -> disks.stream().mapToLong(LogDirs.Disk::total).sum()),
            context.committed().brokers().stream().mapToLong(SegmentSizes::declaredBytes))
        .max()
        .orElse(0);
    return SegmentSize.recommendedMib(capacity / MEBI) * MEBI;
  }

  private static long declaredBytes(KafkaNode broker) {
    return broker.logDirectories().stream()
        .flatMap(directory -> directory.size().stream())
        .mapToLong(size -> size.mebibytes() * MEBI)
        .sum();
  }

  private Recovery estimate(int broker, long size) {
    long bytes = 0;
    Map<String, Long> savings = new TreeMap<>();
    for (Map.Entry<String, List<Long>> replicas :
        context.kafka().logDirs().replicaSizesByTopic(broker).entrySet()) {
      String topic = replicas.getKey();
      long segment = number(topic, SETTING);
      long now = replicas.getValue().stream()
          .mapToLong(each -> Math.min(each, segment))
          .sum();
      long then =
          replicas.getValue().stream().mapToLong(each -> Math.min(each, size)).sum();
      bytes += now;
      if (then < now && !topic.startsWith("__") && allows(topic, size)) {
        savings.put(topic, now - then);
      }
    }
    return new Recovery(broker, bytes, savings);
  }

  /** A batch must fit into a segment, and each segment of a tiered topic is a remote object. */
  private boolean allows(String topic, long size) {
    return number(topic, "max.message.bytes") < size
        && !Boolean.parseBoolean(settings().overridesOf(topic).get("remote.storage.enable"));
  }

  private String advice(Recovery recovery, long size) {
    List<String> topics = recovery.savings().keySet().stream()
        .sorted(Comparator.comparing(recovery.savings()::get).reversed())
        .toList();
    boolean changesDefault = canChangeDefault(size) && topics.stream().anyMatch(this::inherits);
    List<String> own =
        topics.stream().filter(topic -> !changesDefault || !inherits(topic)).toList();
    return Help.lines(
        changesDefault ? defaultEdit(size) : "",
        Help.lines(
            own.stream().limit(MAX_EDITS).map(topic -> topicEdit(topic, size)).toList()),
        own.size() > MAX_EDITS ? "do the same for the other large topics" : "");
  }

  /** A dynamic setting would override the edit. */
  private boolean canChangeDefault(long size) {
    return context.kafka().brokers().dynamicSettings().stream()
            .noneMatch(each -> each.name().equals(BROKER_SETTING))
        && context.kafka().topics().configs().keySet().stream()
            .allMatch(topic -> !inherits(topic) || allows(topic, size));
  }

  private boolean inherits(String topic) {
    return !settings().overridesOf(topic).containsKey(SETTING);
  }

  private String defaultEdit(long size) {
    return new Advice(context)
            .edit(
                "set \"" + BROKER_SETTING + ": " + size / MEBI + "Mi\" in spec.config",
                "set " + BROKER_SETTING + "=" + size + " on the brokers")
        + ". The brokers restart one at a time";
  }

  private String topicEdit(String topic, long size) {
    if (declared.topics().containsKey(topic)) {
      return new Advice(context)
          .edit("set topics." + topic + ".config.\"" + SETTING + "\" to " + size / MEBI + "Mi");
    }
    return "for topic " + topic + ", run "
        + new PodCommands(context)
            .tool(
                "kafka-configs",
                "",
                "--alter --topic " + topic + " --add-config " + SETTING + "=" + size);
  }

  /** Returns the value that applies to a topic; 0 if it is unknown. */
  private long number(String topic, String setting) {
    return settings().effectiveValue(topic, setting).map(LogDirs::parseBytes).orElse(0L);
  }

  private TopicSettings settings() {
    return new TopicSettings(context);
  }
}
