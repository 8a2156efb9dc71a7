package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.common.HostAndPort;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recent readings of the other brokers. One thread updates them, and any thread reads them. */
final class PeerDisks {
  /** Outlasts the restart of a pod, during which its disk stays full. */
  static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Keeps the timeouts of a dead peer from delaying every reading of the other peers. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Reads an agent's page, which is absent if that agent does not guard its disks. */
  interface Pages {
    Optional<String> fetch(String host) throws IOException;
  }

  private static final class Reading {
    private final Fullness fullness;
    private final long nanos;

    Reading(Fullness fullness, long nanos) {
      this.fullness = fullness;
      this.nanos = nanos;
    }
  }

  private final Pages pages;
  private final LongSupplier nanoTime;
  private final Map<Integer, Reading> readings = new ConcurrentHashMap<>();
  private final Map<String, Long> failureNanos = new HashMap<>();

  PeerDisks(Pages pages, LongSupplier nanoTime) {
    this.pages = pages;
    this.nanoTime = nanoTime;
  }

  /** Queries the agents at the given addresses, which are keyed by broker id. */
  void update(Map<Integer, String> addresses) {
    failureNanos.values().removeIf(time -> nanoTime.getAsLong() - time >= RETRY_NANOS);
    for (int id : addresses.keySet()) {
      String host = HostAndPort.host(addresses.get(id));
      if (failureNanos.containsKey(host)) {
        continue;
      }
      try {
        pages
            .fetch(host)
            .flatMap(PeerDisks::parse)
            .ifPresent(fullness -> readings.put(id, new Reading(fullness, nanoTime.getAsLong())));
      } catch (IOException e) {
        failureNanos.put(host, nanoTime.getAsLong());
      }
    }
  }

  private static Optional<Fullness> parse(String page) {
    return Stream.of(Fullness.values())
        .filter(each -> each.name().equals(page.strip()))
        .findFirst();
  }

  /** Returns the readings that have not expired, by broker id. */
  Map<Integer, Fullness> current() {
    return readings.entrySet().stream()
        .filter(each -> nanoTime.getAsLong() - each.getValue().nanos < EXPIRY_NANOS)
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().fullness));
  }
}
