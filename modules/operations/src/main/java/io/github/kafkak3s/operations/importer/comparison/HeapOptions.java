package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the heap size from JVM options. */
public final class HeapOptions {
  /** The variable from which Kafka's start script takes the heap options. */
  public static final String HEAP_VARIABLE = "KAFKA_HEAP_OPTS";

  private static final Pattern HEAP_SIZE_OPTION =
      Pattern.compile("(?:^|\\s)-Xmx([0-9]{1,9})([kKmMgG])(?=\\s|$)");

  private HeapOptions() {}

  /**
   * Returns the maximum heap size in the given JVM options, in the format of the {@code heap}
   * field, or an empty string if it is not set.
   */
  public static String parseMaxHeap(String jvmOptions) {
    Matcher matcher = HEAP_SIZE_OPTION.matcher(jvmOptions);
    String heap = "";
    while (matcher.find()) {
      boolean isKibi = matcher.group(2).equalsIgnoreCase("k");
      heap = isKibi
          ? Digits.parseOrMinusOne(matcher.group(1), 9) / 1024 + "m"
          : matcher.group(1) + matcher.group(2).toLowerCase(Locale.ROOT);
    }
    return heap;
  }

  /** Returns whether JVM options set the heap size and nothing else. */
  public static boolean setsOnlyHeap(String jvmOptions) {
    return !parseMaxHeap(jvmOptions).isEmpty()
        && jvmOptions.replaceAll("-Xm[sx]\\w+", "").isBlank();
  }
}
