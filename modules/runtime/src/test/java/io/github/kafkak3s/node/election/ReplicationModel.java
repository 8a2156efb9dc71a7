package io.github.kafkak3s.node.election;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A model of one partition under Kafka's replication protocol, with eligible leader replicas. All
 * its elections are clean, and a record counts as acknowledged once it is committed.
 */
final class ReplicationModel {
  /** A record, with the epoch of the leader that appended it. */
  record Entry(int epoch, int id) {}

  final List<Integer> replicas;
  final int minIsr;
  final Set<Entry> acknowledged = new HashSet<>();

  /** The brokers that have lost a disk, and have not been in sync since. */
  final Set<Integer> catchingUp = new HashSet<>();

  private final Random random;
  private final List<List<Entry>> logs = new ArrayList<>();
  private final int[] highWatermarks;
  private final Set<Integer> inSync = new TreeSet<>();
  private final Set<Integer> eligible = new TreeSet<>();

  /** The followers that have fetched in the current epoch. */
  private final Set<Integer> following = new HashSet<>();

  private int leader;
  private int epoch;
  private int epochStart;
  private int nextId;

  ReplicationModel(int replicationFactor, int minIsr, Random random) {
    this.replicas = IntStream.range(0, replicationFactor).boxed().toList();
    this.minIsr = minIsr;
    this.random = random;
    this.highWatermarks = new int[replicationFactor];
    replicas.forEach(id -> logs.add(new ArrayList<>()));
    inSync.addAll(replicas);
  }

  List<Entry> log(int broker) {
    return logs.get(broker);
  }

  /** Takes one random step, which concerns one random broker. */
  void step() {
    int broker = random.nextInt(replicas.size());
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> log(leader).add(new Entry(epoch, nextId++));
      case 3 -> removeFromIsr(broker);
      case 4, 5 -> elect(broker);
      case 6 -> loseDisk(broker);
      default -> fetch(broker);
    }
    commit();
  }

  private void fetch(int follower) {
    if (follower == leader) {
      return;
    }
    List<Entry> source = log(leader);
    List<Entry> own = log(follower);
    while (own.size() > source.size() || !own.equals(source.subList(0, own.size()))) {
      own.remove(own.size() - 1);
    }
    int end = Math.min(source.size(), own.size() + 1 + random.nextInt(3));
    own.addAll(source.subList(own.size(), end));
    highWatermarks[follower] = Math.min(end, highWatermarks[leader]);
    following.add(follower);
    if (end >= Math.max(highWatermarks[leader], epochStart)) {
      inSync.add(follower);
      eligible.remove(follower);
      catchingUp.remove(follower);
    }
    if (inSync.size() >= minIsr) {
      eligible.clear();
    }
  }

  private void commit() {
    if (inSync.size() >= minIsr
        && inSync.stream().allMatch(id -> id == leader || following.contains(id))) {
      int end = inSync.stream().mapToInt(id -> log(id).size()).min().orElseThrow();
      highWatermarks[leader] = Math.max(highWatermarks[leader], end);
      acknowledged.addAll(log(leader).subList(0, highWatermarks[leader]));
    }
  }

  private void removeFromIsr(int broker) {
    if (broker != leader && inSync.remove(broker) && inSync.size() < minIsr) {
      eligible.add(broker);
    }
  }

  private void elect(int broker) {
    boolean isCandidate =
        inSync.contains(broker) || (inSync.size() == 1 && eligible.contains(broker));
    if (broker == leader || !isCandidate) {
      return;
    }
    int former = leader;
    leader = broker;
    epoch++;
    epochStart = log(broker).size();
    following.clear();
    inSync.add(broker);
    eligible.remove(broker);
    removeFromIsr(former);
  }

  /** The guard starts a broker with a new disk only while another broker leads. */
  private void loseDisk(int broker) {
    if (broker != leader && random.nextInt(4) == 0) {
      log(broker).clear();
      highWatermarks[broker] = 0;
      inSync.remove(broker);
      eligible.remove(broker);
      following.remove(broker);
      catchingUp.add(broker);
    }
  }

  /** Removes a random tail, as a power cut does on a broker that does not sync. */
  void loseUnsyncedTail(int broker) {
    List<Entry> log = log(broker);
    log.subList(random.nextInt(log.size() + 1), log.size()).clear();
  }

  /** Returns a broker's log after a crash, when its stored high watermark may be outdated. */
  ReplicaLog readAfterCrash(int broker) {
    List<Entry> log = log(broker);
    int highWatermark =
        Math.max(0, Math.min(log.size(), highWatermarks[broker]) - random.nextInt(3));
    return new ReplicaLog(
        broker,
        log.size(),
        highWatermark,
        log.isEmpty() ? ReplicaLog.NO_EPOCH : log.get(log.size() - 1).epoch(),
        offset -> log.get((int) offset).epoch());
  }
}
