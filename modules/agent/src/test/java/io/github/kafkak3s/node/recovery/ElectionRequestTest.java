package io.github.kafkak3s.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.election.PeerLogs.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ElectionRequestTest {
  private final List<Set<Integer>> queries = new ArrayList<>();

  @Test
  void findsHeldBrokerThatMissesFirstQuery() throws InterruptedException {
    assertEquals(Set.of(Phase.LOADED), queryPhases(Duration.ofMinutes(5)));
    assertEquals(List.of(Set.of(1, 2), Set.of(2)), queries);
  }

  @Test
  void treatsSilentBrokerAsAbsentAfterTimeout() throws InterruptedException {
    assertEquals(Set.of(Phase.LOADED, Phase.ABSENT), queryPhases(Duration.ZERO));
  }

  private Set<Phase> queryPhases(Duration timeout) throws InterruptedException {
    return ElectionRequest.queryWithRetries(this::answer, timeout, Set.of(1, 2)).stream()
        .map(PeerLogs::phase)
        .collect(Collectors.toSet());
  }

  /** Broker 2 misses the first query. */
  private Map<Integer, PeerLogs> answer(Set<Integer> brokers) {
    Map<Integer, PeerLogs> peers = new HashMap<>();
    for (int broker : brokers) {
      boolean isSilent = broker == 2 && queries.isEmpty();
      String page = isSilent ? "" : LogEndsPage.format(Phase.LOADED, Map.of());
      peers.put(broker, LogEndsPage.parse(broker, false, page));
    }
    queries.add(Set.copyOf(brokers));
    return peers;
  }
}
