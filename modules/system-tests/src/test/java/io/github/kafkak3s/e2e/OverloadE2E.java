package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs a faulty client, an outage and heavy load against three brokers of the default size. */
@OnCluster
class OverloadE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.inNamespace("drill-overload");

  private static final String SECRET = "kafka-user-shop";
  private static final String[] BROKERS = {"kafka-0", "kafka-1", "kafka-2"};

  /** Writes 10 MB/s for at most 15 minutes. Large batches keep that rate on a busy machine. */
  private static final String START_LOAD = "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC"
      + " nohup /opt/kafka/bin/kafka-producer-perf-test.sh --topic load --record-size 10000"
      + " --throughput 1000 --num-records 900000 --command-config /etc/kafka-client/client.properties"
      + " --command-property batch.size=500000 linger.ms=100"
      + " >/tmp/load.log 2>&1 & echo $! >/tmp/load.pid";

  private static final Pattern LOAD_RATE = Pattern.compile("\\(([0-9.]+) MB/sec\\)");

  private static final BackupFixture backups = new BackupFixture(testCluster);
  private static ClientDeployment correctClient;

  @Test
  @Order(10)
  void deploysBundleWithoutLimits() {
    testCluster.runScenario(
        "first apply of a bundle of defaults version 9", ExpectedRestarts.none(), () -> {
          backups.deployReleasedCase("overload");
          correctClient = testCluster.startClient(namespace(), SECRET);
        });
  }

  @Test
  @Order(20)
  void getsLimitsWithOneRollingUpdate() {
    testCluster.runScenario(
        "defaults 9 to the current defaults", ExpectedRestarts.rolling(), () -> {
          String plan = testCluster.project().mvn("upgrade", "-Dkafka-k3s.restartKafka");
          System.out.println(plan);
          assertContainsAll(plan, "max.connections.per.ip", "must re-authenticate");
          testCluster.applyManifests();
        });
  }

  @Test
  @Order(30)
  void refusesClientThatLeaksConnections() {
    testCluster.runScenario("leaked connections", ExpectedRestarts.none(), () -> {
      FaultyPod leak = FaultyPod.start(testCluster, "leak", "connections", 10_000);
      // The client's own Admin connections count against the limit of its address.
      int leaked = leak.awaitResult();
      assertTrue(leaked > 2_690 && leaked <= 2_700, leaked + " connections");

      String address = leak.deployment().exec("hostname -i").strip();
      testCluster.awaitStatus("Kafka refuses connections from " + address);
      leak.delete();
    });
  }

  @Test
  @Order(40)
  void keepsBrokerRunningForFiveMinutesWithoutQuorum() {
    testCluster.runScenario(
        "five minutes without a quorum", ExpectedRestarts.onceEach("kafka-1", "kafka-2"), () -> {
          namespace().kubectl("create", "quota", "no-new-pods", "--hard=pods=0");
          namespace().kubectl("delete", "pod", "kafka-1", "kafka-2", "--grace-period=1");
          Thread.sleep(Duration.ofMinutes(5).toMillis());
          assertEquals(
              "pod/kafka-0",
              namespace().kubectl("get", "pods", "-l=kafka-k3s/node", "-o=name").strip());
          namespace().kubectl("delete", "quota", "no-new-pods");
          // Any change ends the backoff of the StatefulSet controller.
          namespace().kubectl("annotate", "statefulset", "kafka", "retry=now");
        });
  }

  @Test
  @Order(50)
  void backsUpAndRollsUnderLoad() {
    testCluster.runScenario(
        "backup and rolling update at 10 MB/s", ExpectedRestarts.rolling(), () -> {
          correctClient.exec(START_LOAD);
          Wait.until("the load has run for 20 s", () -> loadRates().getCount() >= 4);
          backups.backUp(BROKERS);
          testCluster.project().addSpecFields("config: {max.connections: 2147483647}");
          testCluster.deploy();
          testCluster.awaitRollout();
          // This fails if the load has ended early.
          correctClient.exec("kill $(cat /tmp/load.pid)");
          System.out.println("MiB/s in intervals of 5 s: " + loadRates());
        });
  }

  private static DoubleSummaryStatistics loadRates() {
    return LOAD_RATE
        .matcher(correctClient.exec("cat /tmp/load.log"))
        .results()
        .mapToDouble(rate -> Double.parseDouble(rate.group(1)))
        .summaryStatistics();
  }

  private static TestNamespace namespace() {
    return testCluster.namespace();
  }
}
