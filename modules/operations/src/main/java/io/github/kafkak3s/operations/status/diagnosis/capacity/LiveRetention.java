package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import java.util.HashMap;
import java.util.Map;

/**
 * The retention that is in effect for a live topic.
 *
 * @param setsSize whether the topic has its own retention.bytes. The brokers' default only protects
 *     the disk, and does not mean that records may expire
 */
record LiveRetention(String topic, TopicRetention settings, boolean setsSize) {

  /** The kinds of topics, which differ in what a lower retention does. */
  enum Kind {
    /** The oldest records are deleted. */
    EXPIRING,
    /** All records are meant to stay, because of unlimited retention or an empty policy. */
    PERMANENT,
    /** A lower retention deletes the latest values of keys. */
    COMPACTED,
    /**
     * The local files leave only after their upload, and retention deletes the uploaded records.
     */
    TIERED,
    /** Kafka or a backup depends on the records, which are compacted. */
    INTERNAL
  }

  static LiveRetention of(StatusContext context, String topic) {
    TopicSettings settings = new TopicSettings(context);
    Map<String, String> values = new HashMap<>();
    for (String property : TopicRetention.PROPERTIES) {
      settings.effectiveValue(topic, property).ifPresent(value -> values.put(property, value));
    }
    return new LiveRetention(
        topic,
        TopicRetention.KAFKA_DEFAULTS.with(values),
        settings.overridesOf(topic).containsKey(RetentionLimit.SIZE.property()));
  }

  Kind kind() {
    if (topic.startsWith("__")) {
      return Kind.INTERNAL;
    }
    if (settings.amount(RetentionLimit.REMOTE) > 0) {
      return Kind.TIERED;
    }
    if (settings.isCompacted()) {
      return Kind.COMPACTED;
    }
    boolean expires =
        isLimited(RetentionLimit.TIME) || (setsSize && isLimited(RetentionLimit.SIZE));
    return expires ? Kind.EXPIRING : Kind.PERMANENT;
  }

  private boolean isLimited(RetentionLimit limit) {
    return settings.amount(limit) != RetentionLimit.UNLIMITED;
  }
}
