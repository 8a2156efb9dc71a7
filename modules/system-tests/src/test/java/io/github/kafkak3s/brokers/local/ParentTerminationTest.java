package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no child process survives when the JVM that runs a cluster is terminated or killed.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class ParentTerminationTest {
  private static final long TIMEOUT_SECONDS = 120;

  @TempDir
  Path directory;

  /** Runs a single-node cluster until it is killed, and prints each startup phase. */
  public static final class Parent {
    private Parent() {}

    /** Runs the cluster in the directory {@code args[0]}. */
    public static void main(String[] args) throws Exception {
      LocalCluster cluster = prepare(Path.of(args[0]));
      LocalPod pod = cluster.pods().get(0);
      System.out.println("prepared " + pod.endpoints().get("CLIENT"));
      pod.start();
      System.out.println("started");
      while (pod.state() != State.READY) {
        Thread.sleep(50);
      }
      System.out.println("ready");
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  private static LocalCluster prepare(Path directory) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("single");
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("4.3.1"),
        new LocalSettings(directory, Addressing.OWN_PORTS, Optional.empty(), false));
  }

  private static void awaitLine(BufferedReader out, String prefix) throws IOException {
    String line = out.readLine();
    while (line != null && !line.startsWith(prefix)) {
      line = out.readLine();
    }
    assertTrue(line != null, "no line " + prefix);
  }

  private static boolean hasChildRunning(Process parent, String mainClass) {
    return parent
        .descendants()
        .anyMatch(process -> process
            .info()
            .commandLine()
            .filter(line -> line.contains(mainClass))
            .isPresent());
  }

  private static void await(Predicate<Process> condition, Process parent) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!condition.test(parent)) {
      assertTrue(
          parent.isAlive() && System.nanoTime() < end, "the parent did not reach this phase");
      Thread.sleep(5);
    }
  }

  /**
   * Kills the parent in the given phase and asserts that its children exit and release their port.
   */
  private void assertChildrenExitWithParent(String phase, boolean isSigkill) throws Exception {
    Process parent = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Parent.class.getName(),
            directory.resolve("local").toString())
        .redirectError(directory.resolve("parent.log").toFile())
        .start();
    try (BufferedReader out = parent.inputReader()) {
      String line = out.readLine();
      assertTrue(
          line != null && line.startsWith("prepared "),
          () -> read(directory.resolve("parent.log")));
      int port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
      switch (phase) {
        case "format" -> await(process -> hasChildRunning(process, "StorageTool"), parent);
        case "start" -> await(process -> hasChildRunning(process, "kafka.Kafka"), parent);
        default -> awaitLine(out, phase);
      }
      List<ProcessHandle> children = parent.descendants().toList();
      assertFalse(children.isEmpty());
      if (isSigkill) {
        parent.destroyForcibly();
      } else {
        parent.toHandle().destroy();
      }
      assertTrue(parent.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      for (ProcessHandle child : children) {
        child.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
      assertTrue(LoopbackAddresses.canBind("127.0.0.1", port), "port " + port + " is taken");
    } finally {
      parent.descendants().forEach(ProcessHandle::destroyForcibly);
      parent.destroyForcibly();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Test
  void childrenExitWithParentAndDirectoryIsReusable() throws Exception {
    assertChildrenExitWithParent("format", true);
    assertChildrenExitWithParent("start", true);
    assertChildrenExitWithParent("ready", false);
    try (Stream<Path> disks = Files.walk(directory.resolve("local"))) {
      assertEquals(
          List.of(), disks.filter(each -> each.endsWith("meta.properties")).toList());
    }
    Path log = directory.resolve("local/pods/dev-0/kafka.log");
    assertTrue(Files.exists(log));
    try (LocalCluster next = prepare(directory.resolve("local"))) {
      assertFalse(Files.exists(log));
      assertEquals(State.DOWN, next.pods().get(0).state());
    }
  }
}
