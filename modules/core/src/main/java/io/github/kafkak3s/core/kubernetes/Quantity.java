package io.github.kafkak3s.core.kubernetes;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Kubernetes resource quantity (k8s.io/apimachinery {@code resource.Quantity}): CPU in cores, or
 * memory and storage in bytes.
 *
 * @param amount the exact amount
 * @param form the notation: binary suffix, decimal suffix or exponent
 */
public record Quantity(BigDecimal amount, Form form) implements Comparable<Quantity> {
  /** The notation of a quantity, which the canonical form preserves. */
  public enum Form {
    /** Binary suffixes such as {@code Ki}, {@code Mi} and {@code Gi}. */
    BINARY,
    /** No suffix, or decimal suffixes such as {@code m}, {@code k} and {@code M}. */
    DECIMAL,
    /** Exponent notation such as {@code 1e3}. */
    EXPONENT
  }

  private static final int MAX_LENGTH = 40;
  private static final Pattern NUMBER_AND_SUFFIX =
      Pattern.compile("[+]?([0-9]+(?:[.][0-9]*)?|[.][0-9]+)(.*)");
  private static final List<String> BINARY_SUFFIXES = List.of("Ki", "Mi", "Gi", "Ti", "Pi", "Ei");
  private static final List<String> DECIMAL_SUFFIXES =
      List.of("n", "u", "m", "", "k", "M", "G", "T", "P", "E");
  private static final BigDecimal KIBI = BigDecimal.valueOf(1024);

  /**
   * Parses a non-negative quantity, {@code [+]digits[.digits][suffix]}; empty if Kubernetes would
   * reject it.
   */
  public static Optional<Quantity> parse(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    Matcher parts = NUMBER_AND_SUFFIX.matcher(text);
    return parts.matches() ? of(new BigDecimal(parts.group(1)), parts.group(2)) : Optional.empty();
  }

  private static Optional<Quantity> of(BigDecimal number, String suffix) {
    int decimal = DECIMAL_SUFFIXES.indexOf(suffix);
    if (decimal >= 0) {
      return Optional.of(new Quantity(number.scaleByPowerOfTen(3 * (decimal - 3)), Form.DECIMAL));
    }
    int binary = BINARY_SUFFIXES.indexOf(suffix) + 1;
    if (binary > 0) {
      return Optional.of(new Quantity(number.multiply(KIBI.pow(binary)), Form.BINARY));
    }
    if (!suffix.matches("[eE][-+]?[0-9]{1,2}")) {
      return Optional.empty();
    }
    int exponent = Integer.parseInt(suffix.substring(1));
    return Optional.of(new Quantity(number.scaleByPowerOfTen(exponent), Form.EXPONENT));
  }

  /** Parses a quantity that is known to be valid. */
  public static Quantity of(String text) {
    return parse(text).orElseThrow(() -> new IllegalArgumentException(text));
  }

  /**
   * Returns the form that Kubernetes stores, which has no fraction and the largest possible suffix.
   * Tools such as Argo CD report any other form as permanent drift (see the Argo CD FAQ).
   */
  public String toCanonicalForm() {
    if (form == Form.BINARY && isWhole(amount) && amount.compareTo(KIBI) >= 0) {
      BigInteger mantissa = amount.toBigIntegerExact();
      int power = 0;
      BigInteger kibi = KIBI.toBigInteger();
      while (power < BINARY_SUFFIXES.size() && mantissa.mod(kibi).signum() == 0) {
        mantissa = mantissa.divide(kibi);
        power++;
      }
      return mantissa + (power == 0 ? "" : BINARY_SUFFIXES.get(power - 1));
    }
    // Round up to nano units, as Kubernetes does.
    BigInteger mantissa =
        amount.scaleByPowerOfTen(9).setScale(0, RoundingMode.CEILING).toBigIntegerExact();
    int step = 0;
    BigInteger thousand = BigInteger.valueOf(1000);
    while (step < DECIMAL_SUFFIXES.size() - 1
        && mantissa.signum() != 0
        && mantissa.mod(thousand).signum() == 0) {
      mantissa = mantissa.divide(thousand);
      step++;
    }
    if (mantissa.signum() == 0) {
      return "0";
    }
    int exponent = 3 * (step - 3);
    if (form == Form.EXPONENT) {
      return exponent == 0 ? mantissa.toString() : mantissa + "e" + exponent;
    }
    return mantissa + DECIMAL_SUFFIXES.get(step);
  }

  /** Returns the amount in whole MiB, rounded down. */
  public long mebibytes() {
    return amount.divide(KIBI.pow(2), 0, RoundingMode.DOWN).longValue();
  }

  @Override
  public int compareTo(Quantity other) {
    return amount.compareTo(other.amount);
  }

  private static boolean isWhole(BigDecimal number) {
    return number.stripTrailingZeros().scale() <= 0;
  }
}
