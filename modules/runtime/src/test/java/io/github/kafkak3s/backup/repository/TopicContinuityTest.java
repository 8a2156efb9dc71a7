package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicContinuityTest {
  private static final long OFFLINE = -1;
  private static final Set<String> GAP = Set.of(hour(1).toString());
  private static final List<String> WARNING =
      List.of("Topic orders: " + TopicContinuity.describe(hour(1)));

  private PropertyTree state = new PropertyTree();
  private Manifest manifest;
  private Set<String> gaps;
  private long origin;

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

  @Test
  void growthOfOnePartitionDoesNotHideLossOfAnother() {
    backUp(1, "first", 100, 100);
    assertEquals(WARNING, backUp(2, "first", 160, 60));
    backUp(50, "first", 900, 900);
    backUp(100, "first", 900, 900);
    assertEquals(GAP, gaps);
    restore(100L, 100L);
    backUp(101, "loaded", 100, 100);
    assertEquals(Set.of(), gaps);
  }

  @ParameterizedTest
  @CsvSource({"100, false", "0, true"})
  void offlinePartitionIsGapUntilItReturnsWithItsRecords(long end, boolean isLost) {
    backUp(1, "first", 100, 100);
    backUp(2, "first", 200, OFFLINE);
    backUp(3, "first", 300, OFFLINE);
    assertEquals(GAP, gaps);
    assertEquals(isLost ? WARNING : List.of(), backUp(4, "first", 400, end));
    assertEquals(isLost ? GAP : Set.of(), gaps);
  }

  @Test
  void vanishedTopicStaysGapBeyondRetention() {
    backUp(1, "first", 100);
    for (int hour : List.of(2, 100, 200)) {
      TopicContinuity continuity = new TopicContinuity(state, Duration.ofDays(3));
      continuity.addVanishedTopic("orders");
      continuity.compare(new Manifest(), hour(hour), id -> false);
      state = continuity.state();
      assertEquals(GAP, continuity.gaps());
    }
  }

  @Test
  void detectsPartitionThatWasRefilledBeforeTheFirstBackupAfterRestore() {
    restore(100L);
    origin = 5;
    assertEquals(WARNING, backUp(2, "loaded", 500));
    restore(100L);
    backUp(3, "loaded", 600);
    assertEquals(GAP, gaps);
  }

  private void restore(Long... ends) {
    new TopicContinuity(state, Duration.ZERO)
        .addRestoredTopic(
            "orders",
            RestoredTopic.planned("r", "first", hour(1), List.of(ends))
                .withTopicId("loaded")
                .withOrigins(Collections.nCopies(ends.length, 0L)));
  }

  private List<String> backUp(int hour, String id, long... ends) {
    manifest = new Manifest();
    Manifest.Topic topic = manifest.addTopic("orders", id, ends.length, 1, Map.of());
    for (int number = 0; number < ends.length; number++) {
      if (ends[number] != OFFLINE) {
        topic.setOrigin(number, origin);
        topic.addPosition(number, new Manifest.Position(0, ends[number], Map.of()));
      }
    }
    return compare(hour, manifest);
  }

  private List<String> compare(int hour, Manifest next) {
    TopicContinuity continuity = new TopicContinuity(state, Duration.ofDays(3));
    List<String> warnings = continuity.compare(next, hour(hour), "restored"::equals);
    state = continuity.state();
    gaps = continuity.gaps();
    return warnings;
  }

  private Optional<Instant> lastIntact() {
    return manifest.topic("orders").orElseThrow().lastIntactRestorePoint();
  }

  private static Instant hour(int hour) {
    return Instant.EPOCH.plus(Duration.ofHours(hour));
  }
}
