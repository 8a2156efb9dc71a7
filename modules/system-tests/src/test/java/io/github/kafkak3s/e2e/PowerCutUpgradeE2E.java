package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.e2e.Lab.KAFKA_NODES;
import static io.github.kafkak3s.e2e.PowerCuts.ANY_RESTARTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Cuts the power of a cluster of commit 1d2377330, before and after it gets the new defaults. */
@OnCluster
class PowerCutUpgradeE2E {
  @RegisterExtension
  @Order(1)
  static final TestCluster testCluster = TestCluster.inNamespace("drill-power-cut");

  @RegisterExtension
  @Order(2)
  static final Lab lab = new Lab(testCluster);

  private static final PowerCuts cuts = new PowerCuts(testCluster, lab);
  private static ClientDeployment client;

  @Test
  @Order(10)
  void deploysReleasedBundle() {
    testCluster.runScenario("first apply of a bundle of 1d2377330", ExpectedRestarts.none(), () -> {
      testCluster.project().copyReleasedCase("power-cut");
      String check = testCluster.project().mvn("check");
      assertTrue(check.matches("(?s).*\\[WARNING][^\\n]*can erase all other replicas.*"), check);
      testCluster.applyManifests();
      testCluster.applySecrets();
      client = cuts.startClient();
    });
  }

  @Test
  @Order(20)
  void reproducesErasureByOneEmptyDisk() {
    testCluster.runScenario("the last leader's disk erases the others", ANY_RESTARTS, () -> {
      long old = client.takeRecordCounts().acknowledged();
      cuts.syncDisks();
      String pod = cuts.cutPowerAndEmptyDiskOfLastLeader();
      Instant boot = Instant.now();
      lab.boot(KAFKA_NODES);
      // Kafka would hold this election by itself within five minutes.
      Wait.until(pod + " leads all partitions", () -> {
        cuts.electPreferredLeaders(pod);
        return !cuts.describeTopic(pod).contains("Leader: none");
      });
      cuts.awaitWritesSince(boot, client);

      RecordCounts counts = testCluster.abandonClient(client);
      System.out.println("Lost " + counts.lost() + " acknowledged records");
      assertTrue(counts.lost() >= old, "even the records that all disks had synced are gone");
      client = cuts.startClient();
    });
  }

  @Test
  @Order(30)
  void getsNewDefaultsWithOneRollingUpdateAndKeepsFlushSettings() {
    testCluster.runScenario("defaults 10 to 11", ExpectedRestarts.rolling(), () -> {
      String plan = testCluster.project().mvn("upgrade", "-Dkafka-k3s.restartKafka");
      System.out.println(plan);
      assertTrue(plan.contains("log.flush.interval.messages: 1"), plan);
      assertFalse(
          testCluster.project().read("deploy/kafka/kafka-configmap.yaml").contains("flush"));
      testCluster.applyManifests();
    });
  }

  @Test
  @Order(40)
  void waitsForPersonIfNodeStaysOffWithoutSyncing() {
    testCluster.runScenario("power cut without syncing, a node stays off", ANY_RESTARTS, () -> {
      // No record is acknowledged after the sync, so that the count shows only erased records.
      lab.withoutClients(() -> {
        cuts.syncDisks();
        lab.cutPower();
      });
      String pod = cuts.findLastLeader();
      lab.boot(cuts.nodesExceptThatOf(pod));
      String survivor =
          PowerCuts.PODS.stream().filter(each -> !each.equals(pod)).findFirst().orElseThrow();
      Wait.until(
          "the brokers have declined to elect",
          () -> testCluster
              .namespace()
              .kubectl("logs", survivor, "-c", "kafka")
              .contains("cannot prove that a running replica has all records"));
      assertEquals(0, cuts.countElections(survivor));

      Instant advised = Instant.now();
      cuts.followStatusAdvice("touch /tmp/elect-leaders");
      cuts.awaitWritesSince(advised, client);
      lab.boot(List.of(lab.nodeOf(pod)));
    });
  }
}
