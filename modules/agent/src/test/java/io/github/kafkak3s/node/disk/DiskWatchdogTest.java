package io.github.kafkak3s.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.usage.MetricsEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the decision to shut down a broker, with a simulated clock in seconds. */
class DiskWatchdogTest {
  private static final LongUnaryOperator HANGS_FROM_START = second -> second;
  private static final LongUnaryOperator BLOCKED_THREAD = second -> 7;

  private long now;

  /** Returns the second in which the broker shuts down, given the seconds at which it checks. */
  private OptionalLong shutdownSecond(
      LongStream checks,
      LongUnaryOperator diskWaitSeconds,
      LongUnaryOperator cpuTime,
      LongPredicate canOthersTakeOver) {
    HungDiskDetector detector = new HungDiskDetector(
        15_000,
        () -> 1_000 * diskWaitSeconds.applyAsLong(now),
        () -> Map.of(1L, cpuTime.applyAsLong(now), 2L, now),
        () -> canOthersTakeOver.test(now));
    for (long second : checks.toArray()) {
      now = second;
      if (detector.isHungAt(1_000 * second)) {
        return OptionalLong.of(second);
      }
    }
    return OptionalLong.empty();
  }

  private static LongStream fiveMinutes() {
    return LongStream.range(0, 300);
  }

  @Test
  void shutsDownBeforeLeaderCanShrinkItsIsr() {
    assertEquals(
        OptionalLong.of(20),
        shutdownSecond(fiveMinutes(), HANGS_FROM_START, BLOCKED_THREAD, second -> true));
  }

  @Test
  void keepsRunningWhenAllDisksStallAndThisDiskRecoversLast() {
    assertEquals(
        OptionalLong.empty(),
        shutdownSecond(
            fiveMinutes(),
            second -> second < 130 ? second : 0,
            BLOCKED_THREAD,
            second -> second < 10 || second >= 120));
  }

  @Test
  void keepsRunningWhenEachWriteIsSlow() {
    assertEquals(
        OptionalLong.empty(),
        shutdownSecond(fiveMinutes(), second -> second % 18, BLOCKED_THREAD, second -> true));
  }

  @Test
  void keepsRunningWhenOnlyTheProbeWaits() {
    assertEquals(
        OptionalLong.empty(),
        shutdownSecond(fiveMinutes(), HANGS_FROM_START, second -> second / 2, second -> true));
  }

  @Test
  void keepsRunningAfterPausesOfTheMachine() {
    assertEquals(
        OptionalLong.empty(),
        shutdownSecond(
            LongStream.of(0, 600, 1_200, 1_201, 1_202),
            second -> second <= 1_201 ? second : 0,
            BLOCKED_THREAD,
            second -> true));
  }

  @Test
  void readsStateOfOtherBrokersDisksFromTheirMetrics() throws Exception {
    assertTrue(hasRespondingDisks("kafka_node_disk_wait_seconds 4.9\n"));
    assertFalse(hasRespondingDisks("kafka_node_disk_wait_seconds 5.0\n"));
    assertFalse(hasRespondingDisks("kafka_node_heap_used_bytes 1\n"));
  }

  @Test
  void publishesTheMetricThatOtherBrokersRead(@TempDir Path directory) throws Exception {
    Path config = Files.writeString(directory.resolve("kafka-0.properties"), "log.dirs=.");
    NodeProperties node = new NodeProperties(config);
    Reports reports = new Reports(node);
    new DiskWatchdog(node, new ClusterView()).publishTo(reports);

    assertTrue(hasRespondingDisks(reports.page("")));
  }

  private static boolean hasRespondingDisks(String metrics) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      FutureTask<Void> agent = new FutureTask<>(() -> {
        new MetricsEndpoint(server, page -> metrics).serveNextRequest();
        return null;
      });
      new Thread(agent, "other-agent").start();
      boolean result = DiskWatchdog.hasRespondingDisks("127.0.0.1", server.getLocalPort());
      agent.get();
      return result;
    }
  }

  @Test
  void probeOverwritesOneByte(@TempDir Path directory) throws IOException {
    DiskProbe probe = new DiskProbe(directory);
    probe.run();
    probe.run();

    assertEquals(1, Files.size(directory.resolve(DiskProbe.FILE_NAME)));
    assertEquals(0, probe.waitMillis());
  }
}
