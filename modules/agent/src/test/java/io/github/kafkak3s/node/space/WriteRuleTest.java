package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.PartitionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks every combination of broker states, for every replication factor and quorum size. */
class WriteRuleTest {
  private enum Broker {
    ROOMY(Fullness.NORMAL, true),
    NEARLY_FULL(Fullness.NEARLY_FULL, true),
    FULL(Fullness.FULL, true),
    EXHAUSTED(Fullness.EXHAUSTED, true),
    /** Runs, but is not in sync. */
    COPYING(Fullness.NORMAL, true),
    /** Has no reading. */
    DOWN(Fullness.NORMAL, false),
    CRASHING(Fullness.EXHAUSTED, false),
    RESTARTING_FULL(Fullness.FULL, false);

    private final Fullness disk;
    private final boolean runs;

    Broker(Fullness disk, boolean runs) {
      this.disk = disk;
      this.runs = runs;
    }

    boolean isInSync() {
      return runs && this != COPYING;
    }

    boolean survivesWrites() {
      return runs && !disk.isFull();
    }

    boolean diesOfWrites() {
      return runs && disk.isFull();
    }
  }

  /** A cluster whose first brokers are voters. With 0 such voters, its controller is dedicated. */
  private record Cluster(List<Broker> brokers, List<List<Integer>> partitions, int voters) {
    boolean stopsWrites() {
      Map<Integer, Fullness> disks = new HashMap<>();
      Map<Integer, String> running = new HashMap<>();
      Map<Integer, Boolean> quorum = new HashMap<>();
      List<Integer> all = ids(brokers.size());
      select(all, each -> each != Broker.DOWN).forEach(id -> disks.put(id, brokers.get(id).disk));
      select(all, each -> each.runs).forEach(id -> running.put(id, "kafka:9091"));
      ids(voters).forEach(id -> quorum.put(id, brokers.get(id).runs));
      ClusterView view = new ClusterView();
      view.setBrokers(running, PartitionState.allIn(metadata()));
      view.setControllers(List.of(), voters == 0 ? Map.of(100, true) : quorum, true);
      return new WriteRule(disks, view).stopsWrites();
    }

    private MetadataResponseData metadata() {
      MetadataResponseTopic topic = new MetadataResponseTopic().setName("orders");
      for (List<Integer> replicas : partitions) {
        topic
            .partitions()
            .add(new MetadataResponsePartition()
                .setReplicaNodes(replicas)
                .setIsrNodes(select(replicas, Broker::isInSync))
                .setOfflineReplicas(select(replicas, each -> !each.runs)));
      }
      MetadataResponseData metadata = new MetadataResponseData();
      metadata.topics().add(topic);
      return metadata;
    }

    List<Integer> select(List<Integer> ids, Predicate<Broker> condition) {
      return ids.stream().filter(id -> condition.test(brokers.get(id))).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void holdsInEveryState(int size) {
    List<List<Broker>> states = allStates(size);
    for (int factor = 1; factor <= size; factor++) {
      List<List<Integer>> partitions = roundRobin(size, factor);
      for (int voters : IntStream.of(0, 1, 3, 5).filter(count -> count <= size).toArray()) {
        Set<List<Broker>> accepting = states.stream()
            .filter(state -> !new Cluster(state, partitions, voters).stopsWrites())
            .collect(Collectors.toSet());
        for (List<Broker> state : states) {
          Cluster cluster = new Cluster(state, partitions, voters);
          if (accepting.contains(state)) {
            assertSurvivesLossOfFullBrokers(cluster);
            assertTrue(accepting.containsAll(withSpaceFreed(state)), cluster::toString);
          } else {
            assertTrue(state.stream().anyMatch(each -> each.disk.isFull()), cluster::toString);
          }
        }
      }
    }
  }

  /** Assumes the highest minimum ISR that tolerates a failure, and at least 2. */
  private static void assertSurvivesLossOfFullBrokers(Cluster cluster) {
    for (List<Integer> replicas : cluster.partitions()) {
      if (!cluster.select(replicas, Broker::diesOfWrites).isEmpty()) {
        List<Integer> survivors = cluster.select(replicas, Broker::survivesWrites);
        assertTrue(survivors.size() >= replicas.size() - 1, cluster::toString);
        assertTrue(cluster.select(survivors, Broker::isInSync).size() >= 2, cluster::toString);
      }
    }
    List<Integer> voters = ids(cluster.voters());
    if (!cluster.select(voters, Broker::diesOfWrites).isEmpty()) {
      assertTrue(
          2 * cluster.select(voters, Broker::survivesWrites).size() > voters.size(),
          cluster::toString);
    }
  }

  /** Returns the states in which one running broker has the next better disk. */
  private static List<List<Broker>> withSpaceFreed(List<Broker> state) {
    Map<Broker, Broker> better = Map.of(
        Broker.EXHAUSTED, Broker.FULL,
        Broker.FULL, Broker.NEARLY_FULL,
        Broker.NEARLY_FULL, Broker.ROOMY);
    List<List<Broker>> states = new ArrayList<>();
    for (int id = 0; id < state.size(); id++) {
      List<Broker> next = new ArrayList<>(state);
      next.set(id, better.getOrDefault(state.get(id), state.get(id)));
      states.add(next);
    }
    return states;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      one machine fills alone         | FULL ROOMY ROOMY                        | 012     | 3 | false
      replicas fill together          | FULL NEARLY_FULL ROOMY                  | 012     | 3 | true
      below the kubelet's limit       | EXHAUSTED NEARLY_FULL ROOMY             | 012     | 3 | true
      a full broker restarts          | RESTARTING_FULL NEARLY_FULL NEARLY_FULL | 012     | 3 | true
      a failed broker keeps starting  | CRASHING NEARLY_FULL ROOMY              | 012 0   | 3 | false
      one node is down                | FULL DOWN ROOMY                         | 012     | 3 | true
      a topic has two replicas        | FULL ROOMY ROOMY                        | 012 01  | 3 | true
      that topic is on other brokers  | FULL ROOMY ROOMY                        | 012 12  | 3 | false
      the only controller             | FULL ROOMY ROOMY                        | 012     | 1 | true
      a drained voter is down         | DOWN FULL ROOMY ROOMY                   | 123     | 3 | true
      a drained broker is full        | NEARLY_FULL ROOMY ROOMY FULL            | 012     | 3 | false
      a drained broker is nearly full | FULL ROOMY ROOMY NEARLY_FULL            | 012     | 3 | false
      replicas leave a full broker    | FULL ROOMY ROOMY COPYING                | 0123    | 3 | false
      full brokers share nothing      | FULL ROOMY ROOMY ROOMY FULL             | 012 234 | 3 | false
      no broker has started yet       | RESTARTING_FULL DOWN DOWN               | 012     | 3 | true
      """)
  void decidesTypicalCase(String name, String brokers, String replicas, int voters, boolean stops) {
    Cluster cluster = new Cluster(
        Stream.of(brokers.split(" ")).map(Broker::valueOf).toList(),
        Stream.of(replicas.split(" "))
            .map(digits -> digits.chars().mapToObj(digit -> digit - '0').toList())
            .toList(),
        voters);

    assertEquals(stops, cluster.stopsWrites(), name);
  }

  private static List<List<Broker>> allStates(int size) {
    if (size == 0) {
      return List.of(List.of());
    }
    List<List<Broker>> states = new ArrayList<>();
    for (List<Broker> others : allStates(size - 1)) {
      for (Broker last : Broker.values()) {
        states.add(Stream.concat(others.stream(), Stream.of(last)).toList());
      }
    }
    return states;
  }

  private static List<List<Integer>> roundRobin(int size, int factor) {
    return ids(size).stream()
        .map(first -> ids(factor).stream().map(i -> (first + i) % size).sorted().toList())
        .distinct()
        .toList();
  }

  private static List<Integer> ids(int count) {
    return IntStream.range(0, count).boxed().toList();
  }
}
