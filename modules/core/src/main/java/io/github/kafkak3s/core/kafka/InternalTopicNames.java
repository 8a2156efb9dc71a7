package io.github.kafkak3s.core.kafka;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The internal topics that Kafka creates from broker properties. */
public final class InternalTopicNames {
  /** The name of each topic, by the prefix of its broker properties. */
  public static final Map<String, String> BY_PROPERTY_PREFIX = byPropertyPrefix();

  private InternalTopicNames() {}

  private static Map<String, String> byPropertyPrefix() {
    Map<String, String> topics = new LinkedHashMap<>();
    topics.put("offsets.topic.", "__consumer_offsets");
    topics.put("transaction.state.log.", "__transaction_state");
    topics.put("share.coordinator.state.topic.", "__share_group_state");
    return Collections.unmodifiableMap(topics);
  }
}
