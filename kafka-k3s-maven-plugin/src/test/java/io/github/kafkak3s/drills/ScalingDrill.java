package io.github.kafkak3s.drills;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Adds, drains and removes a broker of a cluster with TLS and ACLs while a client writes. */
@OnCluster
class ScalingDrill {
  @RegisterExtension
  static final Drill drill = Drill.named("scaling");

  private static final List<String> FIRST_BROKERS =
      List.of("kafka-0", "kafka-brokers-0", "kafka-brokers-1");
  private static final String FOURTH = "kafka-brokers-2";
  private static final String THREE_BROKERS = "replicas: 2,";
  private static final String FOUR_BROKERS = "replicas: 3,";
  private static final String DONE = "The cluster matches the declared state.";
  private static final int CACHE_RECORDS = 1_000;

  private static ReplicaFiles files;

  @Test
  void threeBrokersBecomeFourAndThreeAgain() {
    drill.runScenario("first apply of three brokers", Restarts.none(), ScalingDrill::createCluster);
    drill.runScenario("3 to 4 brokers", Restarts.none(), () -> {
      long share = bytesOnFirstBrokers() / 4;
      drill.project().edit(THREE_BROKERS, FOUR_BROKERS);
      drill.deploy();
      awaitMoverLog(DONE);
      assertCopied("3 to 4 brokers", share);
      assertEquals((double) share, (double) files.liveBytes(FOURTH, ""), share / 10.0);
    });
    drill.runScenario("4 to 3 brokers", Restarts.none(), () -> {
      long onFourth = files.liveBytes(FOURTH, "");
      drill.project().add(drain(FOURTH));
      drill.deploy();
      awaitMoverLog("broker 102 is empty");
      assertCopied("4 to 3 brokers", onFourth);
      drill.project().edit(drain(FOURTH), "");
      drill.project().edit(FOUR_BROKERS, THREE_BROKERS);
      drill.deploy();
      awaitMoverLog("unregister broker 102");
    });
  }

  private static void createCluster() {
    drill.writeKafkaYaml("""
        version: %1$s
        validatingAdmissionPolicy: true
        podDisruptionBudget: 1
        nodePools:
          kafka: {replicas: 1, firstNodeId: 0, spread: preferred, %2$s}
          brokers: {roles: [broker], %3$s firstNodeId: 100, spread: preferred, %2$s}
        config: {offsets.topic.num.partitions: 3, log.segment.delete.delay.ms: 3600000}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users:
          shop: {writes: [drill, ballast, cache], reads: [drill, cache]}
        """.formatted(Drill.KAFKA, Drill.SMALL, THREE_BROKERS));
    drill.project().edit("  topics:\n", """
          topics:
            ballast: {partitions: 4}
            cache: {partitions: 4, replicationFactor: 1}
        """);
    drill.deploy();
    drill.applySecrets();
    drill.startClient(drill.namespace(), "kafka-user-shop");
    drill.awaitRollout();
    fill("ballast", 4_000, 10_000);
    fill("cache", CACHE_RECORDS, 1_000);
    files = new ReplicaFiles(drill.namespace(), List.of("ballast", "cache"));
    files.takeCopiedBytes();
  }

  /** Writes the same number of records to each partition. */
  private static void fill(String topic, int records, int recordBytes) {
    inClient(("(cat /etc/kafka-client/client.properties; echo;"
            + " echo partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner;"
            + " echo batch.size=200000; echo delivery.timeout.ms=600000) >/tmp/fill;"
            + " /opt/kafka/bin/kafka-producer-perf-test.sh --producer.config /tmp/fill --topic %s"
            + " --num-records %s --record-size %s --throughput -1")
        .formatted(topic, records, recordBytes));
  }

  private static void inClient(String script) {
    drill.namespace().exec("deployment/client-1", "client", script);
  }

  private static String drain(String pod) {
    return "drain: [" + pod + "]";
  }

  private static String moverLog() {
    return drill.namespace().kubectl("logs", "deployment/kafka-provision", "-c", "mover");
  }

  private static void awaitMoverLog(String line) {
    drill.awaitRollout();
    Wait.until("the mover logs \"" + line + "\"", () -> moverLog().contains(line));
    System.out.print(moverLog());
  }

  private static long bytesOnFirstBrokers() {
    return FIRST_BROKERS.stream().mapToLong(pod -> files.liveBytes(pod, "")).sum();
  }

  private static void assertCopied(String move, long minimum) {
    long copied =
        files.takeCopiedBytes().values().stream().mapToLong(Long::longValue).sum();
    String figures = move + ": " + copied + " bytes copied, minimum " + minimum;
    System.out.println(figures);
    assertTrue(copied >= 0.9 * minimum && copied <= 1.1 * minimum, figures);
  }
}
