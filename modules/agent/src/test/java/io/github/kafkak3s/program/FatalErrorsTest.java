package io.github.kafkak3s.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.node.EmptyDisk;
import io.github.kafkak3s.provision.Provision;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Runs the programs from their jars with a small heap. */
@Tag("slow")
class FatalErrorsTest {
  private static final int HEAP_MEBIBYTES = 16;
  private static final int TIMEOUT_SECONDS = 120;

  @TempDir
  Path directory;

  private Process process;

  @AfterEach
  void stopProcess() {
    process.destroyForcibly();
  }

  @Test
  void provisionerReportsFullHeapInMainThread() throws Exception {
    start("provision", Provision.class, fileLargerThanHeap(), "client.properties");
    assertFailsWith("The provisioner ran out of memory.");
  }

  /** Kafka's network thread allocates a buffer of the size that a response announces. */
  @Test
  void provisionerReportsFullHeapInNetworkThread() throws Exception {
    try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      broker.setSoTimeout(TIMEOUT_SECONDS * 1_000);
      start(
          "provision",
          Provision.class,
          write("cluster.state", ""),
          write("client.properties", "bootstrap.servers=127.0.0.1:" + broker.getLocalPort()));
      try (Socket connection = broker.accept()) {
        new DataInputStream(connection.getInputStream()).readInt();
        new DataOutputStream(connection.getOutputStream()).writeInt(4 * HEAP_MEBIBYTES << 20);
        assertFailsWith("The provisioner ran out of memory.");
      }
    }
  }

  @Test
  void provisionerReportsUnexpectedException() throws Exception {
    start(
        "provision", Provision.class, directory.resolve("missing").toString(), "client.properties");
    assertFailsWith("NoSuchFileException");
  }

  @Test
  void formatGuardReportsFullHeap() throws Exception {
    start("node", EmptyDisk.class, fileLargerThanHeap(), "format.policy");
    assertFailsWith("The format guard ran out of memory.");
  }

  private String fileLargerThanHeap() throws IOException {
    return write("large", "x".repeat(HEAP_MEBIBYTES << 20));
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private void start(String program, Class<?> mainClass, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + HEAP_MEBIBYTES + "m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        String.join(
            File.pathSeparator,
            CaseFiles.runtimeJar(program).toString(),
            Classpath.locationOf(Admin.class).toString(),
            Classpath.locationOf(Logger.class).toString()),
        mainClass.getName()));
    command.addAll(List.of(arguments));
    process = new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private void assertFailsWith(String text) throws Exception {
    boolean hasExited = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    String log = Files.readString(directory.resolve("log"));
    assertTrue(hasExited && log.contains(text), log);
    assertEquals(1, process.exitValue());
  }
}
