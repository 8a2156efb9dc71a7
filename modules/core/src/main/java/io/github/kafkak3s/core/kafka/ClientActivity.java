package io.github.kafkak3s.core.kafka;

import java.util.Map;
import java.util.Set;

/**
 * The requests of clients that show what a kafka.yaml lacks.
 *
 * @param missingTopics the topics that clients were allowed to look up, but that never existed
 * @param createdTopics the topics that were created, by name
 */
public record ClientActivity(
    Set<DeniedRequest> denials,
    Set<String> missingTopics,
    Map<String, TopicSettings> createdTopics) {
  /** The settings with which a topic was created. */
  public record TopicSettings(int partitions, Map<String, String> config) {}
}
