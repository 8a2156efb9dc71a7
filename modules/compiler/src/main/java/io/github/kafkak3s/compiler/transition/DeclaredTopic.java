package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.cluster.RetentionRequest;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A topic that a bundle declares, with the cluster's defaults applied.
 *
 * @param getsMissingReplicas whether the provisioner adds replicas until the topic has that many
 * @param config the topic's own overrides, sorted by name
 * @param defaults the brokers' retention defaults
 * @param requests the reductions of its retention that the bundle requests
 */
public record DeclaredTopic(
    StateLine line,
    int partitions,
    int replicas,
    boolean getsMissingReplicas,
    Map<String, String> config,
    TopicRetention defaults,
    TopicRetention retention,
    Set<RetentionRequest> requests) {
  /** Returns the topics of a bundle that are not absent. */
  static Map<String, DeclaredTopic> byName(IndexedBundle bundle) {
    int partitions = defaultCount(bundle, "num.partitions");
    int replicas = defaultCount(bundle, "default.replication.factor");
    boolean followsDefault = bundle.desiredState().replicatesDeclaredTopics();
    TopicRetention defaults = BrokerRetention.of(bundle);
    Map<String, Set<RetentionRequest>> requests = RetentionRequest.byTopic(bundle.desiredState());
    Map<String, DeclaredTopic> topics = new HashMap<>();
    for (StateLine line : bundle.desiredState().lines(StateLine.Kind.TOPIC)) {
      if (!line.isAbsent()) {
        Map<String, String> config = line.topicConfig();
        topics.put(
            line.name(),
            new DeclaredTopic(
                line,
                line.number(StateLine.PARTITIONS).orElse(partitions),
                line.number(StateLine.REPLICAS).orElse(replicas),
                followsDefault || line.number(StateLine.REPLICAS).isPresent(),
                config,
                defaults,
                defaults.with(config),
                requests.getOrDefault(line.name(), Set.of())));
      }
    }
    return topics;
  }

  private static int defaultCount(IndexedBundle bundle, String property) {
    return Math.max(1, Digits.parseOrMinusOne(bundle.explicitSetting(property, ""), 9));
  }
}
