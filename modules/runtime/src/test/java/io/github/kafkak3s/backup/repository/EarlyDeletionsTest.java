package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.PropertyTree;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyDeletionsTest {
  private static final Set<String> GAP = Set.of(hour(1).toString());
  private static final List<String> WARNING =
      List.of("Topic orders: " + TopicContinuity.describe(hour(1)));

  private PropertyTree state = new PropertyTree();
  private Set<String> gaps;
  private long retentionHours = 168;
  private long retentionBytes = 1_000_000;
  private boolean isInSync = true;

  @Test
  void warnsAndKeepsLastRestorePointBeyondKeep() {
    backUp(1, 0);
    assertEquals(WARNING, backUp(2, 11));
    backUp(1_000, 11);
    assertEquals(GAP, gaps);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(textBlock = """
      only older records expire, 168, 168, -1,   -1,   10
      short retention,           1,   1,   -1,   -1,   100
      lowered retention,         168, 1,   -1,   -1,   100
      raised retention,          1,   168, -1,   -1,   100
      lowered size limit,        168, 168, -1,   1000, 50
      raised size limit,         168, 168, 1000, -1,   50
      """)
  void acceptsRetention(
      String name, long hours, long laterHours, long bytes, long laterBytes, long start) {
    retentionHours = hours;
    retentionBytes = bytes;
    backUp(1, 0);
    retentionHours = laterHours;
    retentionBytes = laterBytes;
    assertEquals(List.of(), backUp(2, start), name);
    assertEquals(Set.of(), gaps);
  }

  @Test
  void keepsRestorePointWhileOwnClockIsAheadAndWarnsAfterCorrection() {
    backUp(1, 0);
    backUp(720, 100);
    backUp(721, 100);
    assertEquals(GAP, gaps);
    assertEquals(WARNING, backUp(4, 100));
    assertEquals(GAP, gaps);
  }

  @Test
  void restorePointBeforeRealPauseExpiresWithoutWarning() {
    backUp(1, 0);
    assertEquals(List.of(), backUp(720, 100));
    assertEquals(List.of(), backUp(800, 100));
    assertEquals(Set.of(), gaps);
  }

  @Test
  void clockThatIsBehindDoesNotMakeRetentionLookEarly() {
    retentionHours = 1;
    backUp(200, 0);
    assertEquals(List.of(), backUp(1, 100));
  }

  @Test
  void remembersRecordWhileReplicaIsOutOfSync() {
    backUp(1, 0);
    isInSync = false;
    backUp(2, 100);
    isInSync = true;
    assertEquals(WARNING, backUp(3, 100));
  }

  @Test
  void applicationThatKeepsDeletingRecordsPinsOneRestorePoint() {
    for (int hour = 1; hour < 200; hour++) {
      backUp(hour, 100L * hour);
    }
    assertEquals(GAP, gaps);
  }

  /** Backs up 100 records in 1,000 bytes. The first ten are old, and the others are new. */
  private List<String> backUp(int hour, long start) {
    Manifest manifest = new Manifest();
    Manifest.Topic topic = manifest.addTopic("orders", "id", 1, 1, Map.of());
    topic.setRetention(Duration.ofHours(retentionHours).toMillis(), retentionBytes);
    topic.addPosition(0, new Manifest.Position(start, start + 100, Map.of()));
    if (isInSync) {
      topic.addPartition(0, "/", start, start + 100, 1_000, 1);
      topic.youngRecord(0).put("offset", start + 10);
      topic.youngRecord(0).put("timestamp", hour(hour).toEpochMilli());
    }
    TopicContinuity continuity = new TopicContinuity(state, Duration.ofDays(3));
    List<String> warnings = continuity.compare(manifest, hour(hour), id -> false);
    state = continuity.state();
    gaps = continuity.gaps();
    return warnings;
  }

  private static Instant hour(int hour) {
    return Instant.EPOCH.plus(Duration.ofHours(hour));
  }
}
