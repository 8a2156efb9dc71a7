package io.github.kafkak3s.core.kafka;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A thread-safe cache of each release's property catalogue for one run. */
public final class OptionCatalogues {
  private final Map<String, OptionCatalogue> known = new ConcurrentHashMap<>();

  public OptionCatalogue of(KafkaRelease release) {
    return known.computeIfAbsent(release.version(), version -> OptionCatalogue.of(release));
  }
}
