package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.core.kafka.TopicRetention.Change;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Formats topics, losses and settings for the findings about retention. */
final class RetentionTexts {
  private static final long DAY_MILLIS = 86_400_000;

  private RetentionTexts() {}

  /** Returns a phrase such as {@code the topics "a" and "b"}. */
  static String nameTopics(List<String> names) {
    return (names.size() == 1 ? "topic " : "the topics ")
        + BrokerTransitions.joinAbbreviated(names.stream().map(Texts::quote).toList());
  }

  /** Returns a clause such as "the retention time drops from 365 days to 7 days". */
  static String describeLosses(List<Change> losses) {
    return String.join(
        ", and ", losses.stream().map(RetentionTexts::describeLoss).toList());
  }

  private static String describeLoss(Change loss) {
    if (loss.limit() == RetentionLimit.REMOTE) {
      return "tiered storage is turned off";
    }
    if (loss.limit() == RetentionLimit.VERSIONS && loss.before() == RetentionLimit.UNLIMITED) {
      return "compaction is turned on, which keeps only the last value of each key";
    }
    return "the %s drops from %s to %s"
        .formatted(loss.limit().label(), loss.describeBefore(), loss.describeAfter());
  }

  /**
   * Returns one sentence for each loss, about the records that Kafka really deletes
   * ({@code UnifiedLog.deleteOldSegments}).
   */
  static String describeDeletions(List<Change> losses) {
    return String.join(
        ". ", losses.stream().map(RetentionTexts::describeDeletion).distinct().toList());
  }

  private static String describeDeletion(Change loss) {
    return switch (loss.limit()) {
      case TIME ->
        "Kafka deletes a segment within minutes once its newest record is older than the retention time";
      case SIZE ->
        loss.after() == 0
            ? "Kafka deletes all records within minutes"
            : "Kafka deletes a partition's oldest segments within minutes, as long as the rest still fills the size limit. That limit never deletes the newest segment, even if it is the only one";
      case VERSIONS, TOMBSTONES ->
        "Compaction removes these records when it next runs, except in a partition's newest segment";
      case REMOTE -> "Kafka can delete the uploaded segments";
    };
  }

  /**
   * Returns advice that avoids the losses of a change. The build does not know the live topic, so
   * it promises to keep the records only with settings that keep as much as both versions.
   *
   * @param format quotes topic settings, and adds where to write them
   */
  static String adviseKeeping(
      TopicRetention was, TopicRetention now, Function<Map<String, String>, String> format) {
    Map<String, String> former = was.valuesThatPreventLossesTo(now);
    List<Change> otherLosses = now.lossesTo(now.with(former));
    if (otherLosses.isEmpty()) {
      return "to keep the records, set " + format.apply(former);
    }
    Map<String, String> unlimited = new TreeMap<>(former);
    unlimited.put(TopicRetention.CLEANUP_POLICY, "delete");
    unlimited.put(RetentionLimit.TIME.property(), "-1");
    unlimited.put(RetentionLimit.SIZE.property(), "-1");
    return "choose with care, because both cleanup policies delete records. To undo the change, set %s. Then %s. To keep all records and let the disk usage grow, set %s"
        .formatted(format.apply(former), describeLosses(otherLosses), format.apply(unlimited));
  }

  /** Returns settings as quoted lines of kafka.yaml. */
  static String quoteSettings(Map<String, String> settings) {
    return Texts.joinWithAnd(settings.entrySet().stream()
        .map(setting ->
            "\"" + setting.getKey() + ": " + toYaml(setting.getKey(), setting.getValue()) + "\"")
        .toList());
  }

  private static String toYaml(String property, String value) {
    if (property.endsWith(".ms")
        && value.matches("[1-9][0-9]{0,12}")
        && Long.parseLong(value) % DAY_MILLIS == 0) {
      return Long.parseLong(value) / DAY_MILLIS + "d";
    }
    if (property.endsWith(".bytes") && value.matches("[1-9][0-9]{0,17}")) {
      String size = RetentionLimit.SIZE.describe(Long.parseLong(value));
      return size.endsWith("iB") ? size.replace(" ", "") : value;
    }
    return value.isEmpty() || value.contains(",") ? "[" + value + "]" : value;
  }
}
