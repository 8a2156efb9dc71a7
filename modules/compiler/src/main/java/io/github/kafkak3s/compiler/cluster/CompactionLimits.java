package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.DiskReserve;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the disk space that compaction needs. The log cleaner copies segments, and each original
 * stays for the delete delay. Its rate counts reads and writes, so it needs room for one segment
 * plus half of the rate times the delay. That second part is kept to half of the
 * {@linkplain DiskReserve#margin margin}. No setting limits the copies between two checks of the
 * rate, which can fill a small disk (docs/sizing.md).
 */
final class CompactionLimits {
  /** The delay lets reads of a replaced segment finish, so only small volumes get a shorter one. */
  private static final long MAX_DELAY_SECONDS = 10;

  /** Enough for 5 MB/s of updates, since the cleaner reads and writes about four times as much. */
  private static final long MIN_MEBIBYTES_PER_SECOND = 32;

  private CompactionLimits() {}

  /** Returns the broker properties for volumes of the given size. */
  static Map<String, String> properties(Quantity volumeSize) {
    long marginMib = new DiskReserve(volumeSize.mebibytes() << 20).margin() >> 20;
    long rateMib = Math.max(MIN_MEBIBYTES_PER_SECOND, marginMib / MAX_DELAY_SECONDS);
    long delaySeconds = Math.max(1, marginMib / rateMib);
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("log.cleaner.io.max.bytes.per.second", Long.toString(rateMib << 20));
    properties.put("log.segment.delete.delay.ms", Long.toString(delaySeconds * 1000));
    return properties;
  }
}
