package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.KafkaOption.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Validates a property value like {@code ConfigDef.parseType} and the property's validator. The
 * catalogue encodes each validator as one token:
 *
 * <ul>
 *   <li>{@code 1..9}, {@code ..0}, {@code 0..}, {@code -1|1..9}: inclusive ranges
 *   <li>{@code one-of:a,b}; {@code one-of-any-case:A,B}: choices
 *   <li>{@code list:FLAGS:a,b}: a list, limited to the choices if any are given; flag {@code n}
 *       forbids an empty list and {@code e} forbids empty entries
 *   <li>{@code non-empty}; {@code voters}; {@code addresses}; {@code throttled-replicas};
 *       {@code offset-reset}
 *   <li>{@code metadata-version:0.8.0,…}: a full metadata version, or a release number that starts
 *       with a listed version
 * </ul>
 */
final class OptionValueValidator {
  private static final String THROTTLED_REPLICA = "([0-9]+:[0-9]+)?";
  private static final int MAX_QUOTE_LENGTH = 60;

  private OptionValueValidator() {}

  /** Returns why Kafka rejects the value, or empty if it is valid. */
  static Optional<String> findProblem(KafkaOption option, String text) {
    String value = text.trim();
    String constraint = option.constraint();
    String problem = switch (option.type()) {
      case BOOLEAN -> isBoolean(value) ? null : quote(value) + " is neither true nor false";
      case INT, SHORT, LONG, DOUBLE -> validateNumber(option.type(), value, constraint);
      case STRING -> constraint.isEmpty() ? null : validateString(value, constraint);
      case LIST -> constraint.isEmpty() ? null : validateList(splitEntries(value), constraint);
      case CLASS -> value.isEmpty() ? "the name of a class is missing" : null;
      case PASSWORD -> null;
    };
    return Optional.ofNullable(problem);
  }

  private static boolean isBoolean(String value) {
    return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
  }

  private static List<String> splitEntries(String value) {
    return value.isEmpty() ? List.of() : CommaList.split(value);
  }

  private static String validateNumber(Type type, String value, String constraint) {
    double number;
    try {
      number = switch (type) {
        case INT -> Integer.parseInt(value);
        case SHORT -> Short.parseShort(value);
        case LONG -> Long.parseLong(value);
        default -> Double.parseDouble(value);
      };
    } catch (NumberFormatException e) {
      return quote(value) + invalidNumberMessage(type, value);
    }
    if (constraint.isEmpty()) {
      return null;
    }
    String[] intervals = constraint.split("\\|");
    for (String interval : intervals) {
      if (isInInterval(number, interval)) {
        return null;
      }
    }
    List<String> words =
        Arrays.stream(intervals).map(OptionValueValidator::describeInterval).toList();
    return quote(value) + " is out of range: " + String.join(" or ", words);
  }

  private static String invalidNumberMessage(Type type, String value) {
    if (type == Type.DOUBLE) {
      return " is not a number";
    }
    boolean isWhole = value.matches("[+-]?[0-9]+");
    return isWhole ? " is too large" : " is not a whole number";
  }

  // Like ConfigDef.Range, compare as doubles, which lets NaN pass.
  private static boolean isInInterval(double number, String interval) {
    int dots = interval.indexOf("..");
    if (dots < 0) {
      return number == Double.parseDouble(interval);
    }
    String from = interval.substring(0, dots);
    String to = interval.substring(dots + 2);
    return !(!from.isEmpty() && number < Double.parseDouble(from))
        && !(!to.isEmpty() && number > Double.parseDouble(to));
  }

  private static String describeInterval(String interval) {
    int dots = interval.indexOf("..");
    if (dots < 0) {
      return interval;
    }
    String from = interval.substring(0, dots);
    String to = interval.substring(dots + 2);
    if (from.isEmpty()) {
      return "at most " + to;
    }
    return to.isEmpty() ? "at least " + from : from + " to " + to;
  }

  private static String validateString(String value, String constraint) {
    int colon = constraint.indexOf(':');
    String kind = colon < 0 ? constraint : constraint.substring(0, colon);
    String rest = constraint.substring(colon + 1);
    return switch (kind) {
      case "non-empty" -> value.isEmpty() ? "the value is empty" : null;
      case "one-of" -> isOneOfChoices(value, rest) ? null : invalidChoiceMessage(value, rest);
      case "one-of-any-case" ->
        isOneOfChoices(value.toUpperCase(Locale.ROOT), rest)
            ? null
            : invalidChoiceMessage(value, rest);
      case "offset-reset" ->
        isOffsetReset(value)
            ? null
            : quote(value) + " is not one of earliest, latest, by_duration:PnDTnHnMn.nS";
      case "metadata-version" ->
        isMetadataVersion(value, rest)
            ? null
            : quote(value) + " is not a metadata version of this release";
      default -> throw new IllegalStateException(constraint);
    };
  }

  private static String validateList(List<String> entries, String constraint) {
    return switch (constraint) {
      case "voters" ->
        describeFirstInvalidEntry(entries, entry -> Voter.parse(entry).isPresent(), "id@host:port");
      case "addresses" -> describeFirstInvalidEntry(entries, Voter::isHostAndPort, "host:port");
      case "throttled-replicas" -> validateThrottledReplicas(entries);
      default -> validateListChoices(entries, constraint);
    };
  }

  private static String describeFirstInvalidEntry(
      List<String> entries, Predicate<String> test, String form) {
    return entries.stream()
        .filter(test.negate())
        .map(entry -> quote(entry) + " is not of the form " + form)
        .findFirst()
        .orElse(null);
  }

  private static String validateThrottledReplicas(List<String> entries) {
    if (String.join("", entries).equals("*")) {
      return null;
    }
    return describeFirstInvalidEntry(
        entries, entry -> entry.matches(THROTTLED_REPLICA), "partition:broker");
  }

  private static String validateListChoices(List<String> entries, String constraint) {
    int colon = constraint.indexOf(':', "list:".length());
    String flags = constraint.substring("list:".length(), colon);
    String choices = constraint.substring(colon + 1);
    if (flags.contains("n") && entries.isEmpty()) {
      return "the list is empty";
    }
    for (String entry : entries) {
      if (flags.contains("e") && entry.isEmpty()) {
        return "the list has an empty entry";
      }
      if (!choices.isEmpty() && !isOneOfChoices(entry, choices)) {
        return invalidChoiceMessage(entry, choices);
      }
    }
    return null;
  }

  private static boolean isOneOfChoices(String value, String choices) {
    return Arrays.asList(choices.split(",")).contains(value);
  }

  private static String invalidChoiceMessage(String value, String choices) {
    return quote(value) + " is not one of " + choices.replace(",", ", ");
  }

  private static boolean isOffsetReset(String value) {
    if (value.equals("earliest") || value.equals("latest")) {
      return true;
    }
    String prefix = "by_duration:";
    try {
      return value.startsWith(prefix)
          && !Duration.parse(value.substring(prefix.length())).isNegative();
    } catch (DateTimeException e) {
      return false;
    }
  }

  // Like MetadataVersion.fromVersionString, ignore the trailing patch number.
  private static boolean isMetadataVersion(String value, String known) {
    String[] numbers = value.split("\\.");
    int kept = value.startsWith("0.") ? 3 : 2;
    String key = numbers.length <= kept ? value : String.join(".", Arrays.copyOf(numbers, kept));
    // Whitespace in the ignored part would start a new setting or line in the provisioner's state.
    return isOneOfChoices(key, known) && value.matches("[!-~]+");
  }

  private static String quote(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    value
        .codePoints()
        .limit(MAX_QUOTE_LENGTH)
        .map(c -> Character.isISOControl(c) ? '?' : c)
        .forEach(quoted::appendCodePoint);
    boolean isCut = value.codePointCount(0, value.length()) > MAX_QUOTE_LENGTH;
    return quoted.append(isCut ? "…\"" : "\"").toString();
  }
}
