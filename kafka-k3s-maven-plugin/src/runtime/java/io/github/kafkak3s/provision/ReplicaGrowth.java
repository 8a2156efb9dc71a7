package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Gives topics the replicas that they lack, a few partitions at a time, and only where the disks
 * have room. Of the replicas of a partition, the first leads it in the long run: brokers get as
 * many first places as the others.
 */
final class ReplicaGrowth {
  private static final String REPLICAS = "replicas";
  private static final String ANY = "*";
  private static final int MAX_PARTITIONS = 8;
  private static final long PAUSE_MILLIS = 500;

  /** A copy may take this part of what is free on a disk: one half. */
  private static final int PART = 2;

  private final Map<String, Integer> factors = new HashMap<>();
  private final PrintStream out;
  private final Set<String> tooLarge = new TreeSet<>();
  private boolean isWaiting;

  /**
   * Makes it.
   *
   * @param topics declared topics, {@code topic orders replicas=3}
   * @param others lines {@code replicate __consumer_offsets replicas=3}; the name {@code *} stands
   *     for every topic that is not named
   */
  ReplicaGrowth(List<Item> topics, List<Item> others, PrintStream out) {
    this.out = out;
    for (List<Item> items : List.of(others, topics)) {
      for (Item item : items) {
        String factor = item.options().get(REPLICAS);
        if (item.isAbsent()) {
          factors.put(item.name(), 0);
        } else if (factor != null) {
          factors.put(item.name(), Integer.valueOf(factor));
        }
      }
    }
  }

  private int factor(String topic) {
    return factors.getOrDefault(topic, factors.getOrDefault(ANY, 0));
  }

  /** Returns the topics that do not fit on the disks. */
  Set<String> tooLarge() {
    return tooLarge;
  }

  /** Returns the topics that lack replicas, and how many each of their partitions has at least. */
  Map<String, Integer> lacking(Admin admin) throws ExecutionException, InterruptedException {
    return factors.isEmpty() ? Map.of() : new Present(admin).lacking();
  }

  /** Copies until no topic lacks replicas, but for those that are too large. */
  void grow(Admin admin) throws ExecutionException, InterruptedException {
    Map<String, Integer> growing = new TreeMap<>();
    while (true) {
      Present present = new Present(admin);
      Map<String, Integer> lacking = present.lacking();
      growing.forEach((topic, replicas) -> {
        if (!lacking.containsKey(topic) && !tooLarge.contains(topic)) {
          out.println("topic " + topic + ": " + factor(topic) + " replicas (was " + replicas + ")");
        }
      });
      if (lacking.isEmpty()) {
        return;
      }
      growing.keySet().retainAll(lacking.keySet());
      lacking.forEach(growing::putIfAbsent);
      if (present.isIdle()) {
        present.copy(lacking.keySet());
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** The replicas at one moment. */
  private final class Present {
    private final Admin admin;
    private final Map<String, TopicDescription> topics = new TreeMap<>();
    private final Map<TopicPartition, PartitionReassignment> running;

    Present(Admin admin) throws ExecutionException, InterruptedException {
      this.admin = admin;
      Set<String> names = new HashSet<>(
          admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
      names.removeIf(name -> factor(name) == 0);
      topics.putAll(admin.describeTopics(names).allTopicNames().get());
      // A replica that is still being copied is listed as one already.
      running = admin.listPartitionReassignments().reassignments().get();
    }

    private int replicas(String topic, TopicPartitionInfo partition) {
      PartitionReassignment moving = running.get(new TopicPartition(topic, partition.partition()));
      return partition.replicas().size()
          - (moving == null ? 0 : moving.addingReplicas().size());
    }

    Map<String, Integer> lacking() {
      Map<String, Integer> lacking = new TreeMap<>();
      topics.forEach((name, topic) -> {
        int least = topic.partitions().stream()
            .mapToInt(partition -> replicas(name, partition))
            .min()
            .orElse(Integer.MAX_VALUE);
        if (least < factor(name) && !tooLarge.contains(name)) {
          lacking.put(name, least);
        }
      });
      return lacking;
    }

    boolean isIdle() {
      return running.values().stream()
          .allMatch(moving -> moving.addingReplicas().isEmpty());
    }

    /** Begins to copy the next partitions. */
    void copy(Set<String> lacking) throws ExecutionException, InterruptedException {
      Collection<Node> brokers = admin.describeCluster().nodes().get();
      Disks disks = new Disks(admin, brokers);
      Map<Integer, Integer> load = load();
      Map<Integer, Integer> firsts = firsts();
      Map<TopicPartition, Optional<NewPartitionReassignment>> copies = new LinkedHashMap<>();
      for (String name : lacking) {
        for (TopicPartitionInfo partition : topics.get(name).partitions()) {
          TopicPartition key = new TopicPartition(name, partition.partition());
          if (replicas(name, partition) >= factor(name) || copies.size() == MAX_PARTITIONS) {
            continue;
          }
          if (brokers.size() < factor(name)) {
            // One may restart.
            if (!isWaiting) {
              isWaiting = true;
              out.println("waiting for brokers: " + brokers.size() + " run, and topics are to have "
                  + factor(name) + " replicas");
            }
            continue;
          }
          List<Integer> target = target(partition, factor(name), key, brokers, disks, load);
          if (target.size() == factor(name)) {
            putFirst(target, firsts);
            copies.put(key, Optional.of(new NewPartitionReassignment(target)));
          } else if (copies.isEmpty()) {
            tooLarge.add(name);
            break;
          } else {
            admin.alterPartitionReassignments(copies).all().get();
            return;
          }
        }
      }
      if (!copies.isEmpty()) {
        admin.alterPartitionReassignments(copies).all().get();
      }
    }

    private Map<Integer, Integer> load() {
      Map<Integer, Integer> load = new HashMap<>();
      for (TopicDescription topic : topics.values()) {
        for (TopicPartitionInfo partition : topic.partitions()) {
          partition.replicas().forEach(broker -> load.merge(broker.id(), 1, Integer::sum));
        }
      }
      return load;
    }

    private Map<Integer, Integer> firsts() {
      Map<Integer, Integer> firsts = new HashMap<>();
      for (TopicDescription topic : topics.values()) {
        for (TopicPartitionInfo partition : topic.partitions()) {
          firsts.merge(partition.replicas().get(0).id(), 1, Integer::sum);
        }
      }
      return firsts;
    }

    /** Moves the broker to the front that is the first replica of the fewest partitions. */
    private void putFirst(List<Integer> replicas, Map<Integer, Integer> firsts) {
      int present = replicas.get(0);
      int fewest = present;
      for (int replica : replicas) {
        // A swap has to leave both closer to each other.
        int count = firsts.getOrDefault(replica, 0);
        if (count < firsts.getOrDefault(fewest, 0) - (fewest == present ? 1 : 0)) {
          fewest = replica;
        }
      }
      if (fewest != present) {
        replicas.remove(Integer.valueOf(fewest));
        replicas.add(0, fewest);
        firsts.merge(present, -1, Integer::sum);
        firsts.merge(fewest, 1, Integer::sum);
      }
    }

    /** Returns the replicas to have; fewer than wanted where no disk has room for another. */
    private List<Integer> target(
        TopicPartitionInfo partition,
        int factor,
        TopicPartition key,
        Collection<Node> brokers,
        Disks disks,
        Map<Integer, Integer> load) {
      List<Integer> target = new ArrayList<>();
      Set<String> racks = new HashSet<>();
      for (Node replica : partition.replicas()) {
        target.add(replica.id());
        racks.add(String.valueOf(replica.rack()));
      }
      while (target.size() < factor) {
        Optional<Node> next = brokers.stream()
            .filter(broker -> !target.contains(broker.id()) && disks.fits(key, broker.id()))
            .min(
                Comparator.comparing((Node broker) -> racks.contains(String.valueOf(broker.rack())))
                    .thenComparing(broker -> load.getOrDefault(broker.id(), 0))
                    .thenComparing(Node::id));
        if (next.isEmpty()) {
          break;
        }
        target.add(next.get().id());
        racks.add(String.valueOf(next.get().rack()));
        load.merge(next.get().id(), 1, Integer::sum);
        disks.take(key, next.get().id());
      }
      return target;
    }
  }

  /** What the partitions need and the brokers' disks have, in bytes. */
  private static final class Disks {
    private final Map<TopicPartition, Long> sizes = new HashMap<>();
    private final Map<Integer, Long> free = new HashMap<>();

    Disks(Admin admin, Collection<Node> brokers) throws ExecutionException, InterruptedException {
      List<Integer> ids = new ArrayList<>();
      brokers.forEach(broker -> ids.add(broker.id()));
      for (Map.Entry<Integer, Map<String, LogDirDescription>> broker :
          admin.describeLogDirs(ids).allDescriptions().get().entrySet()) {
        for (LogDirDescription disk : broker.getValue().values()) {
          disk.replicaInfos()
              .forEach((partition, replica) -> sizes.merge(partition, replica.size(), Math::max));
          free.merge(broker.getKey(), disk.usableBytes().orElse(Long.MAX_VALUE), Math::min);
        }
      }
    }

    boolean fits(TopicPartition partition, int broker) {
      return sizes.getOrDefault(partition, 0L) <= free.getOrDefault(broker, 0L) / PART;
    }

    void take(TopicPartition partition, int broker) {
      free.merge(broker, -sizes.getOrDefault(partition, 0L), Long::sum);
    }
  }
}
