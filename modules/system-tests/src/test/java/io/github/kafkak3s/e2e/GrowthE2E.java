package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.FreePorts;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.loopback.Runbook;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** End-to-end tests of a cluster that starts with one node and therefore has a dynamic quorum. */
@OnCluster
class GrowthE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("growth");

  @Test
  @Order(10)
  void scalesFromOneNodeToThree() {
    testCluster.runScenario("first apply of one node", ExpectedRestarts.none(), () -> {
      testCluster.writeKafkaYaml(
          """
          version: %s
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 1, %s}
          config: {offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.startPlaintextClient();
    });
    testCluster.runScenario("one node becomes three", ExpectedRestarts.onceEach("kafka-0"), () -> {
      testCluster.project().sh("cp -R deploy/kafka one-node").outputOrFail();
      testCluster.project().replaceInKafkaYaml("replicas: 1", "replicas: 3");
      testCluster.deploy();
    });
  }

  @Test
  @Order(20)
  void admissionPolicyRejectsRevertedScaleUp() {
    testCluster.runScenario("a reverted growth", ExpectedRestarts.none(), () -> {
      Command.Result revert = testCluster.project().sh("kubectl apply -k one-node");
      assertNotEquals(0, revert.status(), revert::toString);
      assertTrue(revert.errors().contains("denied request"), revert::toString);
      assertEquals(
          "3",
          testCluster.namespace().kubectl("get", "sts/kafka", "-o", "jsonpath={.spec.replicas}"));
      assertTrue(testCluster
          .namespace()
          .kubectl("get", "cm/kafka-config", "-o", "yaml")
          .contains("kafka-2.properties"));
      testCluster.applyManifests();
    });
  }

  @Test
  @Order(30)
  void transactionsWorkThroughForwardGoal() {
    testCluster.runScenario(
        "a Java producer with transactions through forward", ExpectedRestarts.none(), () -> {
          try (Command forward = testCluster
              .project()
              .startMvn("forward", "-Dkafka-k3s.forward.port=" + FreePorts.reserve())) {
            Wait.until(
                "forward is ready",
                () -> forward.output().contains("Clients can connect with ") || !forward.isAlive());
            assertTrue(forward.isAlive(), forward::output);
            String classPath = Stream.concat(
                    LocalBundles.jars(TestCluster.KAFKA_VERSION).classPath().stream(),
                    Stream.of(Classpath.locationOf(TransactionProgram.class)))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
            String read = testCluster
                .project()
                .start(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    classPath,
                    TransactionProgram.class.getName(),
                    "target/kafka-k3s/forward/client.properties"))
                .awaitExit()
                .outputOrFail();
            assertTrue(
                read.contains("Kafka " + TestCluster.KAFKA_VERSION
                    + " read [committed-0, committed-1, committed-2]"),
                read);
          }
        });
  }

  /**
   * The runbook forbids letting the last quorum leader format its disk. This test allows kafka-0 to
   * format, so it first ensures that another controller is the leader.
   */
  @Test
  @Order(40)
  void recoversWhenFirstNodeAndLeaderLoseDisks() {
    while (testCluster.activeControllerId("kafka-1") == 0) {
      testCluster.runScenario(
          "kafka-0 restarts, so that another controller leads",
          ExpectedRestarts.onceEach("kafka-0"),
          () -> testCluster.namespace().kubectl("delete", "pod", "kafka-0"));
    }
    int leader = testCluster.activeControllerId("kafka-0");
    String remaining = "kafka-" + (3 - leader);
    testCluster.runScenario(
        "grown cluster: lost disks of kafka-0 and of the last leader",
        ExpectedRestarts.onceEach("kafka-" + leader).ignoringRestartsOf("kafka-0"),
        () -> {
          testCluster.loseDisks("kafka-0", "kafka-" + leader);
          Wait.until(
              "kafka-0 waits for a leader",
              () -> testCluster
                  .namespace()
                  .kubectl("logs", "kafka-0", "-c", "format")
                  .contains("waits until the others have a leader"));
          Runbook page = Runbook.withAgent("docs/replace-a-disk.md");
          String state = runRunbookCommands(page.findBlock("quorum-state", "kafka-0", remaining));
          assertTrue(state.matches("(?s).*\"leaderId\":(-1|" + leader + "),.*"), state);
          runRunbookCommands(page.findBlock("touch ", "kafka-1", "kafka-0"));
          String ask = page.findBlock("sent a voter key", "kafka-1", "kafka-0");
          Wait.until(
              "the log of kafka-0 names its lost disk",
              () -> !runRunbookCommands(ask).isEmpty());
          String id = runRunbookCommands(ask).replaceAll("(?s).*directoryId=([^)]+).*", "$1");
          runRunbookCommands(page.findBlock("sed -i", "kafka-1", "kafka-0", "DIRECTORY_ID", id));
          testCluster.awaitHealthyStatus();
        });
  }

  /** Runs a runbook command block in the test's namespace. */
  private static String runRunbookCommands(String block) {
    String own = block.replace("-n kafka ", "-n " + testCluster.namespace().name() + " ");
    return testCluster.project().sh("set -e\n" + own).outputOrFail();
  }
}
