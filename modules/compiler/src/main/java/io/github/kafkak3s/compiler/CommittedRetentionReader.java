package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.CommittedRetention;
import io.github.kafkak3s.compiler.cluster.RetentionRequest;
import io.github.kafkak3s.compiler.transition.DeclaredTopic;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the {@link CommittedRetention} from the text of a cluster's ConfigMaps, which also works on
 * files with merge conflicts.
 */
final class CommittedRetentionReader {
  /** The start of the first line in a Kafka node's properties file. */
  private static final String ROLES_LINE = "\n    process.roles=";

  private CommittedRetentionReader() {}

  static CommittedRetention read(Collection<String> configMaps) {
    StateFile state = StateFile.scan(configMaps);
    Map<String, List<Map<String, String>>> configs = new HashMap<>();
    for (StateLine line : state.lines(StateLine.Kind.TOPIC)) {
      if (!line.isAbsent()) {
        configs
            .computeIfAbsent(line.name(), name -> new ArrayList<>())
            .add(DeclaredTopic.configOf(line));
      }
    }
    // Each pool has one ConfigMap, and the brokers of a pool have the same defaults.
    List<TopicRetention> pools = configMaps.stream()
        .filter(map -> map.contains(ROLES_LINE + "broker"))
        .map(map -> TopicRetention.ofBroker(property -> findProperty(map, property)))
        .toList();
    return new CommittedRetention(
        TopicRetention.strictestOf(pools), configs, RetentionRequest.byTopic(state));
  }

  private static Optional<String> findProperty(String configMap, String property) {
    String prefix = "\n    " + property + "=";
    int start = configMap.indexOf(prefix);
    return start < 0
        ? Optional.empty()
        : configMap.substring(start + prefix.length()).lines().findFirst();
  }
}
