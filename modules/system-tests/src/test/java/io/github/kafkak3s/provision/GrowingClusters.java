package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;

/** The kafka.yaml and the final check of the tests that add nodes to a cluster. */
public final class GrowingClusters {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        bootstrap: %s
        nodePools: {kafka: {replicas: %s, storage: {size: 10Gi}}}
      """;

  private GrowingClusters() {}

  /**
   * Returns a kafka.yaml with the given number of Kafka nodes. It has {@code bootstrap: true} only
   * if that number is 1.
   */
  public static String yaml(String release, int nodes) {
    return KAFKA_YAML.formatted(release, nodes == 1, nodes);
  }

  /** Stops the traffic and asserts that no acknowledged record was lost. */
  static Traffic stopTrafficAndAssertNoRecordsLost(LiveTraffic traffic) {
    Traffic seen = traffic.stopAndVerify();
    assertTrue(seen.acknowledged() > 0, seen::toString);
    assertEquals(0, seen.lost(), seen::toString);
    return seen;
  }
}
