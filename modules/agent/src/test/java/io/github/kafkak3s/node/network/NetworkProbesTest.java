package io.github.kafkak3s.node.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.LimitedHttpServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkProbesTest {
  private static final String HOST = "127.0.0.1";

  @ParameterizedTest
  @CsvSource({
    "99999, true, OK, 0",
    "99999, false, PORT_CLOSED, 0",
    "1300, true, LARGE_PACKETS_LOST, 1",
    "8900, false, LARGE_PACKETS_LOST, 1",
    "0, true, OK, 0"
  })
  void distinguishesLostPacketsFromSilentOrStartingPeer(
      int maxBytes, boolean isKafkaOpen, String state, long unreachable) throws IOException {
    try (LimitedHttpServer peer = new LimitedHttpServer(maxBytes)) {
      NetworkProbes probes = new NetworkProbes(new LinkProbe(peer.port(), 60_000));
      probes.measure(
          Map.of(HOST, List.of(isKafkaOpen ? peer.port() : LimitedHttpServer.closedPort())));
      assertEquals(Map.of("network." + state + "." + HOST, 1L), report(probes));
      assertEquals(unreachable, probes.countUnreachablePeers());
    }
  }

  @Test
  void countsRoundsAndForgetsRemovedPeers() throws IOException {
    int port = LimitedHttpServer.closedPort();
    NetworkProbes probes = new NetworkProbes(new LinkProbe(port, 60_000));
    probes.measure(Map.of(HOST, List.of(port)));
    probes.measure(Map.of(HOST, List.of(port)));
    assertEquals(Map.of("network.UNREACHABLE." + HOST, 2L), report(probes));

    probes.measure(Map.of());
    assertEquals(Map.of(), report(probes));
  }

  private static Map<String, Long> report(NetworkProbes probes) {
    Map<String, Long> values = new HashMap<>();
    probes.report(values);
    return values;
  }
}
