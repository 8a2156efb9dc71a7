package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotTest {
  @Test
  void readsKeysInAnyOrderAndIgnoresNestedObjects() throws IOException {
    Snapshot snapshot = Snapshot.parseAll("""
        [{"summary":{"time":"x","id":"y"},"id":"1","paths":["/a\\"b"],"hostname":"kafka-0",
          "time":"2026-01-01T01:00:00.5+01:00"}]""").get(0);
    assertEquals("1", snapshot.id());
    assertEquals("2026-01-01T00:00:01Z (kafka-0)", snapshot.toString());
    assertEquals("/a\"b/manifest.properties", snapshot.manifestPath());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>", "{}", "[{", "[{}]", "[{\"id\":\"1\",\"time\":\"noon\"}]"})
  void unreadableOutputIsNotAnEmptyRepository(String output) {
    assertThrows(IOException.class, () -> Snapshot.parseAll(output));
  }

  @Test
  void readsClusterTagAndHistoryInEitherOrder() throws IOException {
    List<Snapshot> snapshots = Snapshot.parseAll("""
        [{"time":"2026-01-01T00:00:03Z","tags":["history=a-_b","shop/kafka"],"id":"3"},
         {"time":"2026-01-01T00:00:02Z","tags":["shop/kafka","history=c"],"id":"2"},
         {"time":"2026-01-01T00:00:01Z","tags":["shop/kafka"],"id":"1"},
         {"time":"2026-01-01T00:00:00Z","id":"0"}]""");
    assertEquals(
        List.of("shop/kafka a-_b", "shop/kafka c", "shop/kafka ", " "),
        snapshots.stream().map(each -> each.clusterTag() + " " + each.history()).toList());
  }

  @Test
  void detectsOtherWriterButNotPredecessor() {
    Snapshot own = snapshot("kafka-0", "own");
    Snapshot other = snapshot("kafka-0", "other");
    assertTrue(Snapshot.hasOtherWriter(List.of(other, own), "kafka-0", "own"));
    assertFalse(Snapshot.hasOtherWriter(List.of(own, other), "kafka-0", "own"));
    assertFalse(Snapshot.hasOtherWriter(List.of(other), "kafka-0", "own"));
  }

  @Test
  void parentIsNewestSnapshotOfSameBrokerAndCluster() {
    Snapshot own = snapshot("kafka-0", "own");
    List<Snapshot> all = List.of(snapshot("kafka-1", "own"), snapshot("kafka-0", "other"), own);
    assertEquals(Optional.of(own), Snapshot.findParent(all, "kafka-0", "own"));
  }

  private static Snapshot snapshot(String broker, String history) {
    return new Snapshot("id", Instant.EPOCH, broker, "shop/kafka,history=" + history, "/");
  }
}
