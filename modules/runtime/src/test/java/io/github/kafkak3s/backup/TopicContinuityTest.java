package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TopicContinuityTest {
  private static final List<String> WARNING =
      List.of("Topic orders: " + TopicContinuity.describe(hour(1)));

  private PropertyTree state = new PropertyTree();
  private Manifest manifest;

  @Test
  void warnsForOneDayAboutNewTopicIdAndMarksManifestsUntilTheOldBackupsExpire() {
    backUp(1, "first", 100);
    assertEquals(WARNING, backUp(2, "second", 500));
    assertEquals(WARNING, backUp(25, "second", 600));
    assertEquals(List.of(), backUp(27, "second", 700));
    assertEquals(Optional.of(hour(1)), lastIntact());
    backUp(80, "second", 800);
    assertEquals(Optional.empty(), lastIntact());
  }

  @Test
  void warnsAboutLowerEndOffset() {
    backUp(0, "first", 100);
    assertEquals(List.of(), backUp(1, "first", 100));
    assertEquals(WARNING, backUp(2, "first", 99));
  }

  @Test
  void remembersTopicThatOneBackupLacked() {
    backUp(1, "first", 100);
    compare(2, new Manifest());
    assertEquals(WARNING, backUp(3, "second", 0));
  }

  @Test
  void acceptsRestoredTopicAndReplacementOfEmptyTopic() {
    backUp(1, "first", 0);
    assertEquals(List.of(), backUp(2, "second", 100));
    assertEquals(List.of(), backUp(3, "restored", 90));
  }

  private List<String> backUp(int hour, String id, long end) {
    manifest = new Manifest();
    manifest
        .addTopic("orders", id, 1, 1, Map.of())
        .addPosition(0, new Manifest.Position(0, end, Map.of()));
    return compare(hour, manifest);
  }

  private List<String> compare(int hour, Manifest next) {
    TopicContinuity continuity = new TopicContinuity(state, Duration.ofDays(3));
    List<String> warnings = continuity.compare(next, hour(hour), "restored"::equals);
    state = continuity.state();
    return warnings;
  }

  private Optional<Instant> lastIntact() {
    return manifest.topic("orders").orElseThrow().lastIntactRestorePoint();
  }

  private static Instant hour(int hour) {
    return Instant.EPOCH.plus(Duration.ofHours(hour));
  }
}
