package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.lint.rules.replication.CreatedTopic;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/** KK7026: reports a broker whose heap is too small for its share of the declared partitions. */
public final class TooManyReplicas implements TemplateRule {
  /** Measured with {@code tools/bench/capacity hold}, together with the default client limits. */
  private static final long REPLICAS_PER_HEAP_MIB = 2;

  private static final long HEAP_STEP_MIB = 256;

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    ManifestModel bundle = reporter.bundle();
    OptionalLong heap = DefaultHeap.findHeapMebibytes(node);
    RecommendedHeap recommended = RecommendedHeap.of(node, bundle.context().isGenerated());
    // KK7010 reports a heap with which the broker does not start.
    if (!node.isBroker() || heap.isEmpty() || heap.getAsLong() < recommended.min()) {
      return;
    }
    long replicas = replicasPerBroker(node, bundle);
    long capacity = heap.getAsLong() * REPLICAS_PER_HEAP_MIB;
    if (replicas <= capacity) {
      return;
    }
    long steps = (replicas - 1) / (REPLICAS_PER_HEAP_MIB * HEAP_STEP_MIB) + 1;
    reporter
        .at(
            node.environment()
                .get(DefaultHeap.HEAP_VARIABLE)
                .map(EnvVariable::valueLocation)
                .orElse(node.container().envLocation()),
            "the declared topics put %s partition replicas on each broker, but a heap of %s MiB is sized for %s"
                .formatted(replicas, heap.getAsLong(), capacity))
        .consequence(
            "the broker can slow down or run out of memory when many clients use these partitions")
        .help(
            recommended.helpForHeap(steps * HEAP_STEP_MIB)
                + ", which restarts the brokers. Otherwise, add brokers, or give new topics fewer partitions");
  }

  /** Assumes an even spread. Omits a topic whose cluster is unknown. */
  private static long replicasPerBroker(KafkaNode node, ManifestModel bundle) {
    long defaultPartitions = node.declaredConfig().longValue("num.partitions").orElse(0L);
    Set<String> names = new HashSet<>();
    double replicas = 0;
    for (CreatedTopic created : CreatedTopic.findAll(bundle)) {
      int brokers = created.replication().brokers();
      if (created.source() != ReplicationSource.STRIMZI_TOPIC
          && created.replication().hasAllBrokers()
          && created.topic().name().map(names::add).orElse(true)) {
        double share = Math.min(1.0, (double) created.replication().settings().factor() / brokers);
        replicas += share * created.topic().partitions().orElse(defaultPartitions);
      }
    }
    return Math.round(replicas);
  }
}
