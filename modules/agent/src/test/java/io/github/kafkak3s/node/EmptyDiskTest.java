package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Coverage;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the format guard, {@link EmptyDisk}, with three controllers but without starting Kafka.
 * Other tests cover real brokers.
 */
@Requires(Requirement.POSIX)
@Tag("slow")
class EmptyDiskTest {
  private static final int NODES = 3;
  private static final long TIMEOUT_SECONDS = 120;

  @TempDir
  Path directory;

  private final List<Process> processes = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();

  @BeforeEach
  void choosePorts() throws IOException {
    List<ServerSocket> open = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      open.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
    }
    for (ServerSocket each : open) {
      ports.add(each.getLocalPort());
      each.close();
    }
    Files.write(directory.resolve("hosts"), mapNodeIds(id -> "127.0.0.1 kafka-" + id + ".kafka"));
    writeFormatPolicy("bootstrap=true");
  }

  @AfterEach
  void killProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  private static List<String> mapNodeIds(IntFunction<String> name) {
    return IntStream.range(0, NODES).mapToObj(name).toList();
  }

  private void writeFormatPolicy(String policy) throws IOException {
    Files.writeString(directory.resolve("format.policy"), policy + "\n");
  }

  private Path diskDirectory(int id) {
    return directory.resolve("disk-" + id);
  }

  private Path logFile(int id) {
    return directory.resolve("log-" + id);
  }

  private Process startFormatGuard(int id) throws IOException {
    return startFormatGuard(
        id,
        "controller.quorum.voters="
            + String.join(",", mapNodeIds(each -> each + "@" + address(each))));
  }

  /** Starts the only original voter of a cluster that was scaled up to three. */
  private Process startOriginalVoter() throws IOException {
    return startFormatGuard(
        0,
        "controller.quorum.voters=0@" + address(0) + "\ncontroller.quorum.bootstrap.servers="
            + String.join(",", mapNodeIds(this::address)));
  }

  private String address(int id) {
    return "kafka-" + id + ".kafka:" + ports.get(id);
  }

  private Process startFormatGuard(int id, String quorum) throws IOException {
    Path file = Files.write(
        directory.resolve("kafka-" + id + ".properties"),
        List.of(
            "node.id=" + id,
            quorum,
            "controller.listener.names=CONTROLLER",
            "listeners=CLIENT://:9092,CONTROLLER://127.0.0.1:" + ports.get(id),
            "listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "log.dirs=" + diskDirectory(id)));
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx64m",
        "-XX:TieredStopAtLevel=1",
        "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
        "-cp",
        System.getProperty("java.class.path")));
    command.addAll(Coverage.jvmOptions());
    command.addAll(List.of(
        EmptyDisk.class.getName(),
        file.toString(),
        directory.resolve("format.policy").toString()));
    Process process = new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(logFile(id).toFile())
        .start();
    processes.add(process);
    return process;
  }

  private void awaitLog(int id, String text) throws Exception {
    Polling.until(() -> Files.readString(logFile(id)), log -> log.contains(text));
  }

  private void assertClusterForms() throws Exception {
    for (Process process : processes) {
      assertTrue(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      assertEquals(0, process.exitValue());
    }
    for (int id = 0; id < NODES; id++) {
      assertTrue(Files.isDirectory(diskDirectory(id).resolve("__cluster_metadata-0")));
      assertFalse(Files.exists(diskDirectory(id).resolve("may-format")));
    }
  }

  @Test
  void formsNewClusterOnceAllControllersAnswer() throws Exception {
    startFormatGuard(0);
    startFormatGuard(1);
    awaitLog(
        1,
        "kafka-1 has an empty disk, and waits until all controllers answer. kafka-0 has an empty"
            + " disk. kafka-2 does not answer (Connection refused).");
    startFormatGuard(2);
    assertClusterForms();
  }

  @Test
  void formsNewClusterOnlyIfBootstrapIsTrue() throws Exception {
    writeFormatPolicy("bootstrap=false");
    for (int id = 0; id < NODES; id++) {
      startFormatGuard(id);
    }
    awaitLog(
        0, "cannot form a new cluster: all controllers have empty disks, but bootstrap is false.");
    // Change the policy file while the processes run, as the kubelet does when a ConfigMap changes.
    writeFormatPolicy("bootstrap=true");
    assertClusterForms();
  }

  /** A controller without a DNS record is down, and its disk may hold the cluster's metadata. */
  @Test
  void waitsForControllerWhoseHostNameDoesNotResolve() throws Exception {
    Files.writeString(directory.resolve("hosts"), "127.0.0.1 kafka-0.kafka kafka-1.kafka\n");
    startFormatGuard(0);
    awaitLog(0, "kafka-2 does not answer (its host name does not resolve).");
    assertFalse(Files.exists(diskDirectory(0).resolve("may-format")));
  }

  /**
   * A stale DNS record can point to a reused pod IP. The empty disk of that pod must not count for
   * the controller that is down.
   */
  @Test
  void waitsIfAnotherPodAnswersAtAddressOfController() throws Exception {
    ports.set(2, ports.get(1));
    startFormatGuard(0);
    startFormatGuard(1);
    awaitLog(
        0,
        "waits until all controllers answer. kafka-1 has an empty disk. kafka-2 does not answer"
            + " (another pod has its address).");
    assertFalse(Files.exists(diskDirectory(0).resolve("may-format")));
  }

  /** Covers a Kafka node that has several disks and lost only its metadata disk. */
  @Test
  void requiresManualPermissionIfAnyDiskHoldsRecords() throws Exception {
    Files.createDirectories(diskDirectory(2).resolve("orders-0"));
    for (int id = 0; id < NODES; id++) {
      startFormatGuard(id);
    }
    awaitLog(0, "cannot form a new cluster: disks hold records of a lost one.");
    awaitLog(2, "cannot form a new cluster: disks hold records of a lost one.");
    Files.createFile(diskDirectory(2).resolve("may-format"));
    assertClusterForms();
  }

  /**
   * If the original voter of a scaled-up cluster were formatted with its static voter list, it
   * would elect itself and ignore the real quorum.
   */
  @Test
  void originalVoterOfScaledUpClusterWaitsWhileControllerIsDown() throws Exception {
    Files.createFile(Files.createDirectories(diskDirectory(0)).resolve("may-format"));
    startOriginalVoter();
    startFormatGuard(1);
    awaitLog(0, "waits until all controllers answer. kafka-1 has an empty disk. kafka-2 does not");
    startFormatGuard(2);
    assertClusterForms();
  }

  /**
   * The format guard must tolerate arbitrary bytes, because Kafka nodes and other clients also
   * connect to the controller port.
   */
  @Test
  void ignoresIdleAndGarbageConnections() throws Exception {
    startFormatGuard(0);
    awaitLog(0, "waits until all controllers answer");
    try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), ports.get(0));
        Socket talking = new Socket(InetAddress.getLoopbackAddress(), ports.get(0))) {
      talking.getOutputStream().write(new byte[100_000]);
      startFormatGuard(1);
      startFormatGuard(2);
      assertClusterForms();
      assertTrue(silent.isBound());
    }
  }
}
