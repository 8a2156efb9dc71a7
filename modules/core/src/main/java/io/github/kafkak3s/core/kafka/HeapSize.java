package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.OptionalLong;

/** Parses the heap size from JVM options the way HotSpot does. */
public final class HeapSize {
  /** The variable from which Kafka's start script takes the heap options. */
  public static final String VARIABLE = "KAFKA_HEAP_OPTS";

  private static final String[] MAX_SIZE_OPTIONS = {"-Xmx", "-XX:MaxHeapSize="};
  private static final String[] INITIAL_SIZE_OPTIONS = {"-Xms", "-XX:InitialHeapSize="};
  private static final String PERCENTAGE_OPTION = "-XX:MaxRAMPercentage=";
  private static final int MAX_DIGITS = 12;

  private HeapSize() {}

  /**
   * Returns the maximum heap size in MiB, or empty if no option sets it. An absolute size overrides
   * a percentage.
   *
   * @param options the JVM options, separated by spaces
   * @param memory the container's memory limit in MiB, to which a percentage is applied
   */
  public static OptionalLong maxHeapMebibytes(String options, long memory) {
    OptionalLong size = explicitMaxMebibytes(options);
    if (size.isPresent()) {
      return size;
    }
    OptionalLong share = OptionalLong.empty();
    for (String option : options.split("\\s+")) {
      if (option.startsWith(PERCENTAGE_OPTION)) {
        share = percentageOf(option.substring(PERCENTAGE_OPTION.length()), memory);
      }
    }
    return share;
  }

  /**
   * Returns the explicit maximum heap size in whole MiB. If it is set more than once, the last
   * option wins.
   */
  public static OptionalLong explicitMaxMebibytes(String options) {
    return lastOptionMebibytes(options, MAX_SIZE_OPTIONS);
  }

  public static OptionalLong initialHeapMebibytes(String options) {
    return lastOptionMebibytes(options, INITIAL_SIZE_OPTIONS);
  }

  private static OptionalLong lastOptionMebibytes(String options, String[] names) {
    OptionalLong size = OptionalLong.empty();
    for (String option : options.split("\\s+")) {
      for (String start : names) {
        if (option.startsWith(start)) {
          size = parseMebibytes(option.substring(start.length()));
        }
      }
    }
    return size;
  }

  /** Parses a size in bytes, with an optional k, m, g or t suffix, and converts it to MiB. */
  private static OptionalLong parseMebibytes(String text) {
    int last = text.length() - 1;
    int unit = last < 0 ? -1 : "kmgt".indexOf(Character.toLowerCase(text.charAt(last)));
    String digits = unit < 0 ? text : text.substring(0, last);
    if (!Digits.isNumber(digits, MAX_DIGITS)) {
      return OptionalLong.empty();
    }
    long number = Long.parseLong(digits);
    int shift = 10 * (unit + 1) - 20;
    return OptionalLong.of(shift < 0 ? number >> -shift : number << shift);
  }

  /** Parses a percentage, ignoring any decimal places, and applies it to the memory limit. */
  private static OptionalLong percentageOf(String text, long memory) {
    int point = text.indexOf('.');
    String whole = point < 0 ? text : text.substring(0, point);
    if (!Digits.isNumber(whole, MAX_DIGITS)) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(memory * Math.min(100, Long.parseLong(whole)) / 100);
  }
}
