package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.LimitedHttpServer;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.ProbeTarget;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script that tests the pod network against a server on loopback. */
@Tag("slow")
@Requires(Requirement.POSIX)
class ProbeLinksTest {
  @ParameterizedTest
  @CsvSource({
    "99999, OK, PORT_CLOSED",
    "0, OK, PORT_CLOSED",
    "1300, LARGE_PACKETS_LOST, LARGE_PACKETS_LOST"
  })
  void distinguishesLostPacketsFromSilentOrStartingPeer(
      int maxBytes, String running, String starting, @TempDir Path directory) throws IOException {
    Path kubectl = Files.writeString(
        directory.resolve("kubectl"),
        "#!/bin/sh\nwhile [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
    assertTrue(kubectl.toFile().setExecutable(true));
    try (LimitedHttpServer peer = new LimitedHttpServer(maxBytes)) {
      QueryResult result = new Kubectl(kubectl.toString(), "", "")
          .probeLinks(
              "kafka-0",
              "kafka",
              peer.port(),
              List.of(
                  new ProbeTarget("kafka-1", "127.0.0.1", List.of(peer.port())),
                  new ProbeTarget(
                      "kafka-2",
                      "127.0.0.1",
                      List.of(peer.port(), LimitedHttpServer.closedPort()))));
      assertEquals("", result.error());
      assertEquals(
          List.of("kafka-1 " + running, "kafka-2 " + starting),
          result.text().lines().sorted().toList());
    }
  }
}
