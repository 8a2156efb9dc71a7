package io.github.kafkak3s.backup;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;

/** Refuses to restore records that Kafka's retention would delete within minutes. */
final class RetentionCheck {
  private static final String PARTIAL_RESTORE_HELP =
      ". To restore only the newer records, set restore.allowPartial: true.";

  private RetentionCheck() {}

  static boolean hasDeleteCleanupPolicy(Config config) {
    return config.get("cleanup.policy").value().contains("delete");
  }

  /**
   * Checks the rebuilt partitions of a topic.
   *
   * @param config the effective config of the new topic, including the broker's defaults
   * @param savedConfig the config that was set on the topic at the time of the backup
   */
  static void run(
      String topic,
      Collection<RebuiltLog> logs,
      Config config,
      Map<String, String> savedConfig,
      long nowMillis)
      throws BackupException {
    if (!hasDeleteCleanupPolicy(config)) {
      return;
    }
    long millis = Long.parseLong(config.get("retention.ms").value());
    long age =
        logs.stream().mapToLong(log -> log.firstSegmentAge(nowMillis)).max().orElse(0);
    if (millis >= 0 && age > millis) {
      long enough = Duration.ofDays(Duration.ofMillis(age).toDays() + 2).toMillis();
      throw new BackupException("Kafka would delete restored records at once, since they are older"
          + " than retention.ms=" + millis + ". Set retention.ms: " + enough + " in topics." + topic
          + ".config of kafka.yaml" + PARTIAL_RESTORE_HELP);
    }
    String limit = config.get("retention.bytes").value();
    long bytes = Long.parseLong(limit);
    // Only check retention.bytes if it has changed since the backup. With the same limit, Kafka was
    // about to delete the same segments from the original topic.
    if (bytes >= 0
        && !limit.equals(savedConfig.get("retention.bytes"))
        && logs.stream().anyMatch(log -> log.bytesAfterFirstSegment() >= bytes)) {
      long enough = logs.stream().mapToLong(RebuiltLog::sizeInBytes).max().orElse(0);
      throw new BackupException("Kafka would delete restored records at once, since they exceed"
          + " retention.bytes=" + limit + ". Set retention.bytes: " + enough + " or more in topics."
          + topic + ".config of kafka.yaml" + PARTIAL_RESTORE_HELP);
    }
  }
}
