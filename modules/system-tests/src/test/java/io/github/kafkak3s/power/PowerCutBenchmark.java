package io.github.kafkak3s.power;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.compiler.SampleBundles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the recovery from a plain power cut with and without the agent. It runs only if
 * {@code -Dtest} names it.
 */
class PowerCutBenchmark {
  private static final String[] PODS = {"kafka-0", "kafka-1", "kafka-2"};
  private static final int ROUNDS = 3;

  @Test
  void printsRecoveryTimes() throws Exception {
    String pool = "nodePools: {kafka: {replicas: 3, storage: {size: 1Gi}}}";
    try (PoweredCluster cluster = PoweredCluster.start(SampleBundles.RELEASE, pool)) {
      compare(cluster, PoweredCluster.TOPIC);
      cluster.client().createTopic("many", 1_000, 3);
      for (String pod : PODS) {
        Path checkpoint =
            cluster.logDirectories(pod).get(0).resolve("replication-offset-checkpoint");
        Polling.until("the replicas exist", () -> Files.readAllLines(checkpoint).size() > 1_004);
      }
      compare(cluster, "many");
    }
  }

  private static void compare(PoweredCluster cluster, String topic) throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      cluster.removeAgents(PODS);
      Duration plain = cutPowerAndRecover(cluster, topic);
      cluster.restoreAgents();
      Duration guarded = cutPowerAndRecover(cluster, topic);
      System.out.println(cluster.client().partitions(topic).size() + " partitions: "
          + plain.toMillis() + " ms without the agent, " + guarded.toMillis() + " ms with it");
    }
  }

  /** Returns the time from the brokers' start until every partition of the topic accepts writes. */
  private static Duration cutPowerAndRecover(PoweredCluster cluster, String topic)
      throws Exception {
    Future<String> writer = startWriter(cluster);
    // All topics sync, so a killed broker has what it would have after a power cut.
    Stream.of(PODS).parallel().forEach(pod -> cluster.node(pod).kill());
    long start = System.nanoTime();
    cluster.boot(PODS);
    for (String pod : PODS) {
      assertFalse(
          cluster.node(pod).awaitLog("Kafka Server started").log().contains("damaged or old disk"));
    }
    awaitIsrSize(cluster, topic, 2);
    Duration recovery = Duration.ofNanos(System.nanoTime() - start);
    awaitIsrSize(cluster, topic, 3);
    writer.get();
    return recovery;
  }

  /** Returns during the writes, so that a cut can leave logs of different lengths. */
  private static Future<String> startWriter(PoweredCluster cluster) {
    long before = writtenBytes(cluster);
    return cluster.administerUntil(
        () -> writtenBytes(cluster) > before, "produce " + PoweredCluster.TOPIC + " 150 100");
  }

  private static long writtenBytes(PoweredCluster cluster) {
    long bytes = 0;
    for (int partition = 0; partition < 3; partition++) {
      Path replica =
          cluster.logDirectories(PODS[0]).get(0).resolve(PoweredCluster.TOPIC + "-" + partition);
      bytes += replica.resolve("0".repeat(20) + ".log").toFile().length();
    }
    return bytes;
  }

  private static void awaitIsrSize(PoweredCluster cluster, String topic, int size) {
    Polling.until(
        () -> cluster.client().partitions(topic),
        all -> all.stream().allMatch(each -> each.leader() >= 0 && each.inSync().size() >= size));
  }
}
