package io.github.kafkak3s.core.yaml;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Predicts the type that Kubernetes tools infer for unquoted scalars. kubectl follows YAML 1.1
 * (go-yaml 2), and Kustomize also reformats dates.
 */
public final class ScalarTypes {
  private static final int MAX_WORD_LENGTH = 5;
  private static final int MAX_NUMBER_LENGTH = 400;

  /** The YAML 1.1 booleans. Only the lower-case, capitalized and upper-case spellings count. */
  private static final Set<String> BOOLEANS = Set.of(
      "y", "Y", "yes", "Yes", "YES", "n", "N", "no", "No", "NO", "on", "On", "ON", "off", "Off",
      "OFF", "true", "True", "TRUE", "false", "False", "FALSE");

  /**
   * Matches the integers that Go's {@code strconv.ParseInt} accepts with base 0. Underscores must
   * be removed before matching.
   */
  private static final Pattern INTEGER =
      Pattern.compile("[-+]?(?:[0-9]+|0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+)");

  private static final Pattern FLOAT = Pattern.compile(
      "[-+]?(?:\\.[0-9]+|[0-9]+(?:\\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?|[-+]?\\.(?i:inf)|\\.(?i:nan)");

  /** Matches a date such as {@code 2026-01-31}, optionally followed by a time. */
  private static final Pattern DATE =
      Pattern.compile("[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?:[Tt ](?=[^:]*:)[-0-9Tt :.+Zz]*)?");

  private ScalarTypes() {}

  /** A type other than string that YAML gives an unquoted scalar. */
  public enum Type {
    NUMBER,
    BOOLEAN,
    DATE;

    /** Returns the type for messages, such as {@code a number}. */
    public String displayName() {
      return "a " + name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the implicit type of a scalar, or empty for strings and null. */
  public static Optional<Type> implicitType(YamlScalar scalar) {
    String text = scalar.text();
    if (!scalar.isPlain() || text.isEmpty() || text.length() > MAX_NUMBER_LENGTH) {
      return Optional.empty();
    }
    // Fast path: most scalars start with a letter.
    char first = text.charAt(0);
    if (first > '9') {
      return text.length() <= MAX_WORD_LENGTH && BOOLEANS.contains(text)
          ? Optional.of(Type.BOOLEAN)
          : Optional.empty();
    }
    return detectNumberOrDate(text);
  }

  private static Optional<Type> detectNumberOrDate(String text) {
    if (INTEGER.matcher(text.replace("_", "")).matches() || FLOAT.matcher(text).matches()) {
      return Optional.of(Type.NUMBER);
    }
    return DATE.matcher(text).matches() ? Optional.of(Type.DATE) : Optional.empty();
  }
}
