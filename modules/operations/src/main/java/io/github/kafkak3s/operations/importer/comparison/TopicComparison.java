package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.TopicFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares topics. Their partitions and replication are compared with the brokers' defaults
 * applied.
 */
final class TopicComparison {
  private static final String PARTITIONS = "partitions";
  static final String REPLICATION_FACTOR = "replicationFactor";

  private TopicComparison() {}

  static List<Difference> compare(ClusterFacts before, ClusterFacts after) {
    List<Difference> differences = new ArrayList<>();
    for (String topic : ClusterComparison.keysOf(before.topics(), after.topics())) {
      List<String> path = List.of("spec", "topics", topic);
      if (!after.topics().containsKey(topic)) {
        differences.add(new Difference(Harm.MISSING, path, "Topics that were not imported", topic));
      } else if (!before.topics().containsKey(topic)) {
        differences.add(new Difference(Harm.OTHER, path, "New topics", topic));
      } else {
        differences.addAll(compareCounts(topic, before, after));
        differences.addAll(compareConfig(topic, before, after));
      }
    }
    return differences;
  }

  private static List<Difference> compareCounts(
      String topic, ClusterFacts before, ClusterFacts after) {
    List<Difference> differences = new ArrayList<>();
    for (String field : List.of(PARTITIONS, REPLICATION_FACTOR)) {
      String old = counts(before, topic).get(field);
      String imported = counts(after, topic).get(field);
      if (!old.equals(imported)) {
        Harm harm = field.equals(PARTITIONS)
            ? Harm.CLIENTS
            : SettingComparison.harmIfLowered(old, imported);
        differences.add(new Difference(
            harm,
            List.of("spec", "topics", topic, field),
            Difference.describeChange("Topics whose " + field, old, imported),
            topic));
      }
    }
    return differences;
  }

  private static Map<String, String> counts(ClusterFacts cluster, String name) {
    TopicFacts topic = cluster.topics().get(name);
    return Map.of(
        PARTITIONS,
        countOrDefault(topic.partitions(), cluster, "num.partitions"),
        REPLICATION_FACTOR,
        countOrDefault(topic.replicationFactor(), cluster, "default.replication.factor"));
  }

  private static String countOrDefault(
      Optional<Long> count, ClusterFacts cluster, String property) {
    return count
        .map(String::valueOf)
        .or(() -> cluster.brokers().stream()
            .findFirst()
            .map(broker -> broker.settings().effectiveValue(property)))
        .orElse(Settings.UNSET);
  }

  private static List<Difference> compareConfig(
      String topic, ClusterFacts before, ClusterFacts after) {
    Map<String, String> oldConfig = before.topics().get(topic).config();
    Map<String, String> newConfig = after.topics().get(topic).config();
    OptionCatalogue catalogue = after.nodes().get(0).settings().catalogue();
    List<Difference> differences = new ArrayList<>();
    for (String name : ClusterComparison.keysOf(oldConfig, newConfig)) {
      Optional<KafkaOption> option = catalogue.findProperty(OptionScope.TOPIC, name);
      String old = Settings.normalize(option, oldConfig.getOrDefault(name, Settings.UNSET));
      String imported = Settings.normalize(option, newConfig.getOrDefault(name, Settings.UNSET));
      if (!old.equals(imported)) {
        differences.add(new Difference(
            SettingComparison.harmOf(option, old, imported),
            List.of("spec", "topics", topic, "config", name),
            Difference.describeChange(
                "Topics whose " + name,
                Settings.display(option, old),
                Settings.display(option, imported)),
            topic));
      }
    }
    return differences;
  }
}
