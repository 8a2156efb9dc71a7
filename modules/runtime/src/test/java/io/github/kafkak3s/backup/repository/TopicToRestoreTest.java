package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicToRestoreTest {
  /** The backup has the topic {@code orders} with three replicas. */
  @ParameterizedTest
  @CsvSource({
    "orders, 5, '', 3",
    "orders, 1, '', 1",
    "orders, 3, drain/2=true, 3",
    "orders, 5, declared/orders/state=present, 3",
    "orders, 5, declared/orders/replicas=2, 2",
    "orders, 5, declared/orders/replicas=4, 4",
    "copy, 5, declared/orders/replicas=2, 3",
    "copy, 5, declared/copy/replicas=2, 2"
  })
  void usesDeclaredReplicasOrElseAsManyBackedUpReplicasAsFit(
      String name, int brokers, String declaration, int expected) throws Exception {
    Manifest manifest = new Manifest();
    manifest.addTopic("orders", "id", 1, 3, Map.of()).addPartition(0, "/", 0, 1, 1, 1);
    Snapshot snapshot = new Snapshot("1", Instant.EPOCH, "kafka-0", "shop/kafka", "/");
    RestorePlan plan = new RestorePlan(
        new RecentBackups(
            List.of(snapshot), "shop/kafka", snapshot.restorePoint(), each -> manifest),
        Set.of());
    Settings settings =
        new Settings(PropertyTree.parse("brokers=" + brokers + "\n" + declaration), Map.of());
    assertEquals(expected, new TopicToRestore("orders", name, plan, settings).replicationFactor());
  }
}
