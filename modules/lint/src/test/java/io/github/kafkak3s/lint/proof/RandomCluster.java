package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;

/** A small random cluster of at most six pods on at most three hosts. */
final class RandomCluster {
  private static final int MAX_PODS = 6;
  private static final int PARTITIONS = 1_000;

  /** A workload, whose pods are identical except for their racks. */
  private record RandomWorkload(
      boolean isBroker, boolean isVoter, boolean isVolatile, int zone, int rolling, int budget) {}

  private record Pod(String name, int workloadIndex, Optional<String> rack) {}

  private final Random random;
  private final List<RandomWorkload> makers = new ArrayList<>();
  private final List<Pod> pods = new ArrayList<>();
  private final List<Integer> zoneOfHost = new ArrayList<>();
  private final boolean isKnown;
  private final int zones;
  private final int[] evictable;
  private final boolean[][] apart;
  private final boolean[][] zoneConflicts;
  private final int[] hostCap;
  private final boolean isErased;
  private final List<TopicGroup> topics = new ArrayList<>();

  RandomCluster(long seed, boolean isKnown) {
    this.random = new Random(seed);
    this.isKnown = isKnown;
    this.zones = isKnown ? random.nextInt(3) : 0;
    int budgets = random.nextInt(3);
    int workloads = 1 + random.nextInt(3);
    int racks = random.nextInt(4);
    for (int i = 0; i < workloads; i++) {
      boolean isBroker = i == 0 || random.nextBoolean();
      makers.add(new RandomWorkload(
          isBroker,
          i == 0 && workloads == 1 || !isBroker || random.nextBoolean(),
          random.nextInt(4) == 0,
          zones > 0 && random.nextInt(3) == 0 ? random.nextInt(zones) : -1,
          random.nextInt(5) == 0 ? 2 : random.nextInt(5) == 0 ? 0 : 1,
          random.nextInt(budgets + 2) - 2));
      int count = 1 + random.nextInt(workloads == 1 ? 5 : workloads == 2 ? 3 : 2);
      for (int j = 0; j < count && pods.size() < MAX_PODS; j++) {
        int rack = random.nextInt(racks + 1);
        pods.add(new Pod(
            "w" + i + "-" + j,
            i,
            rack == 0 || !isBroker ? Optional.empty() : Optional.of("r" + rack)));
      }
    }
    this.evictable = random.ints(budgets, 0, 4).toArray();
    this.apart = randomSymmetricRelation(workloads, 2);
    this.zoneConflicts = randomSymmetricRelation(workloads, 6);
    this.hostCap = random.ints(workloads, 1, 6).toArray();
    int hosts = isKnown ? 1 + random.nextInt(3) : 0;
    for (int i = 0; i < hosts; i++) {
      // Give every zone at least one host.
      zoneOfHost.add(i < zones ? i : random.nextInt(zones + 1) - 1);
    }
    this.isErased = random.nextBoolean();
    int kindsOfTopics = 1 + random.nextInt(2);
    for (int i = 0; i < kindsOfTopics; i++) {
      int factor = 1 + random.nextInt(countBrokers() + (random.nextInt(20) == 0 ? 1 : 0));
      topics.add(new TopicGroup("topics " + i, factor, 1 + random.nextInt(factor + 1)));
    }
  }

  private boolean[][] randomSymmetricRelation(int size, int rarity) {
    boolean[][] relation = new boolean[size][size];
    for (int i = 0; i < size; i++) {
      for (int j = i; j < size; j++) {
        relation[i][j] = random.nextInt(rarity) == 0;
        relation[j][i] = relation[i][j];
      }
    }
    return relation;
  }

  private int countBrokers() {
    return (int)
        pods.stream().filter(pod -> makers.get(pod.workloadIndex()).isBroker()).count();
  }

  private int countUsedZones() {
    return zoneOfHost.stream().mapToInt(zone -> zone + 1).max().orElse(0);
  }

  /** Returns the minimal failures that the failure model computes for this cluster. */
  Map<Capability, Map<FailureType, MinimalFailure>> computeWithFailureModel() {
    Map<Pod, List<String>> alike = new LinkedHashMap<>();
    pods.forEach(pod -> alike
        .computeIfAbsent(new Pod("", pod.workloadIndex(), pod.rack()), key -> new ArrayList<>())
        .add(pod.name()));
    List<Optional<String>> racks = new ArrayList<>();
    List<PodGroup> kinds = new ArrayList<>();
    alike.forEach((pod, names) -> {
      RandomWorkload maker = makers.get(pod.workloadIndex());
      if (maker.isBroker() && !racks.contains(pod.rack())) {
        racks.add(pod.rack());
      }
      kinds.add(new PodGroup(
          names,
          maker.isBroker(),
          false,
          maker.isVoter(),
          racks.indexOf(pod.rack()),
          pod.workloadIndex(),
          maker.isVolatile(),
          maker.budget()));
    });
    return Proof.computeSmallestFailures(new FailureModel(
        kinds,
        topology(kinds),
        makers.stream().mapToInt(RandomWorkload::rolling).toArray(),
        evictable,
        Optional.of(topics),
        OptionalInt.of((int) pods.stream()
            .filter(pod -> makers.get(pod.workloadIndex()).isVoter())
            .count()),
        Optional.of(isErased),
        true));
  }

  private Topology topology(List<PodGroup> podGroups) {
    List<Topology.NodeGroup> hosts = new ArrayList<>();
    if (isKnown) {
      zoneOfHost.stream()
          .distinct()
          .sorted()
          .forEach(zone -> hosts.add(new Topology.NodeGroup(
              zone, (int) zoneOfHost.stream().filter(zone::equals).count())));
    } else {
      hosts.add(new Topology.NodeGroup(-1, Topology.UNLIMITED));
    }
    long[] runsOn = new long[podGroups.size()];
    long[] byHost = new long[podGroups.size()];
    long[] byZone = new long[podGroups.size()];
    List<Topology.PodLimit> caps = new ArrayList<>();
    for (int kind = 0; kind < podGroups.size(); kind++) {
      int maker = podGroups.get(kind).workload();
      for (int i = 0; i < hosts.size(); i++) {
        int zone = makers.get(maker).zone();
        runsOn[kind] |= zone < 0 || zone == hosts.get(i).zone() ? 1L << i : 0;
      }
      long same = 0;
      for (int other = 0; other < podGroups.size(); other++) {
        int others = podGroups.get(other).workload();
        byHost[kind] |= apart[maker][others] ? 1L << other : 0;
        byZone[kind] |= zoneConflicts[maker][others] ? 1L << other : 0;
        same |= others == maker ? 1L << other : 0;
      }
      caps.add(new Topology.PodLimit(same, hostCap[maker]));
    }
    List<String> names = java.util.stream.IntStream.range(0, countUsedZones())
        .mapToObj(zone -> "z" + zone)
        .toList();
    return new Topology(hosts, names, isKnown, runsOn, byHost, byZone, caps, List.of());
  }

  /** Finds the minimal failures by brute force, on the cluster's known hosts. */
  Map<Capability, Map<FailureType, Integer>> computeByBruteForce() {
    return computeByBruteForce(zoneOfHost);
  }

  /** Finds the minimal failures by brute force, on the given number of hosts. */
  Map<Capability, Map<FailureType, Integer>> computeByBruteForceOnHosts(int hosts) {
    return computeByBruteForce(java.util.Collections.nCopies(hosts, -1));
  }

  private Map<Capability, Map<FailureType, Integer>> computeByBruteForce(
      List<Integer> zonesOfHosts) {
    List<Boolean> isBroker =
        pods.stream().map(pod -> makers.get(pod.workloadIndex()).isBroker()).toList();
    List<BruteForceProver.Topic> placed = new ArrayList<>();
    List<Optional<String>> racks = new ArrayList<>();
    List<Integer> podOfBroker = new ArrayList<>();
    for (int pod = 0; pod < pods.size(); pod++) {
      if (isBroker.get(pod)) {
        racks.add(pods.get(pod).rack());
        podOfBroker.add(pod);
      }
    }
    for (TopicGroup each : topics) {
      Set<Integer> sets = new LinkedHashSet<>();
      if (each.replicas() <= racks.size()) {
        for (int set : KafkaPlacer.placeReplicas(racks, each.replicas(), PARTITIONS, random)) {
          int bits = 0;
          for (int broker = 0; broker < racks.size(); broker++) {
            bits |= (set >>> broker & 1) << podOfBroker.get(broker);
          }
          sets.add(bits);
        }
      }
      placed.add(new BruteForceProver.Topic(each.minIsr(), sets));
    }
    return new BruteForceProver(
            toBitMask(pods.stream()
                .map(pod -> makers.get(pod.workloadIndex()).isVoter())
                .toList()),
            toBitMask(isBroker),
            toBitMask(pods.stream()
                .map(pod -> makers.get(pod.workloadIndex()).isVolatile())
                .toList()),
            placed,
            isErased)
        .findSmallestFailures(
            possibleRollingRestarts(), validAssignments(zonesOfHosts), zonesOfHosts);
  }

  private static int toBitMask(List<Boolean> flags) {
    int bits = 0;
    for (int i = 0; i < flags.size(); i++) {
      bits |= flags.get(i) ? 1 << i : 0;
    }
    return bits;
  }

  /** Returns every set of pods that a rolling update may restart at once. */
  private Set<Integer> possibleRollingRestarts() {
    Set<Integer> rolls = new LinkedHashSet<>();
    for (int set = 0; set < 1 << pods.size(); set++) {
      int[] count = countPodsBy(set, makers.size(), pod -> pod.workloadIndex());
      boolean isAllowed = true;
      for (int maker = 0; maker < count.length; maker++) {
        isAllowed &= count[maker] <= makers.get(maker).rolling();
      }
      if (isAllowed) {
        rolls.add(set);
      }
    }
    return rolls;
  }

  private int[] countPodsBy(int set, int size, java.util.function.ToIntFunction<Pod> index) {
    int[] counts = new int[size];
    for (int pod = 0; pod < pods.size(); pod++) {
      int at = index.applyAsInt(pods.get(pod));
      if (at >= 0) {
        counts[at] += set >>> pod & 1;
      }
    }
    return counts;
  }

  /**
   * Returns every valid assignment of pods to hosts. Each also lists the pods that a drain may
   * evict.
   */
  private List<BruteForceProver.PodAssignment> validAssignments(List<Integer> zonesOfHosts) {
    List<BruteForceProver.PodAssignment> found = new ArrayList<>();
    collectAssignments(0, new int[zonesOfHosts.size()], zonesOfHosts, found);
    return found;
  }

  private void collectAssignments(
      int pod,
      int[] podsByHost,
      List<Integer> zonesOfHosts,
      List<BruteForceProver.PodAssignment> found) {
    if (pod == pods.size()) {
      found.add(
          new BruteForceProver.PodAssignment(podsByHost.clone(), possibleEvictions(podsByHost)));
      return;
    }
    for (int host = 0; host < podsByHost.length; host++) {
      if (mayRunOnHost(pod, host, podsByHost, zonesOfHosts)) {
        podsByHost[host] |= 1 << pod;
        collectAssignments(pod + 1, podsByHost, zonesOfHosts, found);
        podsByHost[host] &= ~(1 << pod);
      }
    }
  }

  private boolean mayRunOnHost(int pod, int host, int[] podsByHost, List<Integer> zonesOfHosts) {
    int maker = pods.get(pod).workloadIndex();
    int zone = zonesOfHosts.get(host);
    boolean mayRun = makers.get(maker).zone() < 0 || makers.get(maker).zone() == zone;
    int together = 1;
    for (int other = 0; other < pod; other++) {
      int others = pods.get(other).workloadIndex();
      boolean isHere = (podsByHost[host] >>> other & 1) != 0;
      together += isHere && others == maker ? 1 : 0;
      mayRun &= !isHere || !apart[maker][others];
      for (int i = 0; i < podsByHost.length; i++) {
        boolean isInZone = zone >= 0 && zonesOfHosts.get(i) == zone;
        mayRun &= !isInZone || (podsByHost[i] >>> other & 1) == 0 || !zoneConflicts[maker][others];
      }
    }
    return mayRun && together <= hostCap[maker];
  }

  private Set<Integer> possibleEvictions(int[] podsByHost) {
    Set<Integer> drains = new LinkedHashSet<>();
    for (int host : podsByHost) {
      for (int set = host; ; set = set - 1 & host) {
        int[] count = countPodsBy(
            set, evictable.length, pod -> makers.get(pod.workloadIndex()).budget());
        int[] bound = countPodsBy(
            set,
            1,
            pod -> makers.get(pod.workloadIndex()).budget() == PodGroup.SEVERAL_BUDGETS ? 0 : -1);
        boolean isAllowed = bound[0] == 0;
        for (int budget = 0; budget < count.length; budget++) {
          isAllowed &= count[budget] <= evictable[budget];
        }
        if (isAllowed) {
          drains.add(set);
        }
        if (set == 0) {
          break;
        }
      }
    }
    return drains;
  }

  @Override
  public String toString() {
    return makers + "\n" + pods + "\nhosts in zones " + zoneOfHost + (isKnown ? "" : " (unknown)")
        + "\nevictable " + Arrays.toString(evictable) + "\napart "
        + Arrays.deepToString(apart) + "\napart by zone " + Arrays.deepToString(zoneConflicts)
        + "\ncaps " + Arrays.toString(hostCap) + "\nerased " + isErased + "\n" + topics;
  }
}
