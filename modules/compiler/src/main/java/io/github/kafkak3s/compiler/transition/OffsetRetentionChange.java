package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.Role;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Warns if the committed offsets of idle consumer groups expire sooner. */
record OffsetRetentionChange(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String PROPERTY = "offsets.retention.minutes";

  void check() {
    OptionalLong was = lowestMinutes(before);
    OptionalLong now = lowestMinutes(after);
    if (was.isEmpty() || now.isEmpty() || now.getAsLong() >= was.getAsLong()) {
      return;
    }
    breaking.reportChange(
        TransitionRules.RETENTION_LOWERED,
        IndexedBundle.configLocationOf(
            before.nodes(Role.BROKER).values().iterator().next()),
        "the retention of consumer group offsets drops from %s to %s. A group that is idle for longer loses its offsets, and then skips or repeats records, depending on its auto.offset.reset"
            .formatted(describe(was.getAsLong()), describe(now.getAsLong())),
        "to keep the offsets, set \"%s: %s\" in the brokers' config"
            .formatted(PROPERTY, was.getAsLong()));
  }

  /** The lowest value counts, because any broker can become a group's coordinator. */
  private static OptionalLong lowestMinutes(IndexedBundle bundle) {
    return bundle.nodes(Role.BROKER).values().stream()
        .flatMap(broker -> broker.declaredConfig().longValue(PROPERTY).stream())
        .mapToLong(Long::longValue)
        .min();
  }

  private static String describe(long minutes) {
    return RetentionLimit.TIME.describe(TimeUnit.MINUTES.toMillis(minutes));
  }
}
