package io.github.kafkak3s.operations.status.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Formats numbers of bytes. */
public final class Sizes {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

  private Sizes() {}

  /** Returns a size such as {@code 512 B} or {@code 1.5 GiB}. */
  public static String format(long bytes) {
    String text = bytes + " B";
    double value = bytes;
    for (int i = 0; i < UNITS.size() && value >= 1024; i++) {
      value /= 1024;
      text = BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP) + " " + UNITS.get(i);
    }
    return text;
  }
}
