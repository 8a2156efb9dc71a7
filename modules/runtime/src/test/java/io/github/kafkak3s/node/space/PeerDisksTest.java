package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerDisksTest {
  private static final List<String> HOSTS = List.of("kafka-1", "kafka-2");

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
    assertEquals(List.of(Fullness.FULL), peers.current());

    nanos++;
    assertEquals(List.of(), peers.current());
  }

  @Test
  void readsPeerAgainAfterItsFailure() {
    peers.update(HOSTS);
    pages.put("kafka-2", Optional.of("NEARLY_FULL\n"));

    nanos += PeerDisks.EXPIRY_NANOS / 2;
    peers.update(HOSTS);

    assertEquals(List.of(Fullness.NEARLY_FULL), peers.current());
  }

  @Test
  void ignoresPeersWithoutGuardOrWithUnknownState() {
    pages.put("kafka-1", Optional.empty());
    pages.put("kafka-2", Optional.of("OTHER\n"));

    peers.update(HOSTS);

    assertEquals(List.of(), peers.current());
  }
}
