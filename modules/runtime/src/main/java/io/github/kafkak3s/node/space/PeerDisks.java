package io.github.kafkak3s.node.space;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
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
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Map<String, Long> failureNanos = new HashMap<>();

  PeerDisks(Pages pages, LongSupplier nanoTime) {
    this.pages = pages;
    this.nanoTime = nanoTime;
  }

  void update(Collection<String> hosts) {
    failureNanos.values().removeIf(time -> nanoTime.getAsLong() - time >= RETRY_NANOS);
    for (String host : hosts) {
      if (failureNanos.containsKey(host)) {
        continue;
      }
      try {
        pages
            .fetch(host)
            .flatMap(PeerDisks::parse)
            .ifPresent(fullness -> readings.put(host, new Reading(fullness, nanoTime.getAsLong())));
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

  /** Returns the readings that have not expired. */
  List<Fullness> current() {
    return readings.values().stream()
        .filter(reading -> nanoTime.getAsLong() - reading.nanos < EXPIRY_NANOS)
        .map(reading -> reading.fullness)
        .collect(Collectors.toList());
  }
}
