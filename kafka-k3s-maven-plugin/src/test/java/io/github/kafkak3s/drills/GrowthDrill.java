package io.github.kafkak3s.drills;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.lab.Runbook;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** End-to-end tests of a cluster that starts with one node and therefore has a dynamic quorum. */
@OnCluster
class GrowthDrill {
  @RegisterExtension
  static final Drill drill = Drill.named("growth");

  @Test
  @Order(10)
  void scalesFromOneNodeToThree() {
    drill.runScenario("first apply of one node", Restarts.none(), () -> {
      drill.writeKafkaYaml("""
          version: %s
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 1, %s}
          config: {offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
          """.formatted(Drill.KAFKA, Drill.SMALL));
      drill.deploy();
      drill.startPlaintextClient();
    });
    drill.runScenario("one node becomes three", Restarts.of("kafka-0"), () -> {
      drill.project().sh("cp -R deploy/kafka one-node").orFail();
      drill.project().edit("replicas: 1", "replicas: 3");
      drill.deploy();
    });
  }

  @Test
  @Order(20)
  void admissionPolicyRejectsRevertedScaleUp() {
    drill.runScenario("a reverted growth", Restarts.none(), () -> {
      Command.Result revert = drill.project().sh("kubectl apply -k one-node");
      assertNotEquals(0, revert.status(), revert::toString);
      assertTrue(revert.errors().contains("denied request"), revert::toString);
      assertEquals(
          "3", drill.namespace().kubectl("get", "sts/kafka", "-o", "jsonpath={.spec.replicas}"));
      assertTrue(drill
          .namespace()
          .kubectl("get", "cm/kafka-config", "-o", "yaml")
          .contains("kafka-2.properties"));
      drill.apply();
    });
  }

  @Test
  @Order(30)
  void transactionsWorkThroughForwardGoal() {
    drill.runScenario("a Java producer with transactions through forward", Restarts.none(), () -> {
      try (Command forward =
          drill.project().startMvn("forward", "-Dkafka-k3s.forward.port=" + freePort())) {
        Wait.until(
            "forward is ready",
            () -> forward.output().contains("For clients: ") || !forward.isAlive());
        assertTrue(forward.isAlive(), forward::output);
        String classPath = Stream.concat(
                LocalBundles.jars(Drill.KAFKA).classPath().stream(),
                Stream.of(Classpath.of(TransactionProgram.class)))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
        String read = drill
            .project()
            .start(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                TransactionProgram.class.getName(),
                "target/kafka-k3s/forward/client.properties"))
            .finish()
            .orFail();
        assertTrue(
            read.contains("Kafka " + Drill.KAFKA + " read [committed-0, committed-1, committed-2]"),
            read);
      }
    });
  }

  /**
   * The runbook forbids permitting the last leader to format its disk, so the test must permit
   * kafka-0.
   */
  @Test
  @Order(40)
  void recoversWhenFirstNodeAndLeaderLoseDisks() {
    while (drill.activeController("kafka-1") == 0) {
      drill.runScenario(
          "kafka-0 restarts, so that another controller leads",
          Restarts.of("kafka-0"),
          () -> drill.namespace().kubectl("delete", "pod", "kafka-0"));
    }
    int leader = drill.activeController("kafka-0");
    String remaining = "kafka-" + (3 - leader);
    drill.runScenario(
        "grown cluster: lost disks of kafka-0 and of the last leader",
        Restarts.of("kafka-" + leader).andAnyOf("kafka-0"),
        () -> {
          drill.loseDisks("kafka-0", "kafka-" + leader);
          Wait.until(
              "kafka-0 waits for a leader",
              () -> drill
                  .namespace()
                  .kubectl("logs", "kafka-0", "-c", "format")
                  .contains("waits until the others have a leader"));
          Runbook page = Runbook.of("docs/replace-a-disk.md");
          String state = run(page.block("quorum-state", "kafka-0", remaining));
          assertTrue(state.matches("(?s).*\"leaderId\":(-1|" + leader + "),.*"), state);
          run(page.block("touch ", "kafka-1", "kafka-0"));
          String ask = page.block("sent a voter key", "kafka-1", "kafka-0");
          Wait.until("the log of kafka-0 names its lost disk", () -> !run(ask).isEmpty());
          String id = run(ask).replaceAll("(?s).*directoryId=([^)]+).*", "$1");
          run(page.block("sed -i", "kafka-1", "kafka-0", "DIRECTORY_ID", id));
          drill.awaitStatus();
        });
  }

  /** Runs a runbook command block in the test's namespace. */
  private static String run(String block) {
    String own = block.replace("-n kafka ", "-n " + drill.namespace().name() + " ");
    return drill.project().sh("set -e\n" + own).orFail();
  }

  /** Returns the first of three consecutive free ports, below the ephemeral port range. */
  private static int freePort() {
    return IntStream.iterate(19_092, port -> port + 3)
        .filter(port -> IntStream.range(port, port + 3).allMatch(GrowthDrill::isFree))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
