package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only directories with this plugin's marker file are emptied. */
class RunDirectoryTest {
  /**
   * A line for the marker file that names a dead owner: its PID is too large to exist on any
   * system.
   */
  private static final String DEAD_OWNER_LINE = "owner 999999999 1";

  private static final String HEADER = "A cluster of kafka-k3s runs, or ran, in this directory.";

  @TempDir
  Path root;

  private String claimErrorMessage(Path directory) {
    return assertThrows(LocalException.class, () -> RunDirectory.acquire(directory))
        .getMessage();
  }

  private Path createLeftoverDirectory(String... lines) throws IOException {
    Path directory = Files.createDirectories(root.resolve("local"));
    Files.write(directory.resolve(RunDirectory.MARKER_FILE), List.of(lines));
    Files.createDirectories(directory.resolve("pods/kafka-0"));
    Files.writeString(directory.resolve("pods/kafka-0/kafka.log"), "old");
    return directory;
  }

  @Test
  void rejectsNonEmptyDirectoryWithoutMarker() throws Exception {
    Path file = Files.writeString(root.resolve("precious.txt"), "precious");
    String message = claimErrorMessage(root);
    assertTrue(message.contains(root.toString()), message);
    assertEquals("precious", Files.readString(file));
    assertFalse(Files.exists(root.resolve(RunDirectory.MARKER_FILE)));
  }

  @Test
  void rejectsRegularFileAsDirectory() throws Exception {
    Path file = Files.writeString(root.resolve("precious.txt"), "precious");
    assertEquals(
        "The directory " + file
            + " cannot be used: another file or directory has that name. Fix the cause, or choose another directory.",
        claimErrorMessage(file));
    assertEquals("precious", Files.readString(file));
  }

  @Test
  void rejectsMarkerWithWrongHeader() throws Exception {
    Path directory = createLeftoverDirectory("something else", DEAD_OWNER_LINE);
    String message = claimErrorMessage(directory);
    assertTrue(message.contains("was not written by this plugin"), message);
    assertTrue(Files.exists(directory.resolve("pods/kafka-0/kafka.log")));
    assertEquals(
        List.of("something else", DEAD_OWNER_LINE),
        Files.readAllLines(directory.resolve(RunDirectory.MARKER_FILE)));
  }

  @Test
  @Requires(Requirement.POSIX)
  void deletesLeftoversOfDeadRun() throws Exception {
    Path outside = Files.writeString(root.resolve("outside"), "stays");
    Path directory = createLeftoverDirectory(HEADER, DEAD_OWNER_LINE);
    Files.createSymbolicLink(directory.resolve("link"), root);
    try (RunDirectory claimed = RunDirectory.acquire(directory)) {
      assertEquals(directory.toAbsolutePath(), claimed.path());
      assertFalse(Files.exists(directory.resolve("pods")));
    }
    assertEquals("stays", Files.readString(outside));
  }

  @Test
  void deletesLeftoversOfMultiClusterRun() throws Exception {
    try (RunDirectory all = RunDirectory.acquire(root.resolve("rehearsal"));
        RunDirectory one = RunDirectory.acquire(all.path().resolve("kafka-one"))) {
      Files.writeString(one.path().resolve("rehearsal.html"), "old");
    }
    try (RunDirectory next = RunDirectory.acquire(root.resolve("rehearsal"))) {
      assertFalse(Files.exists(next.path().resolve("kafka-one")));
    }
  }

  @Test
  void keepsSubdirectoryOfRunningCluster() throws Exception {
    Path directory = root.resolve("rehearsal");
    RunDirectory.acquire(directory).close();
    try (RunDirectory one = RunDirectory.acquire(directory.resolve("kafka-one"))) {
      Path file = Files.writeString(one.path().resolve("data"), "mine");
      String message = claimErrorMessage(directory);
      assertTrue(message.contains("uses the directory " + one.path()), message);
      assertEquals("mine", Files.readString(file));
    }
  }

  @Test
  void directoryIsUsedByOneRunAtATime() throws Exception {
    Path directory = root.resolve("local");
    try (RunDirectory first = RunDirectory.acquire(directory)) {
      Files.writeString(first.path().resolve("data"), "mine");
      String message = claimErrorMessage(directory);
      assertTrue(message.contains("process " + ProcessHandle.current().pid()), message);
      assertTrue(Files.exists(directory.resolve("data")));
    }
    RunDirectory.acquire(directory).close();
    assertFalse(Files.exists(directory.resolve("data")));
  }

  @Test
  @Requires(Requirement.POSIX)
  void losesOwnershipWhenDirectoryIsDeleted() throws Exception {
    Path directory = root.resolve("target/local");
    try (RunDirectory run = RunDirectory.acquire(directory)) {
      assertTrue(run.isOwned());
      RunDirectory.deleteRecursively(root.resolve("target"));
      assertFalse(run.isOwned());
      try (RunDirectory next = RunDirectory.acquire(directory)) {
        assertFalse(run.isOwned());
        assertTrue(next.isOwned());
      }
    }
  }

  @Test
  void releasesDirectoryWhenClosedByInterruptedThread() throws Exception {
    Path directory = root.resolve("local");
    RunDirectory run = RunDirectory.acquire(directory);
    Thread.currentThread().interrupt();
    run.close();
    assertTrue(Thread.interrupted());
    RunDirectory.acquire(directory).close();
  }

  @Test
  void onlyOneConcurrentRunAcquiresDirectory() throws Exception {
    for (int i = 0; i < 200; i++) {
      Path directory = root.resolve("run" + i);
      CyclicBarrier together = new CyclicBarrier(2);
      Callable<String> claim = () -> {
        together.await();
        try (RunDirectory run = RunDirectory.acquire(directory)) {
          Files.writeString(run.path().resolve("data"), "mine");
          together.await();
          return "";
        } catch (LocalException e) {
          together.await();
          return e.getMessage();
        }
      };
      FutureTask<String> other = new FutureTask<>(claim);
      new Thread(other).start();
      String said = claim.call() + other.get();
      assertTrue(said.startsWith("Another run"), said);
      assertTrue(said.endsWith("or stop it."), said);
    }
  }

  @Test
  @Requires(Requirement.POSIX)
  @Tag("slow")
  void rejectsDirectoryOfLiveOwnerWithoutLock() throws Exception {
    Process owner = new ProcessBuilder("sleep", "600").start();
    try {
      Instant start = owner.info().startInstant().orElseThrow();
      Path directory =
          createLeftoverDirectory(HEADER, "owner " + owner.pid() + " " + start.toEpochMilli());
      String message = claimErrorMessage(directory);
      assertTrue(message.contains("process " + owner.pid()), message);
      assertTrue(Files.exists(directory.resolve("pods")));
    } finally {
      owner.destroyForcibly();
    }
  }
}
