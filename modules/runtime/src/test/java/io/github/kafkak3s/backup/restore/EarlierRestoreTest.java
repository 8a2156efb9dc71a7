package io.github.kafkak3s.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.repository.Snapshots;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierRestoreTest {
  @ParameterizedTest
  @CsvSource({
    "true, orders, 5, 100, 100, DONE",
    "true, orders, 4, 100, 100, DONE",
    "true, orders, 6, 100, 200, LATER",
    "true, orders, 4, 10, 100, CONFLICTING",
    "true, orders, 6, 10, 900, CONFLICTING",
    "true, other, 5, 100, 100, CONFLICTING",
    "false, orders, 5, 100, 100, RESUMABLE",
    "false, orders, 6, 100, 100, CONFLICTING"
  })
  void comparesSourceMomentAndEachPartition(
      boolean isDone, String source, int day, long first, long second, EarlierRestore expected) {
    RestoredTopic existing =
        RestoredTopic.planned("old", source, Snapshots.day(day), List.of(first, second));
    RestoredTopic requested =
        RestoredTopic.planned("new", "orders", Snapshots.day(5), List.of(100L, 100L));
    assertEquals(
        expected, EarlierRestore.compare(isDone ? existing.asDone() : existing, requested));
  }
}
