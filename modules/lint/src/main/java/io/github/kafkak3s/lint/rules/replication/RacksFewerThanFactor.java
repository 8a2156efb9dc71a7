package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.List;

/** KK3510: reports fewer racks than replicas, which forces some replicas to share a rack. */
public final class RacksFewerThanFactor implements ClusterRule {
  private static final String RACK = "broker.rack";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    List<String> racks = cluster.brokers().stream()
        .map(broker -> broker.declaredConfig().value(RACK).orElse(""))
        .distinct()
        .toList();
    if (!racks.isEmpty() && racks.stream().noneMatch(String::isBlank)) {
      KafkaNodeConfig first = cluster.brokers().get(0).declaredConfig();
      ReplicaCounts.ofTopicDefaults(first)
          .filter(counts -> racks.size() < counts.replicas())
          .ifPresent(counts -> report(reporter, first, racks.size(), counts));
    }
  }

  private static void report(
      Reporter reporter, KafkaNodeConfig first, int racks, ReplicaCounts counts) {
    long together = (counts.replicas() + racks - 1) / racks;
    long left = counts.replicas() - together;
    reporter
        .at(
            first.findOrDefault(RACK).orElseThrow().keyLocation(),
            "topics have %s replicas, but the brokers have only %s %s"
                .formatted(counts.replicas(), racks, racks == 1 ? "rack" : "racks"))
        .consequence(
            "one rack holds %s of the %s replicas of some partitions. When that rack fails, %s"
                .formatted(
                    together,
                    counts.replicas(),
                    left == 0
                        ? "no replica is left"
                        : left
                            + (left == 1 ? " replica is left" : " replicas are left")
                            + (left < counts.minInSync()
                                ? ", but writes with acks=all need " + counts.minInSync()
                                : "")))
        .help("spread the brokers over at least %s racks (broker.rack), such as one per zone"
            .formatted(counts.replicas()));
  }
}
