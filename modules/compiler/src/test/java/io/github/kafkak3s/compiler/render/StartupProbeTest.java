package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the generated startup probe in Bash, with files in place of {@code /proc}. */
@Requires(Requirement.POSIX)
@Tag("slow")
class StartupProbeTest {
  private static final int STALL_SECONDS = 900;

  @TempDir
  private Path directory;

  @BeforeEach
  void startContainer() throws IOException {
    startContainerAt(100);
  }

  @Test
  void succeedsWhenPortIsOpen() throws Exception {
    assertTrue(waitsAt(100));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertEquals(0, probe(server.getLocalPort()));
    }
  }

  @Test
  void waitsForAsLongAsProgressChanges() throws Exception {
    for (int second = 100; second < 5000; second += STALL_SECONDS + 50) {
      writeProgress("read=" + second);
      assertTrue(waitsAt(second));
    }
  }

  @Test
  void givesUpWhenProgressStops() throws Exception {
    writeProgress("1");
    assertTrue(waitsAt(100));
    writeProgress("2");
    assertTrue(waitsAt(500));
    assertTrue(waitsAt(499 + STALL_SECONDS));
    assertFalse(waitsAt(500 + STALL_SECONDS));
  }

  @Test
  void givesUpIfAgentWritesNoFile() throws Exception {
    assertTrue(waitsAt(100));
    assertTrue(waitsAt(99 + STALL_SECONDS));
    assertFalse(waitsAt(100 + STALL_SECONDS));
  }

  @Test
  void restartedContainerGetsFullWait() throws Exception {
    writeProgress("1");
    assertTrue(waitsAt(100));
    startContainerAt(2000);
    assertTrue(waitsAt(2000));
    assertFalse(waitsAt(2000 + STALL_SECONDS));
  }

  /** With {@code shareProcessNamespace}, process 1 outlives the container. */
  @Test
  void restartedContainerGetsFullWaitIfProcess1Stays() throws Exception {
    assertTrue(waitsAt(100));
    assertFalse(waitsAt(2000));
    assertTrue(waitsAt(2100));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertEquals(0, probe(server.getLocalPort()));
    }
    assertTrue(waitsAt(9000));
  }

  @Test
  void countsAgainAfterRebootWithSameStartTime() throws Exception {
    assertTrue(waitsAt(50_000));
    assertTrue(waitsAt(100));
    assertFalse(waitsAt(100 + STALL_SECONDS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0\0", "x 10000/", "12"})
  void replacesDamagedState(String state) throws Exception {
    Files.writeString(directory.resolve("start-probe"), state);
    assertTrue(waitsAt(5000));
    assertFalse(waitsAt(5000 + STALL_SECONDS));
  }

  @Test
  void countsFromContainerStartIfStateCannotBeWritten() throws Exception {
    Files.createDirectory(directory.resolve("start-probe"));
    assertTrue(waitsAt(99 + STALL_SECONDS));
    assertFalse(waitsAt(100 + STALL_SECONDS));
  }

  private void startContainerAt(int second) throws IOException {
    Files.writeString(
        directory.resolve("stat"),
        "1 (java) S 0 1 1 0 -1 4194560 9 0 0 0 7 3 0 0 20 0 90 0 " + second * 100 + " 4096 80\n");
  }

  private void writeProgress(String line) throws IOException {
    Files.writeString(directory.resolve("start-progress"), line);
  }

  /** Returns whether the probe fails at the given uptime while the port is closed. */
  private boolean waitsAt(int second) throws Exception {
    Files.writeString(directory.resolve("uptime"), second + ".09 12.50\n");
    try (Socket reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      return probe(reserved.getLocalPort()) != 0;
    }
  }

  private int probe(int port) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(new ProgressProbe(port, STALL_SECONDS)
        .command().stream()
            .map(word -> word.replaceAll("/tmp/|/proc/1/|/proc/", "./"))
            .toList());
    // The script may use only the builtins of Bash, because images differ in their tools.
    builder.environment().put("PATH", directory.toString());
    return builder.directory(directory.toFile()).start().waitFor();
  }
}
