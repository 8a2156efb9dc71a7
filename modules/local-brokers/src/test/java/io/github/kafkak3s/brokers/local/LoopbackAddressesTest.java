package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that concurrent runs, and the pods within a run, get distinct loopback addresses. */
class LoopbackAddressesTest {
  @Test
  @Requires(Requirement.LINUX)
  void assignsDistinctAddressesAcrossPodsAndRuns() throws Exception {
    try (LoopbackAddresses one = LoopbackAddresses.reserve(2);
        LoopbackAddresses other = LoopbackAddresses.reserve(2)) {
      List<String> addresses = Stream.of(one, other)
          .flatMap(run -> Stream.of(
              run.podAddress(0),
              run.podAddress(1),
              run.localhostAddress(0),
              run.localhostAddress(1)))
          .toList();
      assertEquals(8, Set.copyOf(addresses).size(), addresses::toString);
      assertEquals(
          Set.of("127"),
          addresses.stream()
              .map(address -> address.substring(0, address.indexOf('.')))
              .collect(Collectors.toSet()));
    }
  }

  @Test
  @Requires(Requirement.LINUX)
  void reservationAvoidsCommonKafkaPorts() throws Exception {
    for (int port : List.of(9092, 9093, 19092, 29092, 29093)) {
      Optional<ServerSocket> container = LoopbackAddresses.tryBind("0.0.0.0", port);
      if (container.isEmpty()) {
        // Skip this port, because another process on this machine already uses it.
        continue;
      }
      LoopbackAddresses.reserve(1).close();
      container.get().close();
      try (LoopbackAddresses run = LoopbackAddresses.reserve(1)) {
        assertTrue(LoopbackAddresses.canBind(run.podAddress(0), port), () -> "port " + port);
      }
    }
  }

  @Test
  void rejectsMoreThan100Pods() {
    assertEquals(
        "The cluster has 101 pods, but at most 100 can run on one machine.",
        assertThrows(LocalException.class, () -> LoopbackAddresses.reserve(101)).getMessage());
  }
}
