package io.github.kafkak3s.operations.importer;

import static io.github.kafkak3s.operations.importer.KafkaYamlComposer.CONFIG;
import static io.github.kafkak3s.operations.importer.KafkaYamlComposer.POOLS;
import static io.github.kafkak3s.operations.importer.KafkaYamlComposer.SPEC;

import io.github.kafkak3s.compiler.cluster.Replication;
import io.github.kafkak3s.compiler.cluster.Replication.Setting;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import io.github.kafkak3s.operations.importer.comparison.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Corrects the replication factors and ISR minimums of a draft that lint would reject, with the
 * least loss of durability. It adds replicas to keep a minimum, and lowers a value only as far as
 * the number of brokers requires. Leaving such a value out could apply a weaker default.
 */
final class ReplicationFields {
  private static final String MIN_ISR = "min.insync.replicas";

  private final KafkaYamlDraft draft;
  private final ImportedCluster cluster;
  private final Settings old;
  private final int brokers;
  private final Map<List<String>, String> rulesByField = new HashMap<>();

  private ReplicationFields(KafkaYamlDraft draft, ImportedCluster cluster, Settings old) {
    this.draft = draft;
    this.cluster = cluster;
    this.old = old;
    this.brokers = keysAt(List.of(SPEC, POOLS)).stream()
        .filter(pool -> !List.of(Role.CONTROLLER.configValue())
            .equals(draft.valueAt(List.of(SPEC, POOLS, pool, "roles"))))
        .mapToInt(pool -> (Integer) draft.valueAt(List.of(SPEC, POOLS, pool, "replicas")))
        .sum();
  }

  /** Corrects the draft, and returns the id of the rule that required each changed field. */
  static Map<List<String>, String> fitToBrokers(KafkaYamlDraft draft, ImportedCluster cluster) {
    return cluster.source().nodes().stream()
        .filter(NodeFacts::isBroker)
        .findFirst()
        .map(broker -> new ReplicationFields(draft, cluster, broker.settings()))
        // For one broker, the defaults are the only possible values.
        .filter(fields -> fields.brokers > 1)
        .map(ReplicationFields::fitAll)
        .orElse(Map.of());
  }

  private Map<List<String>, String> fitAll() {
    List<String> shared = List.of(SPEC, CONFIG);
    fitConfig(shared);
    Setting defaults = effectiveSettings(shared).get(0);
    int highestMinIsr = 1;
    for (String pool : keysAt(List.of(SPEC, POOLS))) {
      List<String> config = List.of(SPEC, POOLS, pool, CONFIG);
      fitConfig(config);
      highestMinIsr = Math.max(highestMinIsr, effectiveSettings(config).get(0).minIsr());
    }
    for (String topic : cluster.topics().keySet()) {
      fitTopic(topic, defaults.factor(), highestMinIsr);
    }
    return rulesByField;
  }

  private void fitConfig(List<String> config) {
    // Changing the default factor changes the defaults of the later settings.
    for (int i = 0; i < effectiveSettings(config).size(); i++) {
      Setting setting = effectiveSettings(config).get(i);
      List<String> factorPath = child(config, setting.factorOption());
      List<String> minIsrPath = child(config, setting.minIsrOption());
      long minIsr = parse(mergedConfig(config).get(setting.minIsrOption()))
          .orElse(Math.min(oldValue(setting.minIsrOption()), oldValue(setting.factorOption())));
      if (minIsr >= brokers && draft.valueAt(minIsrPath) != null) {
        lowerMinIsr(minIsrPath, minIsr);
      }
      minIsr = Math.min(minIsr, brokers - 1);
      fitFactor(factorPath, setting.factor(), minIsr);
      if (effectiveSettings(config).get(i).minIsr() < minIsr) {
        draft.put(minIsr, minIsrPath);
      }
    }
  }

  private void fitTopic(String topic, long defaultFactor, long defaultMinIsr) {
    List<String> factorPath = List.of(SPEC, "topics", topic, "replicationFactor");
    List<String> minIsrPath = List.of(SPEC, "topics", topic, CONFIG, MIN_ISR);
    long factor = parse(draft.valueAt(factorPath)).filter(own -> own > 0).orElse(defaultFactor);
    // A topic with one replica has never had the brokers' minimum.
    long minIsr = parse(draft.valueAt(minIsrPath)).orElse(factor == 1 ? 1 : defaultMinIsr);
    if (minIsr >= brokers && draft.valueAt(minIsrPath) != null) {
      lowerMinIsr(minIsrPath, minIsr);
    }
    fitFactor(factorPath, factor, Math.min(minIsr, brokers - 1));
  }

  private void lowerMinIsr(List<String> path, long minIsr) {
    draft.put(brokers - 1L, path);
    rulesByField.put(path, "KK3501");
    draft.addComment(
        "%s was lowered from %s to %s, so that writes continue while one of the %s brokers restarts (KK3501). An acknowledged record can now be on fewer disks."
            .formatted(nameOf(path), minIsr, brokers - 1, brokers),
        path);
  }

  private void fitFactor(List<String> path, long factor, long minIsr) {
    if (factor > brokers) {
      draft.put((long) brokers, path);
      rulesByField.put(path, "KK3006");
      draft.addComment(
          "%s was lowered from %s to the number of brokers (KK3006)."
              .formatted(nameOf(path), factor),
          path);
    } else if (minIsr > 1 && factor <= minIsr) {
      draft.put(minIsr + 1, path);
      rulesByField.put(path, "KK3501");
      draft.addComment(
          "%s was raised to %s, so that writes with a minimum ISR of %s continue while a broker restarts (KK3501)."
              .formatted(nameOf(path), minIsr + 1, minIsr),
          path);
    }
  }

  /** Returns the values that the compiler would use with the cluster's or a pool's config. */
  private List<Setting> effectiveSettings(List<String> config) {
    return Replication.of(old.catalogue().release(), brokers, mergedConfig(config))
        .settings();
  }

  private Map<String, String> mergedConfig(List<String> config) {
    Map<String, String> values = new HashMap<>();
    for (List<String> path : List.of(List.of(SPEC, CONFIG), config)) {
      keysAt(path)
          .forEach(name -> values.put(name, draft.valueAt(child(path, name)).toString()));
    }
    return values;
  }

  private long oldValue(String property) {
    return parse(old.effectiveValue(property)).orElse(1L);
  }

  private List<String> keysAt(List<String> path) {
    return draft.valueAt(path) instanceof Map<?, ?> map
        ? map.keySet().stream().map(String::valueOf).toList()
        : List.of();
  }

  private static Optional<Long> parse(Object value) {
    return KafkaNodeConfig.parseLong(String.valueOf(value));
  }

  private static List<String> child(List<String> path, String name) {
    return Stream.concat(path.stream(), Stream.of(name)).toList();
  }

  private static String nameOf(List<String> path) {
    return path.get(path.size() - 1);
  }
}
