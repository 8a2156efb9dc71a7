package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.job.Settings.Waiver;
import io.github.kafkak3s.backup.restore.Batch;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Tests the selection of snapshots. The topic {@code orders} has three partitions, and each gets
 * one record per second, so a snapshot's id, time and end offsets are the same number. The group
 * {@code billing} is one record behind.
 */
class RestorePlanTest {
  private static final String CLUSTER = "shop/kafka";

  private final List<Snapshot> snapshots = new ArrayList<>();
  private final Map<String, Manifest> manifests = new HashMap<>();
  private final List<String> loaded = new ArrayList<>();

  @Test
  void cutsAllPartitionsAndGroupOffsetsAtTheOldestNeededSnapshot() throws Exception {
    backUp(10, "a", 0, 1);
    backUp(20, "b", 1, 2);
    backUp(30, "c", 2, 0);
    assertEquals(List.of("30: 20, at 19", "20: 20, at 19", "20: 20, at 19"), describe(40));
    assertEquals(1, orders(40).moments().size());
  }

  @Test
  void usesOnlyTheNewestSnapshotIfItHasAllPartitions() throws Exception {
    backUp(10, "a", 0, 1, 2);
    backUp(20, "b", 0, 1, 2);
    assertEquals(List.of("20: 20, at 19", "20: 20, at 19", "20: 20, at 19"), describe(21));
    assertEquals(List.of("20"), loaded);
    assertEquals(List.of("10: 10, at 9", "10: 10, at 9", "10: 10, at 9"), describe(20));
  }

  @Test
  void goesBackOneRoundIfOneBrokerMissedIt() throws Exception {
    backUp(10, "a", 0, 1);
    backUp(11, "b", 2);
    backUp(3_610, "a", 0, 1);
    assertEquals(List.of("3610: 11, at 10", "3610: 11, at 10", "11: 11, at 10"), describe(4_000));
  }

  @Test
  void prefersSlightlyOlderMomentThatCompactionHasNotOvertaken() throws Exception {
    backUp(10, "a", 0, 1).markCompacted();
    backUp(11, "b", 2).markCompacted();
    Manifest.Topic later = backUp(3_610, "a", 0, 1);
    later.partition(0).orElseThrow().setSegmentOffsets(0, 3_000);
    assertEquals(List.of("10: 10, at 9", "10: 10, at 9", "11: 10, at 9"), describe(4_000));
  }

  @Test
  void keepsLaterRecordsOfCompactedPartitionIfNoMomentIsExact() throws Exception {
    backUp(10, "a", 0, 1).markCompacted();
    backUp(20, "b", 2).partition(2).orElseThrow().setSegmentOffsets(0, 15);
    assertEquals(List.of("10: 10, at 9", "10: 10, at 9", "20: 15, at 9"), describe(30));
    assertTrue(orders(30).warnings().get(0).contains("[2] also have records from after"));
  }

  @Test
  void warnsIfUnconsumedRecordsWerePurgedBeforeTheLaterSnapshot() throws Exception {
    backUp(10, "a", 0, 1);
    backUp(20, "b", 2).partition(2).orElseThrow().setSegmentOffsets(15, 15);
    assertTrue(orders(30).warnings().get(0).contains("[2] before their broker's backup started"));
  }

  @Test
  void acceptsThatRetentionDeletedConsumedRecordsBeforeTheLaterSnapshot() throws Exception {
    backUp(10, "a", 0, 1);
    backUp(20, "b", 2).partition(2).orElseThrow().setSegmentOffsets(5, 5);
    assertEquals(List.of(), orders(30).warnings());
  }

  @Test
  void takesEachPartitionOfFirstReleaseFromItsNewestSnapshot() throws Exception {
    backUpAsFirstRelease(10, "a", CLUSTER, "id", 0, 1, 2);
    backUpAsFirstRelease(20, "b", CLUSTER, "id", 0, 1);
    backUpAsFirstRelease(30, "c", CLUSTER, "id", 1);
    backUpAsFirstRelease(35, "a", "other/kafka", "id", 0, 1, 2);
    assertEquals(List.of("20: 20", "30: 30", "10: 10"), describe(40));
    assertEquals(3, orders(40).moments().size());
  }

  @Test
  void combinesNewSnapshotWithOneOfFirstRelease() throws Exception {
    backUpAsFirstRelease(10, "a", CLUSTER, "id", 0, 1);
    backUp(20, "b", 1, 2);
    assertEquals(List.of("10: 10", "20: 20, at 19", "20: 20, at 19"), describe(30));
    assertEquals(2, orders(30).moments().size());
  }

  @Test
  void ignoresSnapshotsOfEarlierTopicWithSameName() throws Exception {
    backUpAsFirstRelease(10, "a", CLUSTER, "deleted", 0, 1, 2);
    backUp(20, "a", 1);
    assertEquals(List.of("none", "20: 20, at 19", "none"), describe(30));
  }

  @Test
  void neverGoesBackToAbandonedHistory() throws Exception {
    backUp(10, "a", 0, 1, 2);
    Manifest fresh = addSnapshot(20, "a", CLUSTER + ",history=next");
    fresh.markWholeCluster();
    fresh.addTopic("orders", "new", 1, 1, Map.of()).addPosition(0, position(20));
    assertEquals("20", plan(30).moment().id());
  }

  @Test
  void readsOnlyTheLastManifestsOfEachBrokerIfPartitionHasNoBackup() throws Exception {
    for (int second = 1; second <= 2_016; second++) {
      backUp(second, "broker-" + second % 3, second % 2);
    }
    assertEquals(Set.of(Waiver.MISSING_PARTITIONS), orders(3_000).gaps().keySet());
    assertTrue(loaded.size() <= 9, loaded::toString);
  }

  @Test
  void doesNotRollOtherPartitionsBackForBrokerWhoseBackupsKeepFailing() throws Exception {
    backUp(10, "failing", 2);
    for (int second : List.of(20, 30, 40)) {
      backUp(second, "a", 0, 1);
    }
    assertEquals(Map.of(), orders(35).gaps());
    assertEquals(List.of("40: 40, at 39", "40: 40, at 39", "10: 10, at 9"), describe(45));
    assertRefused(
        "The last backup of the partitions [2] is outdated: 1970-01-01T00:00:11Z. To restore it"
            + " anyway, add outdatedBackups to restore.allowPartial.",
        orders(45)::requireWaivers);
    assertRefused("Only the partitions [2] of 3 have a backup.", orders(15)::requireWaivers);
  }

  @Test
  void reportsOldBackupEvenIfTheNewerOnesWerePruned() throws Exception {
    backUp(10, "failing", 2);
    backUp(200_000, "a", 0, 1);
    assertRefused("[2] is outdated", orders(200_001)::requireWaivers);
  }

  @Test
  void refusesBackupsThatAreAllMuchOlderThanTheRequestedTime() throws Exception {
    backUp(10, "a", 0, 1, 2);
    assertEquals(Map.of(), orders(86_400).gaps());
    assertRefused("[0, 1, 2] is outdated", orders(864_000)::requireWaivers);
  }

  @Test
  void skipsSnapshotWhoseManifestIsDamaged() throws Exception {
    backUp(10, "a", 0, 1, 2);
    backUp(20, "b", 0, 1, 2);
    manifests.remove("20");
    assertEquals("10", plan(30).moment().id());
    manifests.remove("10");
    assertRefused("damaged", () -> plan(30));
  }

  @Test
  void replacesDamagedBackupOnlyWithOneThatHasTheSameOffsets() throws Exception {
    backUp(5, "a", 0, 1);
    backUp(10, "a", 0, 1);
    backUp(20, "b", 0, 2);
    TopicToRestore topic = orders(30);
    List<PartitionBackup> others = topic.replacementsOf(topic.partitions().get(0));
    assertEquals(List.of("20"), others.stream().map(each -> each.snapshot.id()).toList());
    assertEquals(List.of(), topic.replacementsOf(topic.partitions().get(1)));
  }

  @Test
  void suggestsOldestRestorePointOrOtherClusters() {
    backUpAsFirstRelease(10, "a", "shop/old", "id", 0);
    addSnapshot(12, "shop/old", Snapshot.MARKER_TAG + ",part=1");
    assertRefused("Set restore.from to one of [shop/old].", () -> plan(20));
    backUp(20, "a", 0);
    backUp(30, "a", 0);
    assertRefused(
        "Set restore.before to 1970-01-01T00:00:21Z or later, or set restore.from to one of"
            + " [shop/old]",
        () -> plan(15));
  }

  @Test
  void refusesTopicThatWasAlreadyDeleted() {
    backUp(10, "a", 0);
    assertRefused("before it was deleted", () -> plan(20).findPartitionBackups("payments"));
  }

  @Test
  void batchHoldsOnlyThePartitionsThatFitWithRoomToRebuildOne() throws Exception {
    backUp(100, "a", 0, 1, 2);
    TopicToRestore topic = orders(200);
    for (int spare : List.of(199, 200, 399, 400)) {
      Batch batch = new Batch(List.of(new Disk(Path.of("/"), Path.of("/"), () -> spare)));
      batch.add(topic, 0);
      assertEquals(
          topic.partitions().subList(0, spare / 100 - 1),
          batch.partitions().getOrDefault(topic, List.of()));
    }
  }

  private Manifest.Topic backUp(int second, String broker, int... partitions) {
    Manifest.Topic topic =
        backUpAsFirstRelease(second, broker, CLUSTER + ",history=first", "id", partitions);
    manifests.get(Integer.toString(second)).markWholeCluster();
    for (int partition = 0; partition < 3; partition++) {
      topic.addPosition(partition, position(second));
      topic.partition(partition).ifPresent(each -> each.setSegmentOffsets(0, 0));
    }
    return topic;
  }

  private static Manifest.Position position(int second) {
    return new Manifest.Position(0, second, Map.of("billing", new OffsetAndMetadata(second - 1)));
  }

  private Manifest.Topic backUpAsFirstRelease(
      int second, String broker, String tags, String topicId, int... partitions) {
    Manifest.Topic topic =
        addSnapshot(second, broker, tags).addTopic("orders", topicId, 3, 1, Map.of());
    for (int partition : partitions) {
      topic.addPartition(partition, "/", 0, second, second, 1);
    }
    return topic;
  }

  private Manifest addSnapshot(int second, String broker, String tags) {
    String id = Integer.toString(second);
    snapshots.add(0, new Snapshot(id, Instant.ofEpochSecond(second), broker, tags, "/"));
    manifests.put(id, new Manifest());
    return manifests.get(id);
  }

  private RestorePlan plan(int before) throws Exception {
    RecentBackups.ManifestSource source = snapshot -> {
      loaded.add(snapshot.id());
      if (!manifests.containsKey(snapshot.id())) {
        throw new BackupException(FailureKind.DAMAGE, "damaged");
      }
      return manifests.get(snapshot.id());
    };
    return new RestorePlan(
        new RecentBackups(snapshots, CLUSTER, Instant.ofEpochSecond(before), source), Set.of());
  }

  private TopicToRestore orders(int before) throws Exception {
    return new TopicToRestore(
        "orders", "orders", plan(before), new Settings(new PropertyTree(), Map.of()));
  }

  /** Returns the snapshot, the end offset and the group's offset of each partition. */
  private List<String> describe(int before) throws Exception {
    TopicToRestore topic = orders(before);
    List<String> descriptions = new ArrayList<>();
    for (var partition : topic.partitions()) {
      OffsetAndMetadata group = topic.groupOffsets(partition).get("billing");
      descriptions.add(topic
          .backupOf(partition)
          .map(each -> each.snapshot.id() + ": " + each.endOffset
              + (group == null ? "" : ", at " + group.offset()))
          .orElse("none"));
    }
    return descriptions;
  }

  private static void assertRefused(String expected, Executable action) {
    String message = assertThrows(BackupException.class, action).getMessage();
    assertTrue(message.contains(expected), message);
  }
}
