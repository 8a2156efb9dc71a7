package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.CommittedTopics;
import io.github.kafkak3s.compiler.cluster.RetentionRequest;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.cluster.TopicHistory;
import io.github.kafkak3s.compiler.render.NameSections;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.compiler.transition.DeclaredTopic;
import io.github.kafkak3s.compiler.transition.ParentCommit;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Memoized;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads the {@link TopicHistory} from the text of a cluster's ConfigMaps, which also works on files
 * with merge conflicts.
 */
final class TopicHistoryReader {
  /** The start of the first line in a Kafka node's properties file. */
  private static final String ROLES_LINE = "\n    process.roles=";

  private TopicHistoryReader() {}

  /** Reads the history of a bundle. The parent commits are read on first use. */
  static TopicHistory read(CommittedBundles committed, String directory) {
    Supplier<SortedMap<String, CommittedTopics>> parents = () -> {
      SortedMap<String, CommittedTopics> byId = new TreeMap<>();
      for (ParentCommit parent : committed.parents()) {
        byId.put(parent.id(), readTopics(parent.bundles().readConfigMaps(directory)));
      }
      return byId;
    };
    return new TopicHistory(
        readTopics(committed.readConfigMaps(directory)),
        new Memoized<>(parents),
        committed.confirmations());
  }

  private static CommittedTopics readTopics(Collection<String> configMaps) {
    StateFile state = StateFile.scan(configMaps);
    Map<String, List<Topic>> declarations = new HashMap<>();
    Map<String, StateLine> deletions = new HashMap<>();
    for (StateLine line : state.lines(Kind.TOPIC)) {
      if (line.isAbsent()) {
        deletions.put(line.name(), line);
      } else {
        declarations.computeIfAbsent(line.name(), name -> new ArrayList<>()).add(toTopic(line));
      }
    }
    int defaultFactor = configMaps.stream()
        .flatMap(map -> findProperty(map, "default.replication.factor").stream())
        .mapToInt(factor -> Digits.parseOrMinusOne(factor, 9))
        .max()
        .orElse(0);
    // Each pool has one ConfigMap, and the brokers of a pool have the same defaults.
    List<TopicRetention> pools = configMaps.stream()
        .filter(map -> map.contains(ROLES_LINE + "broker"))
        .map(map -> TopicRetention.ofBroker(property -> findProperty(map, property)))
        .toList();
    return new CommittedTopics(
        TopicRetention.strictestOf(pools),
        declarations,
        RetentionRequest.byTopic(state),
        highestReplicationFactors(state, defaultFactor),
        deletions,
        // The sections came in the same release as the memory.
        configMaps.stream().anyMatch(NameSections::occurInStateOf));
  }

  private static Topic toTopic(StateLine line) {
    return new Topic(
        line.name(),
        false,
        line.number(StateLine.PARTITIONS).stream().boxed().findFirst(),
        line.number(StateLine.REPLICAS).stream().boxed().findFirst(),
        DeclaredTopic.configOf(line));
  }

  /** Returns the highest replication factor that each declared topic may still have. */
  private static Map<String, Integer> highestReplicationFactors(
      StateFile state, int defaultFactor) {
    Map<String, Integer> factors = new HashMap<>();
    for (StateLine line : state.lines()) {
      if (line.kind() == Kind.SHRINK || (line.kind() == Kind.TOPIC && !line.isAbsent())) {
        int factor = line.number(line.kind() == Kind.SHRINK ? "from" : StateLine.REPLICAS)
            .orElse(defaultFactor);
        factors.merge(line.name(), factor, Math::max);
      }
    }
    return factors;
  }

  private static Optional<String> findProperty(String configMap, String property) {
    String prefix = "\n    " + property + "=";
    int start = configMap.indexOf(prefix);
    return start < 0
        ? Optional.empty()
        : configMap.substring(start + prefix.length()).lines().findFirst();
  }
}
