package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The topics in an existing bundle.
 *
 * @param defaults the brokers' retention defaults
 * @param declarations each topic that is not absent; several if its line has a merge conflict
 * @param requests the retention requests, by topic
 * @param highestReplicationFactors the highest replication factor that each topic may still have
 * @param deletions the lines of the absent topics, by topic
 * @param isRemembered whether the bundle's provisioner keeps a memory of its topics in Kafka
 */
public record CommittedTopics(
    TopicRetention defaults,
    Map<String, List<Topic>> declarations,
    Map<String, Set<RetentionRequest>> requests,
    Map<String, Integer> highestReplicationFactors,
    Map<String, StateLine> deletions,
    boolean isRemembered) {
  static final CommittedTopics NONE = new CommittedTopics(
      TopicRetention.KAFKA_DEFAULTS, Map.of(), Map.of(), Map.of(), Map.of(), false);

  public List<Topic> declarationsOf(Topic topic) {
    return declarations.getOrDefault(topic.name(), List.of());
  }

  Set<RetentionRequest> requestsOf(Topic topic) {
    return requests.getOrDefault(topic.name(), Set.of());
  }

  int highestReplicationFactorOf(Topic topic) {
    return highestReplicationFactors.getOrDefault(topic.name(), 0);
  }

  /** Returns whether the bundle declares the topic with equal retention overrides. */
  boolean hasRetentionOf(Topic topic) {
    return declarationsOf(topic).stream()
        .anyMatch(declared -> TopicRetention.PROPERTIES.stream()
            .allMatch(name ->
                Objects.equals(declared.config().get(name), topic.config().get(name))));
  }

  /**
   * Returns whether a topic's existing deletion is guarded in the next bundle. A provisioner
   * without a memory has left no receipt, so its deletion must not run again after an upgrade.
   */
  Optional<Boolean> guardOfDeletion(Topic topic) {
    return deletionOf(topic).map(line -> line.isGuarded() || !isRemembered);
  }

  Optional<StateLine> deletionOf(Topic topic) {
    return Optional.ofNullable(deletions.get(topic.name()));
  }
}
