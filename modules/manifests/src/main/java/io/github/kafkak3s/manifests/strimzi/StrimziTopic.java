package io.github.kafkak3s.manifests.strimzi;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A {@code KafkaTopic} resource. */
public record StrimziTopic(K8sObject object) {
  /** Returns the topic's name in Kafka. */
  public String name() {
    String topicName = specText("topicName");
    return topicName.isEmpty() ? object.name() : topicName;
  }

  /** Returns the topic, located at its {@code replicas} field. */
  public DeclaredTopic toDeclaredTopic() {
    return new DeclaredTopic(
        object,
        object.keyLocationOf("spec", "replicas"),
        Optional.of(name()),
        DeclaredTopic.parseCount(specText("partitions")),
        DeclaredTopic.parseCount(specText("replicas")),
        config());
  }

  /** Returns the config properties. Like the Topic Operator, joins list values with commas. */
  private Map<String, String> config() {
    Map<String, String> config = new LinkedHashMap<>();
    for (YamlMap.Entry entry : object.node().entriesAt("spec", "config")) {
      YamlNode value = entry.value();
      config.put(
          entry.name(),
          value instanceof YamlList ? String.join(",", value.textsAt()) : value.textAt());
    }
    return config;
  }

  /**
   * Returns whether this resource was created first. A resource without a timestamp counts as new.
   */
  boolean isOlderThan(StrimziTopic other) {
    // The API server writes timestamps in UTC with a fixed width, so they sort as text.
    String own = object.node().textAt("metadata", "creationTimestamp");
    String others = other.object.node().textAt("metadata", "creationTimestamp");
    return !own.isEmpty() && (others.isEmpty() || own.compareTo(others) < 0);
  }

  /** Returns whether the Topic Operator applies the resource to Kafka. */
  public boolean isManaged() {
    return !"false".equals(object.annotations().get("strimzi.io/managed"));
  }

  /**
   * Returns whether a field of {@code spec} is set to something other than a count, such as a
   * placeholder.
   */
  public boolean hasUnreadableCount(String field) {
    return !specText(field).isEmpty()
        && DeclaredTopic.parseCount(specText(field)).isEmpty();
  }

  /**
   * Returns whether {@code replicas} and {@code min.insync.replicas} are each a number or unset.
   */
  public boolean isReplicationKnown() {
    DeclaredTopic topic = toDeclaredTopic();
    return !hasUnreadableCount("replicas")
        && (topic.minIsr().isPresent() || !topic.config().containsKey(DeclaredTopic.MIN_ISR));
  }

  private String specText(String field) {
    return object.node().textAt("spec", field);
  }
}
