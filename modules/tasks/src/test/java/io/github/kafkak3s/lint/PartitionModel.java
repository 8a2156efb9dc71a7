package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A small model of the partitions in a running cluster. It follows deployed manifests as Kafka and
 * the provisioner do, and uses nothing of the failure proof.
 */
final class PartitionModel {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String UNCLEAN = "unclean.leader.election.enable";
  private static final int PARTITIONS = 8;

  /** A topic with its config overrides, and the brokers of each partition. */
  record Topic(String name, Map<String, String> config, List<List<Integer>> partitions) {}

  private final Random random;
  private final Map<String, Topic> topics = new TreeMap<>();
  private final Map<Integer, String> racks = new TreeMap<>();
  private final Set<Integer> leaving = new TreeSet<>();
  private int clusterMinIsr;

  PartitionModel(Random random) {
    this.random = random;
  }

  Collection<Topic> topics() {
    return topics.values();
  }

  /** Applies a bundle. Afterwards, a client creates a topic with the default settings. */
  void deploy(ManifestModel bundle) {
    KafkaNodeConfig config = bundle.clusters().get(0).controllers().get(0).declaredConfig();
    List<String[]> state = StateFile.of(bundle.set().ofKind("ConfigMap")).lines().stream()
        .map(line -> line.text().split(" "))
        .toList();
    Set<Integer> formerBrokers = Set.copyOf(racks.keySet());
    racks.clear();
    bundle
        .clusters()
        .get(0)
        .brokers()
        .forEach(broker -> racks.put(
            broker.nodeId().orElseThrow(),
            broker.declaredConfig().value("broker.rack").orElse("")));
    leaving.clear();
    linesOf(state, "drain").forEach(line -> leaving.add(Integer.valueOf(line[1])));
    // A running cluster keeps its minimum, unless the provisioner changes it.
    if (topics.isEmpty() || !linesOf(state, "default").isEmpty()) {
      clusterMinIsr = number(config, MIN_ISR);
    }
    int defaultFactor = number(config, "default.replication.factor");
    create("__consumer_offsets", number(config, "offsets.topic.replication.factor"), Map.of());
    create(
        "__transaction_state",
        number(config, "transaction.state.log.replication.factor"),
        Map.of(MIN_ISR, config.value("transaction.state.log.min.isr").orElseThrow()));
    for (String[] line : linesOf(state, "topic")) {
      Map<String, String> settings = settingsOf(line);
      create(
          line[1],
          Integer.parseInt(settings.getOrDefault("replicas", "" + defaultFactor)),
          Map.of());
      topics.get(line[1]).config().clear();
      topics.get(line[1]).config().putAll(settings);
    }
    topics.values().forEach(topic -> moveReplicas(topic, state, formerBrokers));
    create("client-" + topics.size(), defaultFactor, Map.of());
  }

  private static int number(KafkaNodeConfig config, String property) {
    return config.longValue(property).orElseThrow().intValue();
  }

  private static List<String[]> linesOf(List<String[]> state, String kind) {
    return state.stream().filter(line -> line[0].equals(kind)).toList();
  }

  private static Optional<Map<String, String>> find(
      List<String[]> state, String kind, String name) {
    return linesOf(state, kind).stream()
        .filter(line -> line[1].equals(name))
        .findFirst()
        .map(PartitionModel::settingsOf);
  }

  private static Map<String, String> settingsOf(String[] line) {
    Map<String, String> settings = new TreeMap<>();
    for (String token : line) {
      if (token.contains("=")) {
        settings.put(
            token.substring(0, token.indexOf('=')), token.substring(token.indexOf('=') + 1));
      }
    }
    return settings;
  }

  private void create(String name, int factor, Map<String, String> config) {
    if (!topics.containsKey(name) && factor <= racks.size()) {
      List<List<Integer>> partitions = new ArrayList<>();
      for (int i = 0; i < PARTITIONS; i++) {
        partitions.add(new ArrayList<>());
        fill(partitions.get(i), factor);
      }
      topics.put(name, new Topic(name, new TreeMap<>(config), partitions));
    }
  }

  private void moveReplicas(Topic topic, List<String[]> state, Set<Integer> formerBrokers) {
    Optional<Map<String, String>> declared = find(state, "topic", topic.name());
    Optional<Map<String, String>> replicated =
        find(state, "replicate", topic.name()).or(() -> find(state, "replicate", "*"));
    replicated
        .map(line -> line.get(MIN_ISR))
        .ifPresent(value -> topic.config().put(MIN_ISR, value));
    int wanted = declared
        .map(line -> line.get("replicas"))
        .or(() -> declared
            .flatMap(any -> linesOf(state, "factor").stream().findFirst())
            .map(line -> line[1]))
        .or(() -> replicated.map(line -> line.get("replicas")))
        .map(Integer::valueOf)
        .orElse(0);
    boolean shrinks = find(state, "shrink", topic.name()).isPresent();
    for (List<Integer> replicas : topic.partitions()) {
      int factor = shrinks ? wanted : Math.max(wanted, replicas.size());
      if (!linesOf(state, "rack").isEmpty()) {
        replicas.clear();
      }
      replicas.removeIf(id -> leaving.contains(id) || !racks.containsKey(id));
      while (replicas.size() > factor) {
        replicas.remove(
            Collections.max(replicas, Comparator.comparing(id -> countInRack(id, replicas))));
      }
      fill(replicas, factor);
      if (!state.isEmpty()) {
        shareWithNewBrokers(replicas, formerBrokers);
      }
    }
  }

  /** A new broker takes over some replicas, but never makes a partition's spread less even. */
  private void shareWithNewBrokers(List<Integer> replicas, Set<Integer> formerBrokers) {
    for (int id : racks.keySet()) {
      Integer from = replicas.get(random.nextInt(replicas.size()));
      boolean isNew =
          !formerBrokers.contains(id) && !replicas.contains(id) && !leaving.contains(id);
      if (isNew
          && random.nextBoolean()
          && (racks.get(id).equals(racks.get(from))
              || countInRack(id, replicas) < countInRack(from, replicas))) {
        replicas.set(replicas.indexOf(from), id);
      }
    }
  }

  /** Adds random brokers of the racks with the fewest replicas. A draining broker comes last. */
  private void fill(List<Integer> replicas, int factor) {
    List<Integer> free = new ArrayList<>(racks.keySet());
    free.removeAll(replicas);
    Collections.shuffle(free, random);
    while (replicas.size() < factor && !free.isEmpty()) {
      Integer next = Collections.min(
          free,
          Comparator.<Integer, Boolean>comparing(leaving::contains)
              .thenComparing(id -> countInRack(id, replicas)));
      free.remove(next);
      replicas.add(next);
    }
  }

  private long countInRack(int broker, List<Integer> replicas) {
    return replicas.stream()
        .filter(id -> racks.get(id).equals(racks.get(broker)))
        .count();
  }

  /**
   * Returns every set of brokers that the failure of so many Kubernetes nodes or zones takes down.
   */
  List<Set<Integer>> failures(int count, boolean ofZones) {
    List<Set<Integer>> failures = List.of(Set.of());
    for (int i = 0; i < count; i++) {
      Set<Set<Integer>> larger = new LinkedHashSet<>();
      for (Set<Integer> failed : failures) {
        racks.forEach((id, rack) -> {
          Set<Integer> next = new TreeSet<>(failed);
          racks.keySet().stream()
              .filter(other -> other.equals(id) || ofZones && racks.get(other).equals(rack))
              .forEach(next::add);
          larger.add(next);
        });
      }
      failures = List.copyOf(larger);
    }
    return failures;
  }

  private int minIsrOf(Topic topic, List<Integer> replicas) {
    return Math.min(
        replicas.size(),
        Integer.parseInt(topic.config().getOrDefault(MIN_ISR, "" + clusterMinIsr)));
  }

  boolean stopsWrites(Topic topic, Set<Integer> failed) {
    return topic.partitions().stream()
        .anyMatch(
            replicas -> replicas.stream().filter(id -> !failed.contains(id)).count()
                < minIsrOf(topic, replicas));
  }

  /**
   * Returns whether a record can be lost that was acknowledged while the other replicas were
   * behind. Either all its replicas fail, or its leader fails and a replica without the record is
   * elected.
   */
  boolean losesRecords(Topic topic, Set<Integer> failed) {
    boolean isUnclean = Boolean.parseBoolean(topic.config().get(UNCLEAN));
    for (List<Integer> replicas : topic.partitions()) {
      long lost = replicas.stream().filter(failed::contains).count();
      int minIsr = minIsrOf(topic, replicas);
      if (lost >= minIsr || isUnclean && lost > 0 && minIsr < replicas.size()) {
        return true;
      }
    }
    return false;
  }
}
