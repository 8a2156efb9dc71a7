package io.github.kafkak3s.core.kafka;

import java.util.Locale;
import java.util.Optional;

/**
 * A config property as defined by one Kafka release
 * ({@code org.apache.kafka.common.config.ConfigDef}).
 *
 * @param name the property name, such as {@code min.insync.replicas}
 * @param type the value type
 * @param defaultValue Kafka's default, if any
 * @param constraint the validator in the catalogue's notation; empty if any value of the type is
 *     valid
 * @param brokerPropertyName for a topic property, the broker property that supplies its default
 */
public record KafkaOption(
    String name,
    Type type,
    Optional<String> defaultValue,
    String constraint,
    Optional<String> brokerPropertyName) {

  /** The value types of Kafka's {@code ConfigDef}. */
  public enum Type {
    /** {@code true} or {@code false}, in any case. */
    BOOLEAN,
    STRING,
    /** A 32-bit integer. */
    INT,
    /** A 16-bit integer. */
    SHORT,
    /** A 64-bit integer. */
    LONG,
    /** A floating-point number. */
    DOUBLE,
    /** A comma-separated list. Spaces around commas are ignored. */
    LIST,
    /** The name of a Java class. */
    CLASS,
    /** A string that Kafka never logs or returns. */
    PASSWORD
  }

  public boolean isNumber() {
    return switch (type) {
      case INT, SHORT, LONG, DOUBLE -> true;
      default -> false;
    };
  }

  /** Returns whether this property's values are secrets. */
  public boolean isPassword() {
    return type == Type.PASSWORD;
  }

  /**
   * Returns why Kafka rejects a value, such as {@code "many" is not a whole number}, or empty if it
   * is valid. Config provider references such as {@code ${env:X}} and the existence of classes are
   * not checked. The message never contains a secret.
   */
  public Optional<String> findProblem(String value) {
    return ProviderReference.containsReference(value)
        ? Optional.empty()
        : OptionValueValidator.findProblem(this, value);
  }

  /** Normalizes a valid value to the form that Kafka reports, for comparison. */
  public String normalize(String value) {
    String text = value.strip();
    return switch (type) {
      case BOOLEAN -> text.toLowerCase(Locale.ROOT);
      case INT, SHORT, LONG -> Long.toString(Long.parseLong(text));
      case DOUBLE -> Double.toString(Double.parseDouble(text));
      case LIST -> String.join(",", CommaList.split(text));
      case STRING, CLASS, PASSWORD -> text;
    };
  }

  /** Returns help for a number written with a unit, or an empty string for other errors. */
  public String unitHelp(String value) {
    if (!isNumber() || !value.strip().matches("[0-9.]+ *[A-Za-z]+")) {
      return "";
    }
    String unit = name.substring(name.lastIndexOf('.') + 1);
    return switch (unit) {
      case "ms" -> "write the number of milliseconds, without a unit";
      case "bytes", "seconds", "minutes", "hours" ->
        "write the number of %s, without a unit".formatted(unit);
      default -> "write the number without a unit";
    };
  }
}
