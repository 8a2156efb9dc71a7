package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.state.DesiredState;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures the CPU time needed to plan all batches of one move on ten brokers in three racks. It
 * plans only once, so the time includes JIT warm-up, as it does in the provisioner.
 *
 * <p>The arguments are {@code add} or {@code drain}, the total number of partitions, and the number
 * of partitions per topic.
 */
public final class PlannerBenchmark {
  private static final int BROKERS = 10;
  private static final int REPLICATION_FACTOR = 3;

  private PlannerBenchmark() {}

  public static void main(String[] arguments) {
    boolean adds = arguments[0].equals("add");
    int count = Integer.parseInt(arguments[1]);
    int perTopic = Integer.parseInt(arguments[2]);
    Map<Integer, String> racks = new HashMap<>();
    Map<Integer, Long> room = new HashMap<>();
    for (int id = 0; id < BROKERS; id++) {
      racks.put(id, "rack-" + id % REPLICATION_FACTOR);
      room.put(id, Long.MAX_VALUE);
    }
    List<Partition> partitions = new ArrayList<>();
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (int number = 0; number < count; number++) {
      List<Integer> replicas = new ArrayList<>();
      for (int replica = 0; replica < REPLICATION_FACTOR; replica++) {
        replicas.add((number + replica) % (adds ? BROKERS - 1 : BROKERS));
      }
      TopicPartition id = new TopicPartition("topic-" + number / perTopic, number % perTopic);
      partitions.add(new Partition(id, replicas, replicas, true));
      sizes.put(id, 1L << 30);
    }
    int last = BROKERS - 1;
    PlacementGoals goals =
        new PlacementGoals(new DesiredState(adds ? List.of() : List.of("drain " + last)));

    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + gcNanos();
    ReassignmentPlan plan = Planner.planNextBatch(
        new ClusterLayout(racks, partitions, Map.of()),
        new DiskUsage(sizes, room, Set.of()),
        goals,
        adds ? Set.of(last) : Set.of(),
        (moves, bytes) -> false);
    long end = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + gcNanos();
    System.out.printf(
        Locale.ROOT,
        "%-5s %7s partitions, %5s per topic: %6s moves in %5.0f ms%n",
        arguments[0],
        count,
        perTopic,
        plan.moves().size(),
        (end - start) / 1e6);
  }

  private static long gcNanos() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(collector -> collector.getCollectionTime() * 1_000_000)
        .sum();
  }
}
