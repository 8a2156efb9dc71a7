package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerDisksTest {
  private static final Map<Integer, String> HOSTS = Map.of(1, "kafka-1:9091", 2, "kafka-2:9091");

  private final Map<String, Optional<String>> pages = new HashMap<>();
  private long nanos;
  private final PeerDisks peers = new PeerDisks(this::fetch, () -> nanos);

  private Optional<String> fetch(String host) throws IOException {
    if (!pages.containsKey(host)) {
      throw new IOException("Connection refused");
    }
    return pages.get(host);
  }

  @Test
  void readingOfSilentPeerOutlastsRestartAndThenExpires() {
    pages.put("kafka-1", Optional.of("FULL\n"));
    peers.update(HOSTS);
    pages.clear();

    nanos += PeerDisks.EXPIRY_NANOS - 1;
    peers.update(HOSTS);
    assertEquals(Map.of(1, Fullness.FULL), peers.current());

    nanos++;
    assertEquals(Map.of(), peers.current());
  }

  @Test
  void readsPeerAgainAfterItsFailure() {
    peers.update(HOSTS);
    pages.put("kafka-2", Optional.of("NEARLY_FULL\n"));

    nanos += PeerDisks.EXPIRY_NANOS / 2;
    peers.update(HOSTS);

    assertEquals(Map.of(2, Fullness.NEARLY_FULL), peers.current());
  }

  @Test
  void ignoresPeersWithoutGuardOrWithUnknownState() {
    pages.put("kafka-1", Optional.empty());
    pages.put("kafka-2", Optional.of("OTHER\n"));

    peers.update(HOSTS);

    assertEquals(Map.of(), peers.current());
  }
}
