package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;
import static io.github.kafkak3s.core.diagnostics.TopicRules.UNKNOWN_OPTION;

import io.github.kafkak3s.compiler.spec.GroupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Resolves the declared groups, and reports settings that the brokers would reject. */
record GroupResolver(OptionCatalogue catalogue, List<Pool> pools, Findings findings) {
  private static final String ASSIGNOR = "streams.assignor.name";
  private static final String ASSIGNORS = "group.streams.assignors";

  /** Returns the config overrides of each group, sorted by name. */
  Map<String, Map<String, String>> resolve(KafkaSpec spec) {
    Map<String, Located<GroupSpec>> declared = spec.value(KafkaSpec.GROUPS);
    Map<String, Map<String, String>> groups = new TreeMap<>();
    if (!declared.isEmpty() && catalogue.names(OptionScope.GROUP).isEmpty()) {
      findings.add(
          WRONG_TYPE,
          declared.values().iterator().next().location(),
          "groups have no settings in Kafka " + catalogue.release().version(),
          "remove spec.groups, or upgrade to Kafka 4.0 or later");
      return groups;
    }
    declared.forEach((name, group) -> {
      Map<String, Option> options = group.value().value(GroupSpec.CONFIG);
      Map<String, String> config =
          new ConfigOverrides(OptionScope.GROUP, catalogue, findings).resolve(options);
      config.forEach((property, value) -> {
        checkBound("min", property, value, options.get(property));
        checkBound("max", property, value, options.get(property));
      });
      if (config.containsKey(ASSIGNOR)) {
        checkAssignor(config.get(ASSIGNOR), options.get(ASSIGNOR));
      }
      groups.put(name, config);
    });
    return groups;
  }

  /**
   * For example, {@code group.share.max.session.timeout.ms} limits
   * {@code share.session.timeout.ms}.
   */
  private void checkBound(String side, String property, String value, Option option) {
    String bound = "group." + property.replaceFirst("\\.(num\\.)?", "." + side + ".");
    if (catalogue.findBrokerProperty(bound).isEmpty() || !isNumber(value)) {
      return;
    }
    long number = Long.parseLong(value);
    Pool.nodesOf(pools).stream()
        .map(node ->
            node.options().getOrDefault(bound, catalogue.defaultOf(bound)).strip())
        .filter(GroupResolver::isNumber)
        .map(Long::valueOf)
        .filter(limit -> side.equals("min") ? number < limit : number > limit)
        .findFirst()
        .ifPresent(limit -> findings.add(
            UNKNOWN_OPTION,
            option.location(),
            "Kafka would reject %s=%s, because the cluster has %s=%s"
                .formatted(property, value, bound, limit),
            "set it to %s, or change %s in spec.config".formatted(limit, bound)));
  }

  /** Skips brokers that load an assignor by class, because only that class knows its name. */
  private void checkAssignor(String name, Option option) {
    if (catalogue.findBrokerProperty(ASSIGNORS).isEmpty()) {
      return;
    }
    Pool.nodesOf(pools).stream()
        .map(node -> node.options().getOrDefault(ASSIGNORS, catalogue.defaultOf(ASSIGNORS)))
        .filter(known -> !known.contains(".") && !CommaList.split(known).contains(name))
        .findFirst()
        .ifPresent(known -> findings.add(new Finding(
            UNKNOWN_OPTION,
            Severity.WARNING,
            option.location(),
            "Kafka would reject %s=%s and the group's other changes, because the cluster has %s=%s"
                .formatted(ASSIGNOR, name, ASSIGNORS, known),
            "set it to one of those assignors, or remove it")));
  }

  private static boolean isNumber(String text) {
    return text.matches("[0-9]{1,18}");
  }
}
