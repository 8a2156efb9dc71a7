package io.github.kafkak3s.brokers.local;

import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reserves ports on 127.0.0.1 for servers that a test starts later. The ports are below the
 * ephemeral range, so no outgoing connection can take them in the meantime.
 */
public final class FreePorts {
  private static final String ADDRESS = "127.0.0.1";
  private static final int FIRST_PORT = 12_000;
  private static final int END_PORT = 19_000;
  private static final int BLOCK_SIZE = 20;

  /** The last port of each reserved block stays bound, so that other test JVMs skip the block. */
  private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

  private FreePorts() {}

  /** Returns the first of 19 consecutive free ports, which stay reserved until the JVM exits. */
  public static synchronized int reserve() {
    for (int first = FIRST_PORT; first < END_PORT; first += BLOCK_SIZE) {
      int last = first + BLOCK_SIZE - 1;
      Optional<ServerSocket> reservation = LoopbackAddresses.tryBind(ADDRESS, last);
      reservation.ifPresent(RESERVATIONS::add);
      if (reservation.isPresent()
          && IntStream.range(first, last)
              .allMatch(port -> LoopbackAddresses.canBind(ADDRESS, port))) {
        return first;
      }
    }
    throw new IllegalStateException("No free ports between " + FIRST_PORT + " and " + END_PORT);
  }
}
