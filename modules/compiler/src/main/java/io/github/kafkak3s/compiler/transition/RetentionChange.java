package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_LOWERED;

import io.github.kafkak3s.compiler.transition.IndexedBundle.LocatedString;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports changes that lower a retention limit, whether the limit is explicit or a default. Brokers
 * delete the excess records soon after they restart.
 */
record RetentionChange(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String RETENTION_BYTES = "log.retention.bytes";

  /** The retention time properties, in order of precedence. */
  private static final List<String> TIME_PROPERTIES =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

  /** The unit of each retention time property, in milliseconds. */
  private static final Map<String, Long> UNIT_MILLIS_BY_PROPERTY = Map.of(
      "log.retention.ms", 1L, "log.retention.minutes", 60_000L, "log.retention.hours", 3_600_000L);

  void checkLoweredLimits() {
    if (before.nodes(Role.BROKER).isEmpty() || after.nodes(Role.BROKER).isEmpty()) {
      return;
    }
    long bytes = retentionBytesOf(before);
    if (retentionBytesOf(after) < bytes) {
      reportLoweredLimit(
          RETENTION_BYTES,
          "the retention size limit of each partition drops from %s to %s bytes"
              .formatted(bytes == Long.MAX_VALUE ? "unlimited" : bytes, retentionBytesOf(after)),
          bytes == Long.MAX_VALUE ? -1 : bytes);
    }
    long millis = retentionMillisOf(before);
    long now = retentionMillisOf(after);
    if (now < millis) {
      String option = chooseRetentionProperty(millis, now);
      long unit = UNIT_MILLIS_BY_PROPERTY.get(option);
      boolean isUnbounded = millis == Long.MAX_VALUE;
      reportLoweredLimit(
          option,
          "the retention time drops from %s to %s %s"
              .formatted(
                  isUnbounded ? "unlimited" : millis / unit,
                  now / unit,
                  unitNameOf(option, now / unit)),
          isUnbounded ? -1 : millis / unit);
    }
  }

  private static String unitNameOf(String option, long count) {
    String unit = option.substring(option.lastIndexOf('.') + 1);
    return count == 1 && !unit.equals("ms") ? unit.substring(0, unit.length() - 1) : unit;
  }

  /**
   * Returns the retention property whose unit expresses both durations exactly, preferring the
   * property set in the new bundle.
   */
  private String chooseRetentionProperty(long was, long now) {
    String written = TIME_PROPERTIES.stream()
        .filter(option -> after.explicitSetting(option).isPresent())
        .findFirst()
        .orElse("log.retention.hours");
    long unit = UNIT_MILLIS_BY_PROPERTY.get(written);
    boolean isWhole = now % unit == 0 && (was == Long.MAX_VALUE || was % unit == 0);
    return isWhole ? written : "log.retention.ms";
  }

  private void reportLoweredLimit(String option, String what, long was) {
    SourceLocation location = before
        .explicitSetting(option)
        .map(LocatedString::location)
        .orElseGet(() -> IndexedBundle.configLocationOf(
            before.nodes(Role.BROKER).values().iterator().next()));
    breaking.reportChange(
        RETENTION_LOWERED,
        location,
        what
            + ". Soon after they restart, the brokers delete the records that exceed the new limit",
        "to keep these records, set \"%s: %s\" in spec.config".formatted(option, was));
  }

  private static long retentionBytesOf(IndexedBundle facts) {
    return parseLimit(facts, RETENTION_BYTES, 18).orElse(Long.MAX_VALUE);
  }

  private static long retentionMillisOf(IndexedBundle facts) {
    for (String option : TIME_PROPERTIES) {
      if (facts.explicitSetting(option).isPresent() || !facts.defaultOf(option).isEmpty()) {
        // Treat numbers with more than 12 digits as unlimited, because they could overflow when
        // converted to milliseconds.
        return parseLimit(facts, option, 12)
            .map(time -> time * UNIT_MILLIS_BY_PROPERTY.get(option))
            .orElse(Long.MAX_VALUE);
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * Returns the explicit limit or the release's default, which an upgrade can change. Empty if it
   * is missing, negative or not a number.
   */
  private static Optional<Long> parseLimit(IndexedBundle facts, String option, int maxDigits) {
    return Optional.of(facts.explicitSetting(option, facts.defaultOf(option)))
        .filter(text -> text.matches("[0-9]{1," + maxDigits + "}"))
        .map(Long::valueOf);
  }
}
