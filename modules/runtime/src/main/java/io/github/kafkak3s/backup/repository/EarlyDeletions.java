package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.PropertyTree;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Detects records of one topic that vanish long before their retention time, as under a clock that
 * is ahead. Each backup notes a young record of each partition, and the next backup checks that it
 * still exists.
 */
public final class EarlyDeletions {
  /** A record is young until this share of its retention time has passed. */
  private static final double YOUNG_SHARE = 0.75;

  /** A deletion is early until this share has passed. The rest allows for differing clocks. */
  private static final double EARLY_SHARE = 0.9;

  private static final int TIMEOUT_MILLIS = 15_000;

  /** Receives a partition that has lost records. */
  interface Listener {
    void onLoss(String lastIntact, String partition, long endOffset);
  }

  private final PropertyTree watched;
  private final Manifest.Topic topic;
  private final Instant now;
  private final Duration keep;
  private final Set<String> doubtfulPoints = new TreeSet<>();

  /**
   * Creates a comparison.
   *
   * @param watched the young records by restore point and partition, which {@link #compare} updates
   * @param keep how long backups are kept
   */
  EarlyDeletions(PropertyTree watched, Manifest.Topic topic, Instant now, Duration keep) {
    this.watched = watched;
    this.topic = topic;
    this.now = now;
    this.keep = keep;
  }

  /** Adds the first young record of each partition to a manifest. */
  public static void findYoungRecords(
      Admin admin, Collection<TopicPartition> partitions, Manifest manifest, Instant now)
      throws InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    for (TopicPartition id : partitions) {
      manifest
          .topic(id.topic())
          .flatMap(Manifest.Topic::retentionMillis)
          .map(millis -> Math.max(0, now.toEpochMilli() - (long) (YOUNG_SHARE * millis)))
          .ifPresent(oldest -> request.put(id, OffsetSpec.forTimestamp(oldest)));
    }
    ListOffsetsResult result =
        admin.listOffsets(request, new ListOffsetsOptions().timeoutMs(TIMEOUT_MILLIS));
    for (TopicPartition id : request.keySet()) {
      try {
        ListOffsetsResultInfo first = result.partitionResult(id).get();
        if (first.offset() >= 0) {
          PropertyTree young = manifest.topic(id.topic()).orElseThrow().youngRecord(id.partition());
          young.put("offset", first.offset());
          young.put("timestamp", Math.min(first.timestamp(), now.toEpochMilli()));
        }
      } catch (ExecutionException e) {
        // The search fails in a damaged segment, which must not prevent the backup.
      }
    }
  }

  /**
   * Reports the early deletions, and returns the restore points before doubtful deletions. A
   * deletion after days without a backup is doubtful, because this clock may have jumped by those
   * days.
   */
  Set<String> compare(Listener listener) {
    for (String point : watched.childNames()) {
      for (String partition : watched.child(point).childNames()) {
        if (!check(point, partition, listener)) {
          watched.child(point).child(partition).clear();
        }
      }
    }
    for (int number = 0; number < topic.partitionCount(); number++) {
      if (topic.youngRecord(number).has("offset")) {
        PropertyTree young = watched.child(now).child(number);
        topic.youngRecord(number).toMap().forEach(young::put);
        young.put("end", topic.position(number).orElseThrow().endOffset);
        young.put("retentionMs", topic.retentionMillis().orElseThrow());
        young.put("retentionBytes", topic.retentionBytes());
      }
    }
    return doubtfulPoints;
  }

  /** Checks one young record, and returns whether the next backup must check it again. */
  private boolean check(String point, String partition, Listener listener) {
    PropertyTree young = watched.child(point).child(partition);
    int number = Integer.parseInt(partition);
    if (now.isBefore(Instant.parse(point)) && !young.has("vanished")) {
      // One of the two clocks is wrong, so the record's age is unknown.
      return false;
    }
    if (topic.retentionMillis().isEmpty()) {
      return false;
    }
    if (!young.has("vanished")) {
      Optional<Manifest.Partition> segments = topic.partition(number);
      if (segments.isEmpty()) {
        return Instant.parse(point).plus(keep).isAfter(now);
      }
      // The size limit leaves at least that size on the leader, whose segments may differ.
      long sizeLimit = Math.min(young.getLong("retentionBytes"), topic.retentionBytes());
      if (topic.position(number).orElseThrow().startOffset <= young.getLong("offset")
          || segments.get().sizeInBytes() >= sizeLimit / 2) {
        return false;
      }
      young.put("vanished", now);
    }
    long timeLimit =
        Math.min(young.getLong("retentionMs"), topic.retentionMillis().orElseThrow());
    if (now.toEpochMilli() - young.getLong("timestamp") < EARLY_SHARE * timeLimit) {
      listener.onLoss(point, partition, young.getLong("end"));
      return false;
    }
    Instant vanished = Instant.parse(young.getString("vanished"));
    boolean isDoubtful = Instant.parse(point).plus(RecentBackups.MAX_AGE).isBefore(vanished)
        && vanished.plus(keep).isAfter(now);
    if (isDoubtful) {
      doubtfulPoints.add(point);
    }
    return isDoubtful;
  }
}
