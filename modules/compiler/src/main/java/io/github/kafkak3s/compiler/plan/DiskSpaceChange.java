package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.DiskDemand;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds a change that lets the declared topics outgrow the brokers' volumes, or outgrow them more.
 */
final class DiskSpaceChange {

  private DiskSpaceChange() {}

  static Optional<Change> between(IndexedBundle before, IndexedBundle after) {
    return demandOf(after)
        .filter(demand -> demand.excessMib() > 0)
        .filter(demand ->
            demand.excessMib() > demandOf(before).map(DiskDemand::excessMib).orElse(0L))
        .flatMap(DiskDemand::findExcess)
        .map(excess -> Change.unnamed(
            Change.Section.GUARANTEES,
            Change.Action.CHANGE,
            Change.Subject.CLUSTER,
            List.of(Detail.of("guarantee", excess + ", and full disks stop all writes (KK6002)"))));
  }

  /**
   * Leaves out compacted and tiered topics, whose size on disk {@code retention.bytes} does not
   * show.
   */
  private static Optional<DiskDemand> demandOf(IndexedBundle bundle) {
    Collection<KafkaNode> brokers = bundle.nodes(Role.BROKER).values();
    long smallestDiskMib =
        brokers.stream().mapToLong(DiskSpaceChange::diskMib).min().orElse(0);
    if (smallestDiskMib == 0) {
      return Optional.empty();
    }
    BrokerConfig defaults = brokers.iterator().next().declaredConfig().toBrokerConfigWithDefaults();
    DiskDemand demand = new DiskDemand(defaults, brokers.size(), smallestDiskMib);
    String defaultPolicy = defaults.stringValue("log.cleanup.policy");
    for (DeclaredTopic topic : bundle.model().provisionedTopics()) {
      long bytes = defaults.longValue(topic.config(), "retention.bytes");
      String policy = topic.config().getOrDefault("cleanup.policy", defaultPolicy);
      if (bytes >= 0 && !policy.equals("compact") && !topic.isTiered()) {
        long replicas = topic.partitions().orElse(defaults.longValue("num.partitions"))
            * topic.replicationFactor().orElse(defaults.longValue("default.replication.factor"));
        demand.addTopic(replicas, bytes, defaults.longValue(topic.config(), "segment.bytes"));
      }
    }
    return Optional.of(demand);
  }

  private static long diskMib(KafkaNode broker) {
    return broker.logDirectories().stream()
        .flatMap(directory -> directory.size().stream())
        .mapToLong(size -> size.mebibytes())
        .sum();
  }
}
