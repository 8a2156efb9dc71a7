package io.github.kafkak3s.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.common.SampleMetadata;
import io.github.kafkak3s.node.election.Obstacle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockedPartitionsTest {
  private static Set<String> keysOf(BlockedPartitions blocked) {
    Map<String, Long> values = new HashMap<>();
    blocked.report(values);
    return values.keySet();
  }

  @Test
  void reportsRejectionWithItsPlanUntilPartitionIsOnline(@TempDir Path directory)
      throws IOException {
    List<PartitionState> offline = new SampleMetadata(List.of(0, 1))
        .offlinePartition(List.of(2, 1, 0))
        .offlinePartition(List.of(0, 1, 2))
        .partitions();
    Path plan = directory.resolve("running-replicas.json");
    BlockedPartitions blocked = new BlockedPartitions(directory);

    blocked.update(offline, Map.of(offline.get(0).id(), Obstacle.REJECTED));
    blocked.update(
        offline,
        Map.of(offline.get(0).id(), Obstacle.UNPROVEN, offline.get(1).id(), Obstacle.CONFLICT));

    assertEquals(
        Set.of("election.REJECTED.orders-0", "election.CONFLICT.orders-1"), keysOf(blocked));
    assertEquals("""
        {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1, 0]}]}
        """, Files.readString(plan));

    blocked.update(offline.subList(1, 2), Map.of());

    assertEquals(Set.of("election.CONFLICT.orders-1"), keysOf(blocked));
    assertFalse(Files.exists(plan));
  }
}
