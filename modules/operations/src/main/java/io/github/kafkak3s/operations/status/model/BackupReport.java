package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The report of one run of {@code backup.jar}. Its {@code Report} class defines the fields. */
public record BackupReport(Map<String, String> fields) {
  public static final BackupReport NONE = new BackupReport(Map.of());

  private static final String TABLE_PREFIX = "table/";
  private static final String OUTCOME_SUFFIX = "/outcome";

  /**
   * One topic in the comparison that ends a restore. Records are counted as offsets.
   *
   * @param outcome {@code restored}, {@code kept}, {@code skipped} or {@code failed}
   */
  public record TopicResult(
      String topic,
      String outcome,
      long backupRecords,
      long servedRecords,
      Optional<Instant> backupTime) {
    /** Returns whether records of the backup are missing, other than in a skipped topic. */
    public boolean lacksRecords() {
      return servedRecords < backupRecords && !outcome.equals("skipped");
    }
  }

  public static BackupReport parse(String text) {
    return new BackupReport(PropertiesText.parse(text).toMap());
  }

  /** Returns {@code running}, {@code waiting}, {@code succeeded}, {@code failed} or nothing. */
  public String state() {
    return field("state");
  }

  public boolean hasFailed() {
    return state().equals("failed");
  }

  public boolean hasSucceeded() {
    return state().equals("succeeded");
  }

  /** Returns the kind of the failure, such as {@code damage}. */
  public String kind() {
    return field("kind");
  }

  public String message() {
    return field("message");
  }

  public String warnings() {
    return field("warnings");
  }

  public Optional<Instant> time() {
    return instant("time");
  }

  public Optional<Instant> instant(String name) {
    return Timestamps.parse(field(name));
  }

  /** Returns the restore points of the whole cluster, newest first. */
  public List<Instant> restorePoints() {
    return Stream.of(field("restorePoints").split(" ", -1))
        .flatMap(each -> Timestamps.parse(each).stream())
        .toList();
  }

  /** Returns the comparison of a restore, sorted by topic. */
  public List<TopicResult> table() {
    return fields.keySet().stream()
        .filter(key -> key.matches(TABLE_PREFIX + "[^/]+" + OUTCOME_SUFFIX))
        .map(key -> key.substring(TABLE_PREFIX.length(), key.length() - OUTCOME_SUFFIX.length()))
        .sorted()
        .map(topic -> new TopicResult(
            topic,
            field(TABLE_PREFIX + topic + OUTCOME_SUFFIX),
            count(TABLE_PREFIX + topic + "/backupRecords"),
            count(TABLE_PREFIX + topic + "/servedRecords"),
            instant(TABLE_PREFIX + topic + "/backupTime")))
        .toList();
  }

  /** Returns a field, or an empty string. */
  public String field(String name) {
    return fields.getOrDefault(name, "");
  }

  private long count(String name) {
    return field(name).matches("[0-9]{1,18}") ? Long.parseLong(field(name)) : 0;
  }
}
