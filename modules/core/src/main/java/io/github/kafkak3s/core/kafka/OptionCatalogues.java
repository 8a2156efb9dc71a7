package io.github.kafkak3s.core.kafka;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Provides the property catalogue of each release. This class is thread-safe. */
public final class OptionCatalogues {
  /** All steps of a goal share the catalogues, which are immutable resources of the plugin. */
  private static final Map<KafkaRelease, OptionCatalogue> LOADED = new ConcurrentHashMap<>();

  public OptionCatalogue of(KafkaRelease release) {
    return LOADED.computeIfAbsent(release, OptionCatalogue::of);
  }
}
