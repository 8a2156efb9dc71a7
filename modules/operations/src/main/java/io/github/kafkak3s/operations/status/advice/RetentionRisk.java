package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns before advice that changes a topic or broker setting on which Kafka deletes records. */
public final class RetentionRisk {
  private static final Pattern DELETING_SETTING = Pattern.compile(
      "(log\\.|offsets\\.)?(local\\.)?retention\\.(ms|minutes|hours|bytes)|(log\\.)?cleanup\\.policy");

  private RetentionRisk() {}

  /**
   * Returns a help line for changing the given settings, or an empty string if none deletes
   * records.
   */
  public static String warning(Stream<String> settings) {
    List<String> names =
        settings.filter(RetentionRisk::canDeleteRecords).distinct().toList();
    return names.isEmpty()
        ? ""
        : "changing " + NameLists.joinNames(names)
            + " can make Kafka delete records at once. First check that the committed value"
            + " keeps all the records that you need";
  }

  public static boolean canDeleteRecords(String setting) {
    return TopicRetention.PROPERTIES.contains(setting)
        || DELETING_SETTING.matcher(setting).matches();
  }
}
