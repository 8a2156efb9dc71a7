package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class RestorePlanTest {
  private final List<Snapshot> snapshots = new ArrayList<>();
  private final Map<String, Manifest> manifests = new HashMap<>();

  @Test
  void takesEachPartitionFromTheNewestSnapshotThatHasIt() throws Exception {
    addSnapshot(10, "shop/kafka", "id", 0, 1, 2);
    addSnapshot(20, "shop/kafka", "id", 0, 1);
    addSnapshot(30, "shop/kafka", "id", 1);
    addSnapshot(35, "other/kafka", "id", 0, 1, 2);
    addSnapshot(40, "shop/kafka", "id", 0, 1, 2);
    assertEquals(Map.of(0, "20", 1, "30", 2, "10"), snapshotIdsByPartition(40));
    assertEquals(Map.of(0, "40", 1, "40", 2, "40"), snapshotIdsByPartition(41));
  }

  @Test
  void ignoresSnapshotsOfEarlierTopicWithSameName() throws Exception {
    addSnapshot(10, "shop/kafka", "deleted", 0, 1, 2);
    addSnapshot(20, "shop/kafka", "recreated", 1);
    assertEquals(Map.of(1, "20"), snapshotIdsByPartition(30));
  }

  @Test
  void suggestsOldestRestorePointWhenTimeIsTooEarly() {
    addSnapshot(10, "shop/kafka", "id", 0);
    addSnapshot(20, "shop/kafka", "id", 0);
    assertRefused("Set restore.before to 1970-01-01T00:00:11Z or later", () -> plan(5));
  }

  @Test
  void suggestsOtherClustersWhenClusterHasNoBackup() {
    addSnapshot(10, "other/kafka", "id", 0);
    assertRefused("Set restore.from to one of [other/kafka]", () -> plan(20));
  }

  @Test
  void refusesTopicThatWasAlreadyDeleted() {
    addSnapshot(10, "shop/kafka", "id", 0);
    assertRefused("before it was deleted", () -> plan(20).findPartitionBackups("payments"));
  }

  @Test
  void reportsPartitionsWhoseBackupsHaveFailedRepeatedly() throws Exception {
    addSnapshot(10, "shop/kafka", "id", 2);
    for (int second : List.of(20, 30, 40)) {
      addSnapshot(second, "shop/kafka", "id", 0, 1);
    }
    assertEquals(Optional.empty(), gapOfOrders(plan(35)));
    assertEquals(
        Optional.of(
            "The last backup of the partitions [2] is outdated: 1970-01-01T00:00:11Z (kafka-0)."),
        gapOfOrders(plan(45)));
    assertEquals(Optional.of("Only the partitions [2] of 3 have a backup."), gapOfOrders(plan(15)));
  }

  @Test
  void reportsOldBackupEvenIfTheNewerOnesWerePruned() throws Exception {
    addSnapshot(10, "shop/kafka", "id", 2);
    addSnapshot(200_000, "shop/kafka", "id", 0, 1);
    assertTrue(gapOfOrders(plan(200_001)).orElseThrow().contains("[2] is outdated"));
  }

  @Test
  void refusesBackupOfEmptyCluster() {
    addSnapshot(10, "shop/kafka", "id", 0);
    manifests.put("10", new Manifest());
    assertRefused("has no topics", () -> plan(20).topicNames());
  }

  @Test
  void suggestsOtherClusterIfTimeIsBeforeTheFirstBackup() {
    addSnapshot(10, "shop/old", "id", 0);
    addSnapshot(20, "shop/kafka", "id", 0);
    assertRefused("or set restore.from to one of [shop/old]", () -> plan(15));
  }

  @Test
  void refusesTopicThatDoesNotFitOnTheDisk(@TempDir Path volume) throws Exception {
    addSnapshot(10, "shop/kafka", "id", 0, 1);
    manifests.get("10").topic("orders").orElseThrow().addPartition(2, "/", 0, 1, 1L << 60, 1);
    Settings settings = new Settings(new PropertyTree(), Map.of());
    TopicToRestore topic = new TopicToRestore("orders", "orders", plan(20), settings);
    assertRefused("has no room", () -> new TopicDownload(topic, List.of(new Disk(volume, volume))));
  }

  private void addSnapshot(int second, String cluster, String topicId, int... partitions) {
    String id = Integer.toString(second);
    snapshots.add(0, new Snapshot(id, Instant.ofEpochSecond(second), "kafka-0", cluster, "/"));
    Manifest manifest = new Manifest();
    Manifest.Topic topic = manifest.addTopic("orders", topicId, 3, 1, Map.of());
    for (int partition : partitions) {
      topic.addPartition(partition, "/", 0, 1, 1, 1);
    }
    manifests.put(id, manifest);
  }

  private RestorePlan plan(int before) throws BackupException {
    return new RestorePlan(
        snapshots, "shop/kafka", Instant.ofEpochSecond(before), each -> manifests.get(each.id()));
  }

  private Map<Integer, String> snapshotIdsByPartition(int before) throws Exception {
    Map<Integer, String> ids = new TreeMap<>();
    plan(before)
        .findPartitionBackups("orders")
        .forEach((number, each) -> ids.put(number, each.snapshot.id()));
    return ids;
  }

  private static void assertRefused(String expected, Executable action) {
    String message = assertThrows(BackupException.class, action).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private static Optional<String> gapOfOrders(RestorePlan plan) throws Exception {
    return plan.describeGap(plan.topic("orders"), plan.findPartitionBackups("orders"));
  }
}
