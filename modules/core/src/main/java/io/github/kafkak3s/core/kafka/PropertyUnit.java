package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.NearestName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The unit that the last word of a config property's name implies. */
public enum PropertyUnit {
  MILLISECONDS("ms", "ms|msecs?|millis|milliseconds?"),
  SECONDS("s", "s|secs?|seconds?"),
  MINUTES("min", "mins|minutes?"),
  HOURS("h", "h|hrs?|hours?"),
  DAYS("d", "d|days?"),
  WEEKS("w", "weeks?"),
  /** A time without a fixed unit. */
  TIME("", "time|period|duration|age|months?|years?"),
  BYTES("B", "bytes?"),
  KILOBYTES("Ki", "kb|kib|kbytes|kilobytes?"),
  MEGABYTES("Mi", "mb|mib|mbytes|megabytes?"),
  GIGABYTES("Gi", "gb|gib|gbytes|gigabytes?");

  private final String symbol;
  private final String spellings;

  PropertyUnit(String symbol, String spellings) {
    this.symbol = symbol;
    this.spellings = spellings;
  }

  /** Returns the unit of a property name, which may be misspelled. */
  public static Optional<PropertyUnit> of(String property) {
    String word = property.substring(stemOf(property).length()).toLowerCase(Locale.ROOT);
    // "min" is minutes only in a retention. Elsewhere, it is a minimum.
    if (word.equals("min") && property.contains("retention")) {
      return Optional.of(MINUTES);
    }
    return Stream.of(values())
        .filter(unit -> word.matches(unit.spellings))
        .findFirst()
        .or(() -> Stream.of(values())
            .filter(unit -> NearestName.isTypo(word, unit.label()))
            .findFirst());
  }

  /** Returns help for an unknown property. A name with another unit comes with a conversion. */
  static String suggest(String property, Collection<String> known) {
    Optional<PropertyUnit> written = of(property);
    if (written.isEmpty()) {
      return NearestName.didYouMeanHint(property, known);
    }
    PropertyUnit unit = written.get();
    String corrected = stemOf(property) + unit.label();
    if (known.contains(corrected)) {
      return NearestName.didYouMeanHint(corrected, List.of(corrected));
    }
    List<String> comparable = known.stream()
        .filter(
            name -> of(name).filter(other -> other.isSize() != unit.isSize()).isEmpty())
        .toList();
    return Optional.of(unit.toBaseProperty(property))
        .filter(known::contains)
        .or(() -> NearestName.findAmong(property, comparable))
        .map(name -> NearestName.didYouMeanHint(name, List.of(name))
            + of(name)
                .filter(other -> other != unit)
                .map(other -> " Convert the value to " + other.label())
                .orElse(""))
        .orElse("");
  }

  /** Returns the name that a property in this unit has in milliseconds or in bytes. */
  public String toBaseProperty(String property) {
    return stemOf(property) + (isSize() ? "bytes" : "ms");
  }

  /**
   * Returns a value in this unit as kafka.yaml writes it, such as {@code 2400h}, if it is a number.
   */
  public Optional<String> withSymbol(String value) {
    if (value.equals("-1")) {
      return Optional.of(value);
    }
    return this != TIME && value.matches("[0-9]{1,9}")
        ? Optional.of(value + symbol)
        : Optional.empty();
  }

  private boolean isSize() {
    return compareTo(BYTES) >= 0;
  }

  private String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static String stemOf(String property) {
    return property.substring(0, property.replace('_', '.').replace('-', '.').lastIndexOf('.') + 1);
  }
}
