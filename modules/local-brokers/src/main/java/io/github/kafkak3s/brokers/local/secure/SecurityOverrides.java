package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.brokers.local.LocalChanges;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The security properties overridden for one Kafka node, in order. Each override is reported with
 * secrets masked.
 */
final class SecurityOverrides {
  private final KafkaNode node;
  private final LocalChanges replacements;
  private final Map<String, String> values = new LinkedHashMap<>();

  SecurityOverrides(KafkaNode node, LocalChanges replacements) {
    this.node = node;
    this.replacements = replacements;
  }

  /**
   * Overrides a config property.
   *
   * @param displayValue the description of the new value to show in the report
   */
  void put(String option, String value, String displayValue, String reason) {
    values.put(option, value);
    replacements.add(node.podName(), option, describeOriginalValue(option), displayValue, reason);
  }

  boolean has(String option) {
    return values.containsKey(option);
  }

  Map<String, String> values() {
    return Collections.unmodifiableMap(values);
  }

  private String describeOriginalValue(String option) {
    Optional<NodeProperty> fact = node.effectiveConfig().findExplicitOrImageDefault(option);
    if (fact.flatMap(NodeProperty::variable).filter(EnvVariable::isSecret).isPresent()) {
      return "a key of a Secret";
    }
    String raw = fact.map(NodeProperty::rawValue).orElse("");
    List<Placeholders.Reference> references = Placeholders.findReferences(raw);
    boolean isReference = references.size() == 1 && references.get(0).text().equals(raw.strip());
    return isReference ? raw : LocalChanges.maskIfSecret(option, raw);
  }
}
