package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.overload.FaultyClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs faulty clients and heavy load against three brokers of the default size. */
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

  /** Removes the connection limits, for the last scenario. */
  private static final String WITHOUT_CONNECTION_LIMITS = "config: {max.connections: 2147483647}";

  private static final BackupFixture backups = new BackupFixture(testCluster);
  private static ClientDeployment correctClient;
  private static int faultyClients;

  @Test
  @Order(10)
  void deploysBundleWithoutLimits() {
    testCluster.runScenario("first apply of a bundle of 013c8f917", ExpectedRestarts.none(), () -> {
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
          assertContainsAll(plan, "max.connections.per.ip", "cannot re-authenticate");
          testCluster.applyManifests();
        });
  }

  @Test
  @Order(30)
  void refusesClientThatLeaksConnections() {
    testCluster.runScenario("leaked connections", ExpectedRestarts.none(), () -> {
      ClientDeployment leak = startFaultyClient("connections", 10_000);
      // The client's own Admin connections count against the limit of its address.
      int leaked = awaitResult(leak);
      assertTrue(leaked > 2_690 && leaked <= 2_700, leaked + " connections");

      String address = leak.exec("hostname -i").strip();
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
          testCluster.project().addSpecFields(WITHOUT_CONNECTION_LIMITS);
          testCluster.deployEdit("faulty: {partitions: 1}", "faulty: {partitions: 30}");
          testCluster.awaitRollout();
          // This fails if the load has ended early.
          correctClient.exec("kill $(cat /tmp/load.pid)");
          System.out.println("MiB/s in intervals of 5 s: " + loadRates());
        });
  }

  @Test
  @Order(60)
  void reachesSteadyStateWithNewProducerPerRecord() {
    testCluster.runScenario("a new producer per record", ExpectedRestarts.none(), () -> {
      ClientDeployment faulty = startFaultyClient("producers", 660_000);
      List<Long> producerIds = new ArrayList<>();
      Wait.until("the faulty client has finished", () -> {
        NodeUsage usage =
            NodeUsage.parse(namespace().exec("kafka-0", "kafka", "cat /tmp/usage"), Instant.now());
        long count = usage.producerIds().orElseThrow();
        if (!producerIds.contains(count)) {
          producerIds.add(count);
          System.out.println(Instant.now() + " " + count + " producer ids, heap "
              + usage.heap().orElseThrow().describe());
        }
        return resultOf(faulty).isPresent();
      });
      assertEquals(660_000, awaitResult(faulty));
      assertTrue(Collections.max(producerIds) < 450_000, producerIds::toString);
      testCluster.awaitStatus("Kafka forgets the idle producers of topic faulty early");
      faulty.delete();
    });
  }

  @Test
  @Order(70)
  void recoversFromLeakWithoutConnectionLimits() {
    testCluster.runScenario(
        "leaked connections without limits",
        ExpectedRestarts.none().ignoringRestartsOf(BROKERS),
        () -> {
          // One pod may run out of file descriptors before the heaps are full.
          List<ClientDeployment> leaks = List.of(
              startFaultyClient("connections", 6_000), startFaultyClient("connections", 6_000));
          int leaked = leaks.stream().mapToInt(OverloadE2E::awaitResult).sum();
          leaks.forEach(ClientDeployment::delete);
          System.out.println(Instant.now() + " the leak of " + leaked + " connections has stopped");
          testCluster.awaitRollout();
          String exitCodes = namespace()
              .kubectl(
                  "get",
                  "pods",
                  "-l=kafka-k3s/node",
                  "-o=jsonpath={.items[*].status.containerStatuses[0].lastState.terminated.exitCode}");
          System.out.println(Instant.now() + " all pods are ready after exit codes " + exitCodes);
          assertTrue(exitCodes.matches("3( 3)*"), "no exit for lack of heap: " + exitCodes);
        });
  }

  private static ClientDeployment startFaultyClient(String mistake, int count) {
    faultyClients++;
    return ClientDeployment.start(
        testCluster.project(),
        namespace(),
        "faulty-" + faultyClients,
        SECRET,
        FaultyClient.class,
        "0.0.0.0",
        mistake,
        Integer.toString(count));
  }

  /** Waits for the number of repetitions that the brokers have served. */
  private static int awaitResult(ClientDeployment faulty) {
    Wait.until("the faulty client has finished", () -> resultOf(faulty).isPresent());
    return resultOf(faulty).orElseThrow();
  }

  private static Optional<Integer> resultOf(ClientDeployment faulty) {
    return FaultyClient.findResult(faulty.log().lines());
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
