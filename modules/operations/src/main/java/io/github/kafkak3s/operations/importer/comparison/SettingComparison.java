package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.compiler.cluster.ComputedOptions;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the effective config properties of Kafka nodes, including those that only the plugin
 * sets.
 */
final class SettingComparison {
  private static final Pattern DELETES_RECORDS = Pattern.compile(
      "(.*\\.)?(retention\\.(ms|minutes|hours|bytes)|cleanup\\.policy|compaction\\.lag\\.ms)|remote\\..*enable");
  static final Pattern REPLICATION =
      Pattern.compile(".*(replication\\.factor|min\\.insync\\.replicas|min\\.isr)");

  private SettingComparison() {}

  static List<Difference> compare(ClusterFacts before, ClusterFacts after) {
    Set<String> names = namesSetOn(before.brokers());
    names.addAll(namesSetOn(after.brokers()));
    List<Difference> differences = compare("", names, before.brokers(), after.brokers());
    // Controllers ignore most properties, so compare only the properties that were set for them.
    Set<String> controllerNames = namesSetOn(before.dedicatedControllers());
    controllerNames.removeIf(name ->
        valuesOf(name, before.dedicatedControllers()).equals(valuesOf(name, before.brokers())));
    differences.addAll(compare(
        "On the controllers, ",
        controllerNames,
        before.dedicatedControllers(),
        after.dedicatedControllers()));
    return differences;
  }

  private static List<Difference> compare(
      String prefix, Set<String> names, List<NodeFacts> before, List<NodeFacts> after) {
    List<Difference> differences = new ArrayList<>();
    if (before.isEmpty() || after.isEmpty()) {
      return differences;
    }
    for (String name : names) {
      String old = valuesOf(name, before);
      String imported = valuesOf(name, after);
      if (!old.equals(imported)) {
        Optional<KafkaOption> option = after
            .get(0)
            .settings()
            .catalogue()
            .findBrokerProperty(ListenerOption.withoutPrefixOfLimit(name));
        // Kafka cannot create an internal topic with more replicas than brokers, so lowering such a
        // value loses nothing.
        boolean wasUnusable = REPLICATION.matcher(name).matches()
            && KafkaNodeConfig.parseLong(old).orElse(0L) > before.size();
        differences.add(new Difference(
            wasUnusable ? Harm.OTHER : harmOf(option, old, imported),
            List.of("spec", "config", name),
            Difference.describeChange(
                prefix + name, Settings.display(option, old), Settings.display(option, imported))));
      }
    }
    return differences;
  }

  /**
   * Returns the properties that are set, except for the addresses, paths and credentials that the
   * compiler generates.
   */
  private static Set<String> namesSetOn(List<NodeFacts> nodes) {
    Set<String> names = new TreeSet<>();
    nodes.forEach(node -> names.addAll(node.settings().values().keySet()));
    names.removeIf(name -> ComputedOptions.controllingFieldOf(name).isPresent());
    names.removeAll(SecurityOptions.certificateProperties().keySet());
    return names;
  }

  private static String valuesOf(String name, List<NodeFacts> nodes) {
    return nodes.stream()
        .map(node -> node.settings().effectiveValue(name))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" or "));
  }

  static Harm harmOf(Optional<KafkaOption> option, String before, String after) {
    String name = option.map(KafkaOption::name).orElse("");
    if (DELETES_RECORDS.matcher(name).matches()) {
      return after.equals("-1") ? Harm.OTHER : Harm.DATA_LOSS;
    }
    return REPLICATION.matcher(name).matches() ? harmIfLowered(before, after) : Harm.OTHER;
  }

  /**
   * Rates a changed replica count. A count that is not a number is assumed to be the minimum, 1.
   */
  static Harm harmIfLowered(String before, String after) {
    return KafkaNodeConfig.parseLong(after).orElse(1L)
            < KafkaNodeConfig.parseLong(before).orElse(1L)
        ? Harm.DATA_LOSS
        : Harm.OTHER;
  }
}
