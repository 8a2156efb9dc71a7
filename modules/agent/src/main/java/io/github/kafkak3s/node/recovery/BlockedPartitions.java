package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Obstacle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The offline partitions that this broker has failed to give a leader, for the {@code status} goal.
 * One thread at a time updates them, and any thread may report them.
 */
public final class BlockedPartitions {
  /** A plan for Kafka's reassignment tool, which {@code status} advises an administrator to run. */
  private static final String PLAN_FILE = "running-replicas.json";

  /** Limits the size of the usage report. */
  private static final int MAX_NAMES_PER_OBSTACLE = 100;

  private final Path plan;
  private volatile Map<String, Obstacle> obstacles = Map.of();

  public BlockedPartitions(Path directory) {
    this.plan = directory.resolve(PLAN_FILE);
  }

  /** Adds a key such as {@code election.CONFLICT.orders-0} for each partition to a usage report. */
  public void report(Map<String, Long> values) {
    Map<String, Obstacle> current = obstacles;
    for (Obstacle obstacle : Obstacle.values()) {
      current.keySet().stream()
          .filter(partition -> current.get(partition) == obstacle)
          .limit(MAX_NAMES_PER_OBSTACLE)
          .forEach(partition -> values.put("election." + obstacle + "." + partition, 1L));
    }
  }

  /** Returns whether another attempt at a partition's election would fail in the same way. */
  boolean needsPerson(TopicPartition partition) {
    Obstacle obstacle = obstacles.get(partition.toString());
    return obstacle != null && obstacle != Obstacle.UNREADABLE;
  }

  boolean isEmpty() {
    return obstacles.isEmpty();
  }

  /**
   * Adds the obstacles of a round, and forgets the partitions that are online again.
   *
   * @param offline all offline partitions of the cluster
   */
  void update(List<PartitionState> offline, Map<TopicPartition, Obstacle> found)
      throws IOException {
    Map<String, Obstacle> updated = new TreeMap<>();
    List<String> moves = new ArrayList<>();
    for (PartitionState partition : offline) {
      String name = partition.id().toString();
      Obstacle obstacle = obstacles.get(name);
      // The automatic rounds after a rejected request stop earlier, and must not hide the
      // rejection.
      if (obstacle != Obstacle.REJECTED) {
        obstacle = found.getOrDefault(partition.id(), obstacle);
      }
      if (obstacle != null) {
        updated.put(name, obstacle);
      }
      List<Integer> running = partition.onlineReplicas();
      if (obstacle == Obstacle.REJECTED && !running.isEmpty()) {
        moves.add("{\"topic\":\"" + partition.id().topic() + "\",\"partition\":"
            + partition.id().partition() + ",\"replicas\":" + running + "}");
      }
    }
    obstacles = updated;
    if (moves.isEmpty()) {
      Files.deleteIfExists(plan);
    } else {
      Files.writeString(plan, "{\"version\":1,\"partitions\":[" + String.join(",", moves) + "]}\n");
    }
  }
}
