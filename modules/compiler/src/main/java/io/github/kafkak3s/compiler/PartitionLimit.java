package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.CommittedTopics;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;

/**
 * Rejects a topic with more partitions than Kafka can create. The controller writes at most 10,000
 * metadata records per request, including those for the topic and its config.
 */
final class PartitionLimit {
  private static final int MAX_PARTITIONS = 9_900;

  private PartitionLimit() {}

  static void check(Cluster cluster, Findings findings) {
    CommittedTopics committed = cluster.previous().topics().generated();
    for (Topic topic : cluster.topics()) {
      int partitions = topic.partitions().orElse(0);
      // A committed count stays valid, because Kafka cannot remove partitions.
      if (partitions > MAX_PARTITIONS
          && committed.declarationsOf(topic).stream()
              .noneMatch(former -> former.partitions().equals(topic.partitions()))) {
        findings.add(
            InputRules.WRONG_TYPE,
            cluster
                .spec()
                .value(KafkaSpec.TOPICS)
                .get(topic.name())
                .value()
                .get(TopicSpec.PARTITIONS)
                .location(),
            "topic \"%s\" has %s partitions, but Kafka cannot create a topic with 10,000 or more partitions and config properties in total"
                .formatted(topic.name(), partitions),
            "set partitions to %s or less".formatted(MAX_PARTITIONS));
      }
    }
  }
}
