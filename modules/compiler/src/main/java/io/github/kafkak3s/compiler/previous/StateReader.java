package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.compiler.cluster.CommittedPlacement;
import io.github.kafkak3s.compiler.cluster.CommittedQuorumState;
import io.github.kafkak3s.compiler.cluster.CommittedTopics;
import io.github.kafkak3s.compiler.cluster.RetentionRequest;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.render.NameSections;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the quorum, the brokers and the topics from a bundle's ConfigMaps. */
final class StateReader {
  private static final String DEFAULT_FACTOR = "default.replication.factor";
  private static final List<String> INTERNAL_REPLICA_COUNTS = List.of(
      "transaction.state.log.min.isr",
      "share.coordinator.state.topic.min.isr",
      "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor",
      "share.coordinator.state.topic.replication.factor");

  private final List<NodeConfig> nodes = new ArrayList<>();
  private final StateFile state;
  private boolean hasNameSections;

  /** The properties file of one Kafka node. */
  private record NodeConfig(
      K8sObject configMap, String pod, Map<String, String> properties, SourceLocation location) {
    Optional<String> find(String name) {
      return Optional.ofNullable(properties.get(name));
    }

    boolean isBroker() {
      return CommaList.split(properties.get("process.roles")).contains("broker");
    }

    /** Returns empty if the property is not set, or is a variable that Kafka resolves. */
    Optional<Integer> number(String name) {
      try {
        return find(name)
            .filter(text -> !text.contains("${"))
            .map(String::strip)
            .map(Integer::valueOf);
      } catch (NumberFormatException e) {
        throw BundleFiles.unreadable(location, "%s of pod %s is not a number".formatted(name, pod));
      }
    }
  }

  StateReader(BundleFiles files) {
    for (K8sObject map : files.objectsOfKind("ConfigMap")) {
      BundleFiles.stringsAt(map, "data").forEach((key, value) -> readEntry(map, key, value));
    }
    state = files.desiredState();
    for (StateLine line : state.lines()) {
      if (!isReadable(line)) {
        throw BundleFiles.unreadable(
            line.location(), "this line of the provisioner's state has a missing or invalid value");
      }
    }
  }

  private void readEntry(K8sObject map, String key, YamlScalar value) {
    if (key.equals(StateFile.KEY)) {
      hasNameSections |= value.text().lines().anyMatch(NameSections::isMarker);
    } else if (key.endsWith(".properties")) {
      Map<String, String> properties = PropertiesText.parse(value.text()).toMap();
      if (properties.containsKey("process.roles")) {
        String pod = key.substring(0, key.lastIndexOf('.'));
        nodes.add(new NodeConfig(map, pod, properties, value.location()));
      }
    }
  }

  private static boolean isReadable(StateLine line) {
    return switch (line.kind()) {
      case ADDED, DRAIN, REMOVED -> line.nodeId().isPresent();
      case SHRINK -> line.number("from").isPresent();
      case REPLACES -> !RetentionRequest.in(line).isEmpty();
      case TOPIC ->
        Stream.of(StateLine.PARTITIONS, StateLine.REPLICAS)
            .filter(line.settings()::containsKey)
            .allMatch(setting -> line.number(setting).isPresent());
      default -> true;
    };
  }

  /** Reads the quorum from the objects of the pools that are still in kafka.yaml. */
  CommittedQuorumState readQuorum(List<K8sObject> statefulSets, List<K8sObject> configMaps) {
    List<NodeConfig> kept =
        nodes.stream().filter(node -> configMaps.contains(node.configMap())).toList();
    Map<String, String> voters = new HashMap<>();
    for (NodeConfig node : kept) {
      node.find("controller.quorum.voters").ifPresent(list -> voters.put(node.pod(), list));
    }
    Set<String> images = new HashSet<>();
    for (K8sObject set : statefulSets) {
      set.node()
          .mapsAt("spec", "template", "spec", "containers")
          .forEach(container -> images.add(container.textAt("image")));
      set.node()
          .mapsAt("spec", "template", "spec", "initContainers")
          .forEach(container -> images.add(container.textAt("image")));
    }
    return new CommittedQuorumState(
        voters,
        kept.stream()
            .anyMatch(node -> node.find("controller.quorum.bootstrap.servers").isPresent()),
        images,
        highest(DEFAULT_FACTOR, kept).orElse(Integer.MAX_VALUE),
        state.replicatesAllTopics());
  }

  CommittedPlacement readPlacement() {
    Map<String, Integer> brokers = new HashMap<>();
    Map<Integer, String> racks = new HashMap<>();
    for (NodeConfig node : nodes) {
      if (node.isBroker()) {
        node.number("node.id").ifPresent(id -> {
          brokers.put(node.pod(), id);
          node.find("broker.rack").ifPresent(rack -> racks.put(id, rack));
        });
      }
    }
    racks.keySet().removeAll(state.nodeIds(Kind.DRAIN));
    Map<String, Integer> internalFactors = new HashMap<>();
    for (String property : INTERNAL_REPLICA_COUNTS) {
      highest(property, nodes).ifPresent(factor -> internalFactors.put(property, factor));
    }
    Set<Integer> addedOrDraining = state.nodeIds(Kind.ADDED);
    addedOrDraining.addAll(state.nodeIds(Kind.DRAIN));
    return new CommittedPlacement(
        brokers,
        addedOrDraining,
        state.nodeIds(Kind.REMOVED),
        racks,
        !state.racks().isEmpty(),
        internalFactors,
        state.has(Kind.REPLICATE, "__consumer_offsets"));
  }

  Set<String> readCipherSuites() {
    return nodes.stream()
        .flatMap(node -> node.properties().entrySet().stream())
        .filter(property -> property.getKey().endsWith("ssl.cipher.suites"))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }

  CommittedTopics readTopics() {
    Map<String, List<Topic>> declarations = new HashMap<>();
    Map<String, StateLine> deletions = new HashMap<>();
    Map<String, Integer> highestFactors = new HashMap<>();
    int defaultFactor = highest(DEFAULT_FACTOR, nodes).orElse(0);
    for (StateLine line : state.lines(Kind.TOPIC)) {
      if (line.isAbsent()) {
        deletions.put(line.name(), line);
      } else {
        declarations.computeIfAbsent(line.name(), name -> new ArrayList<>()).add(toTopic(line));
        highestFactors.merge(
            line.name(), line.number(StateLine.REPLICAS).orElse(defaultFactor), Math::max);
      }
    }
    for (StateLine line : state.lines(Kind.SHRINK)) {
      highestFactors.merge(line.name(), line.number("from").orElseThrow(), Math::max);
    }
    List<TopicRetention> defaults = nodes.stream()
        .filter(NodeConfig::isBroker)
        .map(node -> TopicRetention.ofBroker(node::find))
        .toList();
    return new CommittedTopics(
        TopicRetention.strictestOf(defaults),
        declarations,
        RetentionRequest.byTopic(state),
        highestFactors,
        deletions,
        // The sections came in the same release as the memory.
        hasNameSections);
  }

  private static Topic toTopic(StateLine line) {
    return new Topic(
        line.name(),
        false,
        line.number(StateLine.PARTITIONS).stream().boxed().findFirst(),
        line.number(StateLine.REPLICAS).stream().boxed().findFirst(),
        line.topicConfig());
  }

  private static Optional<Integer> highest(String property, List<NodeConfig> configs) {
    return configs.stream().flatMap(node -> node.number(property).stream()).max(Integer::compare);
  }
}
