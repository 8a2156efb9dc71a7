package io.github.kafkak3s.catalogue;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;

/**
 * Converts a Kafka config validator to a constraint expression for the catalogue. The syntax is
 * documented and parsed in the plugin's {@code io.github.kafkak3s.core.kafka.Constraint}.
 */
final class Constraint {
  private static final Pattern CHOICE_WITHOUT_DELIMITER = Pattern.compile("[\\w.-]+");
  private static final long PROBE_LIMIT = 10_000;

  private Constraint() {}

  /** Returns the constraint expression, or an empty string if any value of the type is valid. */
  static String of(ConfigKey key) {
    ConfigDef.Validator validator = key.validator;
    if (validator == null) {
      return "";
    }
    String type = validator.getClass().getName().replaceAll("^.*[.$](?=[A-Za-z])", "");
    return switch (type) {
      case "Range" ->
        formatInterval((Number) KafkaDefinitions.readField(validator.getClass(), validator, "min"), (Number)
            KafkaDefinitions.readField(validator.getClass(), validator, "max"));
      case "ValidString" -> "one-of:" + joinChoices(validStringsOf(validator));
      case "CaseInsensitiveValidString" ->
        "one-of-any-case:" + joinChoices(new TreeSet<>(validStringsOf(validator)));
      case "ValidList" -> listConstraintOf(validator);
      case "NonEmptyString" -> "non-empty";
      case "NonNullValidator" -> "";
      case "ControllerQuorumVotersValidator" -> "voters";
      case "ControllerQuorumBootstrapServersValidator" -> "addresses";
      case "ThrottledReplicaListValidator" -> "throttled-replicas";
      case "MetadataVersionValidator" ->
        "metadata-version:" + joinChoices(KafkaDefinitions.metadataVersions());
      default ->
        validator.getClass().getName().endsWith("ShareGroupAutoOffsetResetStrategy$Validator")
            ? "offset-reset"
            : probeAcceptedRanges(key);
    };
  }

  private static String listConstraintOf(ConfigDef.Validator validator) {
    Class<?> type = validator.getClass();
    Object choice = KafkaDefinitions.readField(type, validator, "validString");
    String choices = joinChoices(validStringsOf(choice));
    boolean strict = // Since Kafka 4.2, list validators reject empty entries.
        List.of(type.getDeclaredFields()).stream()
            .anyMatch(field -> field.getName().equals("isEmptyAllowed"));
    if (!strict) {
      return "list::" + choices;
    }
    boolean emptyAllowed = (boolean) KafkaDefinitions.readField(type, validator, "isEmptyAllowed");
    return "list:" + (emptyAllowed ? "e:" : "en:") + choices;
  }

  @SuppressWarnings("unchecked")
  private static Collection<String> validStringsOf(Object validator) {
    return (Collection<String>)
        KafkaDefinitions.readField(validator.getClass(), validator, "validStrings");
  }

  private static String joinChoices(Collection<String> words) {
    for (String word : words) {
      if (!CHOICE_WITHOUT_DELIMITER.matcher(word).matches()) {
        throw new IllegalStateException("choice with a delimiter: " + word);
      }
    }
    return String.join(",", words);
  }

  private static String formatInterval(Number min, Number max) {
    return (min == null ? "" : min) + ".." + (max == null ? "" : max);
  }

  /** Derives the integer ranges that a custom validator accepts by testing values one by one. */
  private static String probeAcceptedRanges(ConfigKey key) {
    if (key.type != ConfigDef.Type.INT && key.type != ConfigDef.Type.LONG) {
      throw new IllegalStateException(
          "unknown validator " + key.validator.getClass().getName() + " of " + key.name);
    }
    boolean isInt = key.type == ConfigDef.Type.INT;
    long lowest = isInt ? Integer.MIN_VALUE : Long.MIN_VALUE;
    long highest = isInt ? Integer.MAX_VALUE : Long.MAX_VALUE;
    boolean below = accepts(key, lowest);
    if (below != accepts(key, -PROBE_LIMIT) || accepts(key, highest) != accepts(key, PROBE_LIMIT)) {
      throw new IllegalStateException(key.name + " has a bound outside ±" + PROBE_LIMIT);
    }
    StringBuilder intervals = new StringBuilder();
    String start = below ? "" : null;
    for (long n = -PROBE_LIMIT; n <= PROBE_LIMIT; n++) {
      boolean now = accepts(key, n);
      if (now && start == null) {
        start = Long.toString(n);
      } else if (!now && start != null) {
        String end = Long.toString(n - 1);
        appendInterval(intervals, start.equals(end) ? end : start + ".." + end);
        start = null;
      }
    }
    if (start != null) {
      appendInterval(intervals, start + "..");
    }
    return intervals.toString();
  }

  private static void appendInterval(StringBuilder intervals, String interval) {
    intervals.append(intervals.isEmpty() ? "" : "|").append(interval);
  }

  private static boolean accepts(ConfigKey key, long number) {
    try {
      Object value = key.type == ConfigDef.Type.INT ? (Object) (int) number : (Object) number;
      key.validator.ensureValid(key.name, value);
      return true;
    } catch (ConfigException e) {
      return false;
    }
  }
}
