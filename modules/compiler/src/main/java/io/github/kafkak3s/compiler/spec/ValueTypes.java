package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.MalformedEntry;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The generic value types of kafka.yaml. A value's type comes from its field declaration, not from
 * YAML's implicit typing.
 */
final class ValueTypes {
  private ValueTypes() {}

  /** Any string, kept as written: {@code 4.10} is not converted to a number. */
  static ValueType<String> text() {
    return text("text");
  }

  /** Any string, with a description of the value that the caller expects and checks itself. */
  static ValueType<String> text(String typeDescription) {
    return text(typeDescription, Text.ANYTHING);
  }

  /** A string that fully matches a pattern. */
  static ValueType<String> text(String typeDescription, String pattern) {
    return text(typeDescription, "", pattern);
  }

  /** A string that fully matches a pattern, listed as a named type on the reference page. */
  static ValueType<String> text(String name, String definition, String pattern) {
    return new Text(name, definition, pattern, WRONG_TYPE, 4096);
  }

  /** A name that fully matches a pattern. Violations are reported as KK0006. */
  static ValueType<String> name(String name, String definition, String pattern, int maxLength) {
    return new Text(name, definition, pattern, INVALID_NAME, maxLength);
  }

  /** Reports a scalar that the field does not accept, and returns empty. */
  static <T> Optional<T> reportInvalid(
      YamlScalar scalar, String typeDescription, String help, Rule rule, Findings findings) {
    boolean isPlaceholder =
        scalar.text().matches("(?s).*\\$(?:\\{[^}]*\\}|[A-Za-z_]\\w*).*|@[A-Za-z][A-Za-z0-9._-]*@");
    String text = Texts.shortenForDisplay(scalar.text());
    // A key has the pointer of its value, so its path ends with its own text.
    boolean isKey = scalar.pointer().endsWith("/" + JsonPointer.escape(scalar.text()));
    findings.add(
        rule,
        scalar.location(),
        isKey
            ? "\"%s\" is not valid as %s".formatted(text, typeDescription)
            : "%s must be %s, but it is \"%s\""
                .formatted(SectionType.dottedPathOf(scalar), typeDescription, text),
        isPlaceholder
            ? "write the value itself, because variables are not expanded in kafka.yaml. Use"
                + " environments for values that differ between clusters"
            : help);
    return Optional.empty();
  }

  private record Text(String name, String definition, String pattern, Rule rule, int maxLength)
      implements ValueType.Scalar<String> {
    private static final String ANYTHING = "(?s).*";

    @Override
    public String description() {
      return name;
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return definition.isEmpty() ? name : ValueType.registerNamedType(name, definition, types);
    }

    @Override
    public Optional<String> parse(YamlScalar scalar, Findings findings) {
      String text = scalar.text();
      if (text.length() > maxLength || !text.matches(pattern)) {
        String help = definition.isEmpty() ? "" : "use " + definition;
        if (text.length() > maxLength) {
          help = "shorten it from %s to at most %s characters".formatted(text.length(), maxLength);
        }
        return reportInvalid(scalar, name, help, rule, findings);
      }
      return Optional.of(text);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      // Editors parse values such as version: 4.10 as numbers, so the schema must accept those too.
      Map<String, Object> schema = Json.object("type", List.of("string", "number", "boolean"));
      if (!pattern.equals(ANYTHING)) {
        schema.put("pattern", "^(?:" + pattern + ")$");
      }
      return schema;
    }
  }

  /** An unquoted decimal integer within a range. */
  static ValueType<Integer> integer(int min, int max) {
    return new IntegerType(min, max);
  }

  private record IntegerType(int min, int max) implements ValueType.Scalar<Integer> {
    private static final Pattern DIGITS = Pattern.compile("[-+]?[0-9]{1,18}");

    @Override
    public Optional<Integer> parse(YamlScalar scalar, Findings findings) {
      String text = NumberText.withoutGrouping(scalar.text());
      boolean digits = DIGITS.matcher(text).matches();
      if (!scalar.isPlain() || !digits) {
        return reportInvalid(
            scalar, description(), digits ? "write it without quotes" : "", WRONG_TYPE, findings);
      }
      long value = Long.parseLong(text);
      if (value < min || value > max) {
        return reportInvalid(scalar, description(), "", WRONG_TYPE, findings);
      }
      return Optional.of((int) value);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      Map<String, Object> schema = Json.object("type", "integer", "minimum", min);
      if (max > 1000) {
        // Editors parse 10_000 as a string.
        schema.put("type", List.of("integer", "string"));
        schema.put("pattern", "^" + NumberText.UNDERSCORE_GROUPS + "$");
      }
      if (max != Integer.MAX_VALUE) {
        schema.put("maximum", max);
      }
      return schema;
    }

    @Override
    public String description() {
      return max == Integer.MAX_VALUE
          ? "an integer of at least " + min
          : "an integer from %s to %s".formatted(min, max);
    }
  }

  /**
   * A YAML 1.2 boolean, such as {@code true}, {@code True} or {@code TRUE}. YAML 1.1's yes, no, on
   * and off are rejected because editors treat them as strings.
   */
  static ValueType<Boolean> bool() {
    Map<String, Boolean> meanings = Map.of(
        "true", true, "True", true, "TRUE", true, "false", false, "False", false, "FALSE", false);
    return new Choice<>(meanings, List.of("true", "false"), true);
  }

  /** One of the given enum constants, written in lower case with hyphens. */
  @SafeVarargs
  static <E extends Enum<E>> ValueType<E> choice(E... values) {
    Map<String, E> words = new LinkedHashMap<>();
    for (E value : values) {
      words.put(value.name().toLowerCase(Locale.ROOT).replace('_', '-'), value);
    }
    return choice(words);
  }

  /** One of the given strings, returned unchanged. */
  static ValueType<String> oneOf(String... allowedValues) {
    Map<String, String> meanings = new LinkedHashMap<>();
    for (String word : allowedValues) {
      meanings.put(word, word);
    }
    return choice(meanings);
  }

  /**
   * One of the map's keys, parsed to the corresponding value. Messages list the keys in map order.
   */
  static <T> ValueType<T> choice(Map<String, T> valuesByName) {
    return new Choice<>(valuesByName, List.copyOf(valuesByName.keySet()), false);
  }

  private record Choice<T>(Map<String, T> valuesByName, List<String> choices, boolean plainOnly)
      implements ValueType.Scalar<T> {
    @Override
    public Optional<T> parse(YamlScalar scalar, Findings findings) {
      T meaning = valuesByName.get(scalar.text());
      if (meaning == null || plainOnly && !scalar.isPlain()) {
        return reportInvalid(
            scalar,
            description(),
            meaning == null
                ? NearestName.didYouMeanHint(scalar.text(), choices)
                : "write it without quotes",
            WRONG_TYPE,
            findings);
      }
      return Optional.of(meaning);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return plainOnly ? Map.of("type", "boolean") : Map.of("enum", choices);
    }

    @Override
    public String description() {
      String last = choices.get(choices.size() - 1);
      String others = String.join(", ", choices.subList(0, choices.size() - 1));
      return switch (choices.size()) {
        case 1 -> "\"" + last + "\"";
        case 2 -> plainOnly ? others + " or " + last : "either " + others + " or " + last;
        default -> "one of " + others + " or " + last;
      };
    }
  }

  /**
   * A list of values of one type. The brackets around scalars are optional: {@code reads: a, b}
   * means {@code reads: [a, b]}.
   */
  static <T> ValueType<List<Located<T>>> listOf(ValueType<T> item) {
    return new ListType<>(item);
  }

  /**
   * A map with user-defined keys. Each value gets the source location of its key. If the values are
   * sections without required fields, {@code [orders]} and {@code orders:} mean {@code orders: {}}.
   */
  static <T> ValueType<Map<String, Located<T>>> mapOf(ValueType<String> key, ValueType<T> value) {
    return new MapType<>(key, value);
  }

  /** Reports a node of the wrong YAML type, and returns empty. */
  static <T> Optional<T> reportWrongType(YamlNode node, String typeDescription, Findings findings) {
    String help = node instanceof YamlScalar scalar
        ? MalformedEntry.suggestCorrection(scalar.text())
            .map(MalformedEntry::helpFor)
            .orElse("")
        : "";
    return reportWrongType(node, typeDescription, help, findings);
  }

  /** Reports a node of the wrong YAML type with the given help text, and returns empty. */
  static <T> Optional<T> reportWrongType(
      YamlNode node, String typeDescription, String help, Findings findings) {
    String kind = node.describeKind();
    if (node instanceof YamlScalar scalar) {
      kind = scalar.isNull() ? "empty" : "a single value";
    }
    findings.add(
        WRONG_TYPE,
        node.location(),
        "%s must be %s, but it is %s"
            .formatted(SectionType.dottedPathOf(node), typeDescription, kind),
        help);
    return Optional.empty();
  }

  /** Prepends a step to the paths of {@link ValueType#nestedSections}. */
  static Map<String, SectionType<?>> prefixPaths(
      String prefix, Map<String, SectionType<?>> shapes) {
    Map<String, SectionType<?>> result = new LinkedHashMap<>();
    shapes.forEach((path, shape) -> result.put(prefix + path, shape));
    return result;
  }
}
