package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the whole numbers and byte sizes of kafka.yaml, such as {@code 10_000} or {@code 5MiB}.
 */
final class NumberText {
  /** Matches digits that are grouped with underscores. */
  static final String UNDERSCORE_GROUPS = "[0-9]{1,18}(?:_[0-9]{1,18}){1,6}";

  /** Commas and dots count only from two on, because a single one may be a decimal separator. */
  private static final Pattern GROUPED_DIGITS = Pattern.compile(UNDERSCORE_GROUPS
      + "|[0-9]{1,3}(?:(?:[ '][0-9]{3}){1,6}|(?:,[0-9]{3}){2,6}|(?:\\.[0-9]{3}){2,6})");

  private static final Pattern NUMBER_AND_UNIT =
      Pattern.compile("([0-9][0-9_]{0,24}(?:\\.[0-9]{1,9})?) *([A-Za-z]{1,5})");
  private static final Pattern AMBIGUOUS_SIZE =
      Pattern.compile("(?i)([0-9]{1,18}(?:\\.[0-9]{1,9})?) *([kmgtp])b?");

  private NumberText() {}

  /** Removes the separators from a number with grouped digits. Returns other text unchanged. */
  static String withoutGrouping(String text) {
    return GROUPED_DIGITS.matcher(text).matches() ? text.replaceAll("[^0-9]", "") : text;
  }

  /**
   * Rewrites a size with an unambiguous unit, such as {@code 10 GiB}, as a Kubernetes quantity.
   * Returns other text unchanged.
   */
  static String toQuantityNotation(String text) {
    Matcher size = NUMBER_AND_UNIT.matcher(text);
    if (!size.matches()) {
      return withoutGrouping(text);
    }
    String number = withoutGrouping(size.group(1));
    String unit = size.group(2);
    if (unit.matches("(?i)[kmgtp]ib?")) {
      return number + Character.toUpperCase(unit.charAt(0)) + "i";
    }
    if (unit.matches("B|[Bb]ytes?")) {
      return number;
    }
    return unit.matches("[kMGTP]") ? number + unit : text;
  }

  /**
   * Parses a size in bytes. The units are those of Kubernetes, and a fraction of a byte is rounded
   * up. Returns empty for {@code 1GB} and {@code 512m}, which tools read in different ways.
   */
  static Optional<BigInteger> parseBytes(String text) {
    String notation = toQuantityNotation(text);
    if (!notation.matches("[0-9]+|[0-9.]+(?:[KMGTP]i|[kMGTP]|[eE]\\+?[0-9]+)")) {
      return Optional.empty();
    }
    return Quantity.parse(notation)
        .map(size -> size.amount().setScale(0, RoundingMode.CEILING).toBigInteger());
  }

  /** Returns the help for a size that {@link #parseBytes} rejects. */
  static String sizeHelp(String text) {
    Matcher size = AMBIGUOUS_SIZE.matcher(text);
    if (!size.matches()) {
      return "write a number of bytes, or a size such as 512Ki, 5Mi or 1.5Gi";
    }
    String letter = size.group(2).toUpperCase(Locale.ROOT);
    String binary = size.group(1) + letter + "i";
    String decimal = size.group(1) + letter.replace('K', 'k');
    return "write %s for %s bytes, or %s for %s bytes"
        .formatted(
            binary,
            parseBytes(binary).orElseThrow(),
            decimal,
            parseBytes(decimal).orElseThrow());
  }
}
