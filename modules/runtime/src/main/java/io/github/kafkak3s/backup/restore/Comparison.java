package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.job.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The table with which every restore ends: the records of each topic in the backup, and those that
 * Kafka now serves. Records are counted as offsets, which Kafka can report without reading them.
 */
final class Comparison {
  /** What a restore has done with a topic. */
  enum Outcome {
    RESTORED,
    /** The topic existed, and is unchanged. */
    KEPT,
    /** The topic is declared absent, or did not exist at the restore point. */
    SKIPPED,
    FAILED
  }

  /** One topic in the table. */
  static final class Row {
    final Outcome outcome;
    final long backupRecords;
    final long servedRecords;
    final Optional<Instant> backupTime;
    final List<String> messages = new ArrayList<>();

    Row(Outcome outcome, long backupRecords, long servedRecords, Optional<Instant> backupTime) {
      this.outcome = outcome;
      this.backupRecords = backupRecords;
      this.servedRecords = servedRecords;
      this.backupTime = backupTime;
    }
  }

  private final Map<String, Row> rows = new TreeMap<>();

  void add(String topic, Row row) {
    rows.put(topic, row);
  }

  boolean has(Outcome outcome) {
    return rows.values().stream().anyMatch(row -> row.outcome == outcome);
  }

  boolean lacksRecordsOfKeptTopic() {
    return rows.values().stream()
        .anyMatch(row -> row.outcome == Outcome.KEPT && row.servedRecords < row.backupRecords);
  }

  /** Logs the table and adds it to the report. Messages become warnings, except for failures. */
  void publish(Report report, Instant now) {
    int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
    String format = "%-" + Math.max(width, "Topic".length()) + "s  %-8s  %12s  %12s  %s";
    report.log(String.format(
        Locale.ROOT, format, "Topic", "Outcome", "In backup", "Served", "Backup age"));
    rows.forEach((topic, row) -> {
      String outcome = row.outcome.name().toLowerCase(Locale.ROOT);
      String age =
          row.backupTime.map(time -> describeAge(Duration.between(time, now))).orElse("-");
      report.log(String.format(
          Locale.ROOT, format, topic, outcome, row.backupRecords, row.servedRecords, age));
      String prefix = "table/" + topic + "/";
      report.put(prefix + "outcome", outcome);
      report.put(prefix + "backupRecords", row.backupRecords);
      report.put(prefix + "servedRecords", row.servedRecords);
      row.backupTime.ifPresent(time -> report.put(prefix + "backupTime", time));
      if (!row.messages.isEmpty()) {
        String message = String.join(" ", row.messages);
        report.put(prefix + "message", message);
        if (row.outcome != Outcome.FAILED) {
          report.addWarning("Topic " + topic + ": " + message);
        }
      }
    });
  }

  private static String describeAge(Duration age) {
    if (age.toDays() >= 2) {
      return age.toDays() + " days";
    }
    return age.toHours() >= 2 ? age.toHours() + " h" : Math.max(0, age.toMinutes()) + " min";
  }
}
