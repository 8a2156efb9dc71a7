package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Adds, drains and removes brokers of a cluster with TLS and ACLs, but without the agent, while a
 * client writes. The first test creates the cluster and can run alone.
 */
@OnCluster
class ScalingE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("scaling");

  private static final List<String> FIRST_BROKERS =
      List.of("kafka-0", "kafka-brokers-0", "kafka-brokers-1");
  private static final String FOURTH_BROKER = "kafka-brokers-2";
  private static final String THREE_BROKERS = "replicas: 2,";
  private static final String FOUR_BROKERS = "replicas: 3,";
  private static final String STATE_MATCHES_MESSAGE = "The cluster matches the declared state.";
  private static final int CACHE_RECORDS = 1_000;

  private static ReplicaCopyMeter files;

  @Test
  @Order(10)
  void scalesFromThreeBrokersToFourAndBack() {
    testCluster.runScenario(
        "first apply of three brokers", ExpectedRestarts.none(), ScalingE2E::createCluster);
    testCluster.runScenario("3 to 4 brokers", ExpectedRestarts.none(), () -> {
      long share = bytesOnFirstBrokers() / 4;
      testCluster.project().replaceInKafkaYaml(THREE_BROKERS, FOUR_BROKERS);
      testCluster.deploy();
      testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
      assertCopiedBytesNearMinimum("3 to 4 brokers", share);
      assertEquals((double) share, (double) files.liveBytes(FOURTH_BROKER, ""), share / 10.0);
    });
    testCluster.runScenario("4 to 3 brokers", ExpectedRestarts.none(), () -> {
      long onFourth = files.liveBytes(FOURTH_BROKER, "");
      testCluster.project().addSpecFields(drainField(FOURTH_BROKER));
      testCluster.deploy();
      testCluster.awaitMoverLog("broker 102 is empty");
      assertCopiedBytesNearMinimum("4 to 3 brokers", onFourth);
      testCluster.awaitStatus("empty, safe to remove");
      testCluster.project().replaceInKafkaYaml(drainField(FOURTH_BROKER), "");
      testCluster.project().replaceInKafkaYaml(FOUR_BROKERS, THREE_BROKERS);
      testCluster.deploy();
      testCluster.awaitMoverLog("unregister broker 102");
    });
  }

  /**
   * The two remaining brokers already hold every replicated partition, so only the single-replica
   * topic {@code cache} has to move.
   */
  @Test
  @Order(20)
  void drainsBrokerWithSingleReplicaTopic() {
    String pod = "kafka-brokers-1";
    testCluster.runScenario(
        "node with a single-replica topic retired", ExpectedRestarts.onceEach(pod), () -> {
          long onlyHere = files.liveBytes(pod, "cache");
          assertTrue(onlyHere > 0);
          testCluster.project().addSpecFields(drainField(pod));
          testCluster.deploy();
          testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
          assertCopiedBytesNearMinimum("node retired", onlyHere);
          String node = kubernetesNodeOf(pod);
          testCluster.namespace().kubectl("cordon", node);
          try {
            testCluster.loseDisks(pod);
            testCluster.awaitRollout();
          } finally {
            testCluster.namespace().kubectl("uncordon", node);
          }
          assertNotEquals(node, kubernetesNodeOf(pod));
          testCluster.project().replaceInKafkaYaml(drainField(pod), "");
          testCluster.deploy();
          testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
          assertTrue(files.liveBytes(pod, "cache") > 0);
          assertEquals(CACHE_RECORDS, countCacheTopicRecords());
          files.forgetPodFiles(pod);
          files.takeCopiedBytes();
        });
  }

  /**
   * The fourth broker is added again and reuses its old PVC, so the test expects its pod to count
   * as restarted.
   */
  @Test
  @Order(30)
  void completesMoveWhenProvisionerIsKilled() {
    testCluster.runScenario(
        "provisioner killed during a move", ExpectedRestarts.onceEach(FOURTH_BROKER), () -> {
          long share = bytesOnFirstBrokers() / 4;
          testCluster.project().replaceInKafkaYaml(THREE_BROKERS, FOUR_BROKERS);
          testCluster.project().addSpecFields("rebalance: {throttle: 300Ki}");
          testCluster.deploy();
          testCluster.awaitRollout();
          Wait.until("the mover copies", () -> testCluster.moverLog().contains("move ballast"));
          assertTrue(
              files.liveBytes(FOURTH_BROKER, "") < share * 0.9, "the move is already complete");
          testCluster.awaitStatus(" or more at 300.0 KiB/s per broker");
          // Expect a finished rollout, or Argo CD and Flux would report a replica move as
          // unhealthy.
          testCluster
              .namespace()
              .kubectl("rollout", "status", "deployment/kafka-provision", "--timeout=10s");
          testCluster
              .namespace()
              .kubectl("delete", "pod", "-l", "kafka-k3s/provision", "--grace-period=1");
          testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
          assertCopiedBytesNearMinimum("provisioner killed", share);
        });
  }

  /**
   * Reverts a drain by restoring both kafka.yaml and the generated files, as {@code git revert}
   * does.
   */
  @Test
  @Order(40)
  void revertsDrainDuringReplicaMove() {
    testCluster.runScenario("drain reverted during a move", ExpectedRestarts.none(), () -> {
      long before = files.liveBytes(FOURTH_BROKER, "");
      long cache = files.liveBytes(FOURTH_BROKER, "cache");
      testCluster.project().sh("mkdir before && cp -R kafka.yaml deploy before").outputOrFail();
      testCluster.project().addSpecFields(drainField(FOURTH_BROKER));
      testCluster.project().replaceInKafkaYaml("300Ki", "10Ki");
      testCluster.deploy();
      Wait.until(
          "the small partition has moved", () -> files.liveBytes(FOURTH_BROKER, "cache") == 0);
      testCluster.project().sh("rm -r deploy && cp -R before/* .").outputOrFail();
      testCluster.applyManifests();
      testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
      assertTrue(
          testCluster.moverLog().contains("cancel the copy of ballast"), testCluster.moverLog());
      assertEquals((double) before, (double) files.liveBytes(FOURTH_BROKER, ""), before / 10.0);
      Map<String, Long> copied = files.takeCopiedBytes();
      long refill = copied.remove(FOURTH_BROKER);
      printAndAssertCopiedBytes("refill after the revert", refill, cache);
      System.out.println("drain before the revert: " + sum(copied) + " bytes copied");
    });
  }

  @Test
  @Order(50)
  void lowersReplicationFactor() {
    testCluster.runScenario("lower replication factor", ExpectedRestarts.none(), () -> {
      long before = bytesOnFirstBrokers() + files.liveBytes(FOURTH_BROKER, "");
      String lower = "replicationFactor: 2, config: {min.insync.replicas: 1}}";
      testCluster
          .project()
          .replaceInKafkaYaml("drill: {partitions: 3}", "drill: {partitions: 3, " + lower);
      testCluster
          .project()
          .replaceInKafkaYaml("ballast: {partitions: 4}", "ballast: {partitions: 4, " + lower);
      testCluster.deploy();
      testCluster.awaitMoverLog(STATE_MATCHES_MESSAGE);
      assertCopiedBytesNearMinimum("lower replication factor", 0);
      long after = bytesOnFirstBrokers() + files.liveBytes(FOURTH_BROKER, "");
      assertEquals(2.0 / 3, (double) after / before, 0.02);
      assertEquals(CACHE_RECORDS, countCacheTopicRecords());
    });
  }

  private static void createCluster() {
    testCluster.writeKafkaYaml(
        """
        version: %1$s
        agent: false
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
        """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS, THREE_BROKERS));
    testCluster.project().replaceInKafkaYaml("  topics:\n", """
          topics:
            ballast: {partitions: 4}
            cache: {partitions: 4, replicationFactor: 1}
        """);
    testCluster.deploy();
    testCluster.applySecrets();
    testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
    testCluster.awaitRollout();
    fillTopic("ballast", 4_000, 10_000);
    fillTopic("cache", CACHE_RECORDS, 1_000);
    files = new ReplicaCopyMeter(testCluster.namespace(), List.of("ballast", "cache"));
    files.takeCopiedBytes();
  }

  /** Writes the same number of records to each partition. */
  private static void fillTopic(String topic, int records, int recordBytes) {
    execInClient(("(cat /etc/kafka-client/client.properties; echo;"
            + " echo partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner;"
            + " echo batch.size=200000; echo delivery.timeout.ms=600000) >/tmp/fill;"
            + " /opt/kafka/bin/kafka-producer-perf-test.sh --producer.config /tmp/fill --topic %s"
            + " --num-records %s --record-size %s --throughput -1")
        .formatted(topic, records, recordBytes));
  }

  private static int countCacheTopicRecords() {
    String lines =
        execInClient("/opt/kafka/bin/kafka-console-consumer.sh --topic cache --group shop"
            + " --consumer.config /etc/kafka-client/client.properties --from-beginning"
            + " --bootstrap-server $(cat /etc/kafka-client/bootstrap.servers)"
            + " --consumer-property enable.auto.commit=false --timeout-ms 120000"
            + " --max-messages " + CACHE_RECORDS + " | grep -c '^[A-Z]\\{100\\}'");
    return Integer.parseInt(lines.strip());
  }

  private static String execInClient(String script) {
    return testCluster.namespace().exec("deployment/client-1", "client", script);
  }

  private static String drainField(String pod) {
    return "drain: [" + pod + "]";
  }

  private static String kubernetesNodeOf(String pod) {
    return testCluster.namespace().kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}");
  }

  private static long bytesOnFirstBrokers() {
    return FIRST_BROKERS.stream().mapToLong(pod -> files.liveBytes(pod, "")).sum();
  }

  private static void assertCopiedBytesNearMinimum(String move, long minimum) {
    printAndAssertCopiedBytes(move, sum(files.takeCopiedBytes()), minimum);
  }

  private static void printAndAssertCopiedBytes(String move, long copied, long minimum) {
    String figures = move + ": " + copied + " bytes copied, minimum " + minimum;
    System.out.println(figures);
    assertTrue(copied >= 0.9 * minimum && copied <= 1.1 * minimum, figures);
  }

  private static long sum(Map<String, Long> bytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }
}
