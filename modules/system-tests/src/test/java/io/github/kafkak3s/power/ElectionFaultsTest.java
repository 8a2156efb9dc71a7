package io.github.kafkak3s.power;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static io.github.kafkak3s.power.PowerCutCases.CONTROLLER;
import static io.github.kafkak3s.power.PoweredCluster.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sequences in which the agent of defaults version 11 discarded records, or left partitions
 * offline. All topics sync unless a test says otherwise, so a killed broker has what it would have
 * after a power cut. Outages take most of the time, so cases share an outage if they can, each with
 * its own topic.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
@Tag("long")
class ElectionFaultsTest {
  private static final String RELEASE = SampleBundles.RELEASE;
  private static final String[] BROKERS = {"kafka-0", "kafka-1", "kafka-2"};
  private static final String STARTED = "Kafka Server started";
  private static final String POOLS = """
      nodePools:
        controller: {roles: [controller], replicas: 1, firstNodeId: 100, storage: {size: 1Gi}}
        kafka: {roles: [broker], replicas: 3, firstNodeId: 0, storage: {size: 1Gi}}
      """;

  /**
   * Four topics have records only on broker 2, and look safe by their present settings.
   *
   * <ul>
   *   <li>"lowered" and "unseen" had a lower {@code min.insync.replicas}. The survivors have seen
   *       only the setting of "lowered". "plain" is like them without that change, and gets a
   *       leader.
   *   <li>"orders" and "inheriting" begin to sync after the cut, through a topic's override and
   *       through a static default.
   * </ul>
   */
  @Test
  void waitsIfRecordsWereWrittenUnderWeakerSettings() throws Exception {
    String spec = POOLS + "config: {log.flush.interval.messages: 1000000}";
    try (PoweredCluster cluster = PoweredCluster.start(RELEASE, spec)) {
      cluster.client().createTopic("lowered", 3, 3, "flush.messages=1");
      cluster.client().createTopic("unseen", 1, 3, "flush.messages=1");
      cluster.client().createTopic("plain", 1, 3, "flush.messages=1");
      cluster.administer(
          "topic-config lowered min.insync.replicas 1",
          "create inheriting 2,0,1",
          "produce inheriting 20 100");
      cluster.client().produce("lowered", 100);
      for (int i = 0; i < 4; i++) {
        cluster.client().produce(TOPIC, 50);
      }
      cluster.cutPower("kafka-0", "kafka-1");
      cluster.awaitInSync(2);
      cluster.client().produce("lowered", 100);
      cluster.administer(
          "topic-config lowered min.insync.replicas 2", "topic-config unseen min.insync.replicas 1",
          "produce unseen 5 10", "topic-config unseen min.insync.replicas 2");
      // This broker's kernel has written its page cache before the cut.
      kill(cluster, "kafka-2", CONTROLLER);

      cluster.skipGracePeriod().boot(CONTROLLER, "kafka-0", "kafka-1");
      BareNode elector = cluster.node("kafka-0").awaitLog("the leader of plain-0");
      assertContainsAll(elector.log(), "lowered-0 stays offline", "unseen-0 stays offline");

      cluster.administer("topic-config orders flush.messages 1");
      for (String pod : List.of("kafka-0", "kafka-1")) {
        BareNode node = cluster.node(pod).stop();
        node.configure(node.options().with("log.flush.interval.messages", "1"));
      }
      cluster.boot("kafka-1");
      cluster.node("kafka-1").awaitLog(STARTED);
      cluster.boot("kafka-0");
      awaitDecisions(cluster, "kafka-0", "orders-0", "inheriting-0");
      cluster.boot("kafka-2");
      cluster.awaitInSync(0, 1, 2);

      assertEquals(200, cluster.sumEndOffsets("lowered"));
      assertEquals(5, cluster.sumEndOffsets("unseen"));
      assertEquals(200, cluster.sumEndOffsets(TOPIC));
      assertEquals(20, cluster.sumEndOffsets("inheriting"));
    }
  }

  /** From Kafka 4.4, a reassignment must not name a cordoned broker. */
  @Test
  void cordonedBrokerStartsWithNewDisk() throws Exception {
    try (PoweredCluster cluster = PoweredCluster.start("4.4.0", POOLS)) {
      cluster.administer("broker-config 2 cordoned.log.dirs *");
      cluster.client().produce(TOPIC, 100);
      assertContainsAll(cluster.administer("await-cordon 2"), "cordoned");

      loseDiskOfLastLeader(cluster);

      assertEquals(100, cluster.sumEndOffsets(TOPIC));
    }
  }

  /**
   * Each case also runs alone. They are ordered because later cases skip the grace period and
   * remove the agents, which lasts for the life of the cluster.
   */
  @Nested
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  class OnSharedCluster {
    private static PoweredCluster cluster;

    @BeforeAll
    static void startCluster(@TempDir Path remote) throws Exception {
      String spec = POOLS + """
          config:
            log.flush.start.offset.checkpoint.interval.ms: 300
            remote.log.storage.system.enable: true
            remote.log.storage.manager.class.name: %s
            remote.log.storage.manager.class.path: %s
            remote.log.metadata.manager.listener.name: REPLICATION
            remote.log.manager.task.interval.ms: 1000
            log.retention.check.interval.ms: 1000
            rlmm.config.remote.log.metadata.topic.num.partitions: 1
            rsm.config.directory: %s
          """.formatted(FileStorage.class.getName(), remote, remote);
      cluster = PoweredCluster.start(RELEASE, spec);
      cluster.client().produce(TOPIC, 100);
    }

    @BeforeEach
    void startStoppedPods() throws Exception {
      cluster.boot(Stream.concat(Stream.of(CONTROLLER), Stream.of(BROKERS))
          .filter(pod -> !cluster.node(pod).isRunning())
          .toArray(String[]::new));
      cluster.awaitInSync(0, 1, 2);
    }

    @AfterAll
    static void stopCluster() throws Exception {
      if (cluster != null) {
        cluster.close();
      }
    }

    /** "audit" is tiered and idle. "queue" is emptied on broker 1, and stale on broker 0. */
    @Test
    @Order(1)
    void electsReplicasWithoutLocalRecords() throws Exception {
      cluster
          .client()
          .createTopic("audit", 1, 3, "remote.storage.enable=true", "local.retention.ms=5000");
      cluster.client().produce("audit", 10);
      cluster.administer("create queue 0,1,2", "produce queue 100 10");
      for (String pod : BROKERS) {
        Path segment =
            cluster.logDirectories(pod).get(0).resolve("audit-0/" + "0".repeat(20) + ".log");
        Polling.until("local retention on " + pod, () -> !Files.exists(segment));
      }
      kill(cluster, "kafka-0");
      cluster.awaitInSync(1, 2);
      cluster.administer("produce queue 100 10", "purge queue");
      Path starts = cluster.logDirectories("kafka-1").get(0).resolve("log-start-offset-checkpoint");
      Polling.until(() -> Files.readString(starts), text -> text.contains("queue 0 200"));

      loseDiskOfLastLeader(cluster);

      assertContainsAll(
          cluster.node("kafka-2").log(), "the leader of audit-0", "ends at offset 10 in epoch 0");
      assertEquals(100, cluster.sumEndOffsets(TOPIC));
      assertEquals(10, cluster.sumEndOffsets("audit"));
      assertContainsAll(cluster.node("kafka-2").log(), "broker 1 as the leader of queue-0");
      assertEquals(200, cluster.sumEndOffsets("queue"));
      BareNode.ProcessResult verification = cluster.runReplicasScript("kafka-0", "verify");
      assertEquals(0, verification.exitCode(), verification::toString);
      cluster.awaitPartitions(
          "queue", each -> List.copyOf(each.replicas()).equals(List.of(0, 1, 2)));
    }

    /** Follows the steps of docs/power-cut.md. The throttle stands for a large partition. */
    @Test
    @Order(2)
    void brokerThatWasStartedByHandDoesNotElectItsPartialCopy() throws Exception {
      cluster.administer(
          "create gone 0,2",
          "create kept 1,0",
          "produce kept 40 500000",
          "topic-config kept leader.replication.throttled.replicas *",
          "broker-config 1 leader.replication.throttled.rate 10000");
      kill(cluster, "kafka-2");
      cluster.awaitInSync(0, 1);
      kill(cluster, "kafka-0", "kafka-1", CONTROLLER);
      cluster.emptyDisks("kafka-0");
      cluster.emptyDisks("kafka-2");

      cluster.skipGracePeriod().boot(CONTROLLER, "kafka-0", "kafka-1");
      cluster.node("kafka-0").awaitLog("its offline partitions have a leader");
      cluster.node("kafka-1").awaitLog(STARTED);
      cluster.requestElections("kafka-1");
      cluster.awaitPartitions(each -> each.leader() == 1);
      Files.delete(cluster.logDirectories("kafka-0").get(0).resolve("new-disk"));
      cluster.node("kafka-0").awaitLog(STARTED);
      cluster.boot("kafka-2");
      cluster.node("kafka-2").awaitLog(STARTED);
      int earlierLog = cluster.node("kafka-0").log().length();
      kill(cluster, "kafka-1");
      Polling.until(
          () -> cluster.node("kafka-0").log().substring(earlierLog),
          log -> log.contains("kept-0 stays offline") || log.contains("the leader of kept-0"));
      cluster.boot("kafka-1");
      cluster.node("kafka-1").awaitLog(STARTED);
      cluster.administer("broker-config 1 leader.replication.throttled.rate 1000000000");
      cluster.awaitPartitions("kept", each -> each.inSync().equals(Set.of(0, 1)));

      assertEquals(40, cluster.sumEndOffsets("kept"));
    }

    /**
     * Equal logs need no other order. Kafka rejects the order that "uneven" needs, until the
     * command that {@code status} prints has removed the unregistered broker.
     */
    @Test
    @Order(3)
    void unregisteredBrokerBlocksOnlyPartitionThatNeedsAnotherOrder() throws Exception {
      cluster.administer("create uneven 2,0,1");
      kill(cluster, "kafka-0");
      cluster.awaitInSync(1, 2);
      cluster.administer("produce uneven 5 10");
      killWithBrokerTwoLast(cluster);
      // One replica alone cannot prove enough, so no election precedes the unregistration.
      cluster.skipGracePeriod().boot(CONTROLLER, "kafka-0");
      cluster.node("kafka-0").awaitLog(STARTED);

      cluster.administer("unregister 2");
      cluster.boot("kafka-1");

      cluster.awaitInSync(0, 1);
      assertEquals(100, cluster.sumEndOffsets(TOPIC));
      assertEquals(Set.of(0, 1, 2), cluster.client().partitions(TOPIC).get(0).replicas());
      cluster.node("kafka-0").awaitLog("uneven-0 stays offline, because Kafka has rejected");
      Path plan = cluster.node("kafka-0").directory().resolve("running-replicas.json");
      Polling.until("the agent has written its plan", () -> Files.exists(plan));

      cluster.followRunbook("running-replicas.json", plan);

      cluster.awaitPartitions("uneven", each -> each.inSync().equals(Set.of(0, 1)));
      assertEquals(5, cluster.sumEndOffsets("uneven"));
    }

    /** The round is paused on purpose, between reading the metadata and electing. */
    @Test
    @Order(4)
    void roundDoesNotUndoMoveThatEndsMeanwhile() throws Exception {
      cluster.administer("create moved 1,0", "produce moved 5 100");
      cluster.node("kafka-2").stop();
      cluster.administer("move moved 1,2");
      cluster.node("kafka-0").stop();
      BareNode controller = cluster.node(CONTROLLER);
      int earlierLog = controller.log().length();
      kill(cluster, "kafka-1");
      cluster.removeAgents(BROKERS);
      Polling.until(
          () -> controller.log().substring(earlierLog), log -> log.contains("Fencing broker 1"));
      cluster.boot("kafka-2");
      cluster.node("kafka-2").awaitLog(STARTED);
      Path signal = controller.directory().resolve("metadata-read");
      String command = "paused-round moved " + cluster.node("kafka-2").address() + " " + signal;
      Future<String> round = cluster.administerUntil(() -> Files.exists(signal), command);

      cluster.boot("kafka-0", "kafka-1");

      assertFalse(round.get().contains("Elected"));
      cluster.awaitPartitions("moved", each -> each.replicas().equals(Set.of(1, 2)));
    }
  }

  private static void kill(PoweredCluster cluster, String... pods) {
    Stream.of(pods).forEach(pod -> cluster.node(pod).kill());
  }

  private static void killWithBrokerTwoLast(PoweredCluster cluster) throws Exception {
    kill(cluster, "kafka-0", "kafka-1");
    cluster.awaitInSync(2);
    kill(cluster, "kafka-2", CONTROLLER);
  }

  /** Returns once the broker with the new disk has started by itself, and has caught up. */
  private static void loseDiskOfLastLeader(PoweredCluster cluster) throws Exception {
    killWithBrokerTwoLast(cluster);
    cluster.emptyDisks("kafka-2");
    cluster.boot(CONTROLLER, "kafka-0", "kafka-1", "kafka-2");
    cluster.node("kafka-2").awaitLog(STARTED);
    cluster.awaitInSync(0, 1, 2);
  }

  private static void awaitDecisions(PoweredCluster cluster, String pod, String... partitions)
      throws Exception {
    for (String partition : partitions) {
      cluster.node(pod).awaitEitherLogMessage(partition + " stays", "the leader of " + partition);
    }
  }
}
