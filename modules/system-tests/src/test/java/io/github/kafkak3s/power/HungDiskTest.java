package io.github.kafkak3s.power;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the disk watchdog on real brokers. Named pipes stand for the hung disk, because opening one
 * blocks.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
@Tag("long")
class HungDiskTest {
  private static final String SHUTDOWN = "Shutting down because the disk";
  private static final Pattern WAIT = Pattern.compile("disk.waitMillis=([0-9]+)");

  /** Well beyond the 20 seconds after which the watchdog acts. */
  private static final long HANG_MILLIS = 40_000;

  /** The pod's copy of the policy still has the brokers that were removed after it started. */
  private static final String REMOVED_BROKERS =
      "broker.3=kafka-3.invalid:9091\nbroker.4=kafka-4.invalid:9091\n";

  private static final String SPEC = """
      nodePools:
        controller: {roles: [controller], replicas: 1, firstNodeId: 100, storage: {size: 1Gi}}
        kafka: {roles: [broker], replicas: 3, firstNodeId: 0, storage: {size: 1Gi}}
      config: {auto.leader.rebalance.enable: false}
      """;

  @Test
  void shutsDownOnlyWhenPartitionGetsAnotherLeader() throws Exception {
    try (PoweredCluster cluster =
        PoweredCluster.start(SampleBundles.RELEASE, SPEC, "diskWatchdog=true")) {
      BareNode hung = restartAsFollower(cluster, "kafka-0");
      cluster.administer("create alone 0", "topic-config alone segment.ms 1", "produce alone 1 1");
      Path disk = cluster.logDirectories("kafka-0").get(0);

      // The next record starts a segment, for which a request handler writes this snapshot.
      replaceWithPipe(disk.resolve("alone-0/" + "0".repeat(19) + "1.snapshot"));
      cluster.administer("produce-without-acks alone");
      replaceWithPipe(disk.resolve("disk-probe"));
      Polling.until("the disk has hung for long", () -> waitMillisOf(hung) > HANG_MILLIS);
      assertFalse(hung.log().contains(SHUTDOWN), "the only in-sync broker has shut down");

      cluster.client().createTopic("shared", 3, 3);

      hung.awaitLog(SHUTDOWN);
      cluster.awaitPartitions("shared", each -> each.leader() > 0);
    }
  }

  private static BareNode restartAsFollower(PoweredCluster cluster, String pod) throws Exception {
    BareNode node = cluster.node(pod).stop();
    Files.writeString(node.directory().resolve("format.policy"), REMOVED_BROKERS, APPEND);

    node.start().awaitLog("Kafka Server started");
    cluster.awaitInSync(0, 1, 2);
    return node;
  }

  private static void replaceWithPipe(Path file) throws IOException, InterruptedException {
    Path pipe = file.resolveSibling("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Files.move(pipe, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static long waitMillisOf(BareNode node) throws IOException {
    Path usage = node.directory().resolve("usage");
    Matcher wait = WAIT.matcher(Files.exists(usage) ? Files.readString(usage) : "");
    return wait.find() ? Long.parseLong(wait.group(1)) : 0;
  }
}
