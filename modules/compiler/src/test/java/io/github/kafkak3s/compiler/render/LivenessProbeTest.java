package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the command of the generated liveness probe. */
@Requires(Requirement.POSIX)
@Tag("slow")
class LivenessProbeTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({"in sync, 0, 0", "cannot reach the active controller, 0, 0", "in sync, 61, 1"})
  void dependsOnHeartbeatButNotOnReadiness(String status, int ageSeconds, int exitCode)
      throws Exception {
    Path file = Files.writeString(directory.resolve("readiness"), status);
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(ageSeconds)));

    assertEquals(exitCode, probeOpenPort());
  }

  @Test
  void passesIfPatchHasRemovedAgent() throws Exception {
    assertEquals(0, probeOpenPort());
  }

  @Test
  void failsIfPortIsClosed() throws Exception {
    try (Socket reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      assertEquals(1, probe(reserved.getLocalPort()));
    }
  }

  private int probeOpenPort() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return probe(server.getLocalPort());
    }
  }

  private int probe(int port) throws Exception {
    Cluster cluster =
        Clusters.minimalCluster("spec: {listeners: {PEERS: {for: brokers, port: " + port + "}}}");
    List<String> command =
        AgentProbes.livenessProbe(cluster, cluster.pools().get(0)).getExec().getCommand().stream()
            .map(word -> word.replace(AgentProbes.READINESS_FILE, directory + "/readiness"))
            .toList();
    return new ProcessBuilder(command).start().waitFor();
  }
}
