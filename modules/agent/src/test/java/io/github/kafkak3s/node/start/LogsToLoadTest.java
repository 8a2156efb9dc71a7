package io.github.kafkak3s.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsToLoadTest {
  @TempDir
  private Path logs;

  @BeforeEach
  void writeLogs() throws IOException {
    writeSegment("a-0", 10, 1);
    writeSegment("a-0", 20, 10);
    writeSegment("a-0", 30, 100);
    writeSegment("b-1", 5, 1_000);
    writeSegment("__cluster_metadata-0", 0, 7);
    writeSegment("c-0.0123-delete", 0, 7);
    Files.writeString(logs.resolve("recovery-point-offset-checkpoint"), "0\n1\na 0 25\n");
  }

  @Test
  void recoveryStartsAtSegmentWithRecoveryPoint() {
    assertEquals(
        Map.of(logs.resolve("a-0"), 110L, logs.resolve("b-1"), 1_000L),
        LogsToLoad.in(List.of(logs, logs.resolve("missing"))));
  }

  @Test
  void cleanShutdownLeavesNothingToRecover() throws IOException {
    Files.createFile(logs.resolve(".kafka_cleanshutdown"));

    assertEquals(
        Map.of(logs.resolve("a-0"), 0L, logs.resolve("b-1"), 0L), LogsToLoad.in(List.of(logs)));
  }

  private void writeSegment(String replica, int offset, int bytes) throws IOException {
    String digits = Integer.toString(offset);
    Path directory = Files.createDirectories(logs.resolve(replica));
    Files.write(
        directory.resolve("0".repeat(20 - digits.length()) + digits + ".log"), new byte[bytes]);
  }
}
