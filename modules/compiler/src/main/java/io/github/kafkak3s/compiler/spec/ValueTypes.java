package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.MalformedEntry;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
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
    return new Text("text", "", Text.ANYTHING, WRONG_TYPE, 4096);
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
    findings.add(
        rule,
        scalar.location(),
        "\"%s\" is not %s".formatted(Texts.shortenForDisplay(scalar.text()), typeDescription),
        isPlaceholder
            ? "write the value itself: variables are not expanded here. Use environments "
                + "for what differs between clusters"
            : help);
    return Optional.empty();
  }

  private record Text(String name, String definition, String pattern, Rule rule, int maxLength)
      implements ValueType.Scalar<String> {
    private static final String ANYTHING = "(?s).*";

    @Override
    public String description() {
      return definition.isEmpty() ? name : name + " (" + definition + ")";
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return definition.isEmpty() ? name : ValueType.registerNamedType(name, definition, types);
    }

    @Override
    public Optional<String> parse(YamlScalar scalar, Findings findings) {
      String text = scalar.text();
      if (text.length() > maxLength || !text.matches(pattern)) {
        String length = text.length() > maxLength
            ? " (it has %s characters, %s are allowed)".formatted(text.length(), maxLength)
            : "";
        return reportInvalid(scalar, description() + length, "", rule, findings);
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
      boolean digits = DIGITS.matcher(scalar.text()).matches();
      if (!scalar.isPlain() || !digits) {
        return reportInvalid(
            scalar, description(), digits ? "write it without quotes" : "", WRONG_TYPE, findings);
      }
      long value = Long.parseLong(scalar.text());
      if (value < min || value > max) {
        findings.add(
            WRONG_TYPE, scalar.location(), "%s is not %s".formatted(value, description()), "");
        return Optional.empty();
      }
      return Optional.of((int) value);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      Map<String, Object> schema = Json.object("type", "integer", "minimum", min);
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
      return switch (choices.size()) {
        case 1 -> "the word " + choices.get(0);
        case 2 -> choices.get(0) + " or " + choices.get(1);
        default -> "one of " + String.join(", ", choices);
      };
    }
  }

  /** A list of values of one type. */
  static <T> ValueType<List<Located<T>>> listOf(ValueType<T> item) {
    return new ListOf<>(item);
  }

  private record ListOf<T>(ValueType<T> item) implements ValueType<List<Located<T>>> {
    @Override
    public Optional<List<Located<T>>> read(YamlNode node, Findings findings) {
      if (node instanceof YamlScalar scalar && !scalar.isNull()) {
        String help =
            "write it in brackets: [%s]".formatted(Texts.shortenForDisplay(scalar.text()));
        return reportWrongType(node, description(), help, findings);
      }
      if (!(node instanceof YamlList list)) {
        return reportWrongType(node, description(), findings);
      }
      List<Located<T>> values = new ArrayList<>();
      for (YamlNode value : list.items()) {
        Optional<T> read = item.read(value, findings);
        if (read.isPresent()) {
          values.add(Located.at(value.location(), read.get()));
        }
      }
      return Optional.of(List.copyOf(values));
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      // A merge patch replaces a list as a whole (RFC 7396), so list items always use the full
      // schema with required fields.
      return Json.object("type", "array", "items", item.schema(false));
    }

    @Override
    public String description() {
      return "a list, each " + item.description();
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return "a list; each item is " + item.describeForReferencePage(types);
    }

    @Override
    public Map<String, SectionType<?>> nestedSections() {
      return prefixPaths("[]", item.nestedSections());
    }
  }

  /** A map with user-defined keys. Each value gets the source location of its key. */
  static <T> ValueType<Map<String, Located<T>>> mapOf(ValueType<String> key, ValueType<T> value) {
    return new MapOf<>(key, value);
  }

  private record MapOf<T>(ValueType<String> key, ValueType<T> value)
      implements ValueType<Map<String, Located<T>>> {
    @Override
    public Optional<Map<String, Located<T>>> read(YamlNode node, Findings findings) {
      if (node instanceof YamlList) {
        return reportWrongType(
            node, description(), "write each item under its name, without '-'", findings);
      }
      if (!(node instanceof YamlMap map)) {
        return reportWrongType(node, description(), findings);
      }
      if (reportIfIndentationMissing(map, findings)) {
        return Optional.empty();
      }
      Map<String, Located<T>> values = new LinkedHashMap<>();
      for (YamlMap.Entry entry : map.entries()) {
        key.read(entry.key(), findings);
        Optional<T> read = value.read(entry.value(), findings);
        if (read.isPresent()) {
          values.put(entry.name(), Located.at(entry.keyLocation(), read.get()));
        }
      }
      return Optional.of(values);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      Map<String, Object> schema = Json.object("type", "object");
      Map<String, Object> type = value.schema(partial);
      Object pattern = key.schema(partial).get("pattern");
      if (pattern != null) {
        schema.put("propertyNames", Map.of("pattern", pattern));
      }
      schema.put(
          "additionalProperties",
          partial ? Map.of("anyOf", List.of(type, Map.of("type", "null"))) : type);
      return schema;
    }

    /**
     * Reports a field that is not indented below the name of a map entry, such as {@code replicas}
     * directly under {@code nodePools}. Returns whether such a field was found.
     */
    private boolean reportIfIndentationMissing(YamlMap map, Findings findings) {
      YamlMap.Entry named = null;
      for (YamlMap.Entry entry : map.entries()) {
        if (!isEntryFieldName(entry.name()) || looksLikeEntry(entry.value())) {
          named = entry;
        } else if (named == null) {
          findings.add(
              WRONG_TYPE,
              entry.keyLocation(),
              "the field \"%s\" is in the place of a name".formatted(entry.name()),
              "write a name of your choice above it, and indent the fields below that name");
          return true;
        } else {
          findings.add(
              WRONG_TYPE,
              entry.keyLocation(),
              "\"%s\" is next to \"%s\", not below it"
                  .formatted(entry.name(), Texts.shortenForDisplay(named.name())),
              "indent it, and the other fields that belong to \"%s\", further"
                  .formatted(Texts.shortenForDisplay(named.name())));
          return true;
        }
      }
      return false;
    }

    /**
     * Returns whether a node looks like an entry: it is empty or has one of the entry type's
     * fields.
     */
    private boolean looksLikeEntry(YamlNode node) {
      return node instanceof YamlScalar scalar && scalar.isNull()
          || node instanceof YamlMap map
              && (map.entries().isEmpty()
                  || map.entries().stream().anyMatch(entry -> isEntryFieldName(entry.name())));
    }

    private boolean isEntryFieldName(String name) {
      SectionType<?> shape = value.nestedSections().get("");
      return shape != null && shape.fieldNames().contains(name);
    }

    @Override
    public String description() {
      return "a map from %s to %s".formatted(key.description(), value.description());
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return "a map from %s to %s"
          .formatted(key.describeForReferencePage(types), value.describeForReferencePage(types));
    }

    @Override
    public Map<String, SectionType<?>> nestedSections() {
      return prefixPaths(".<name>", value.nestedSections());
    }
  }

  /** Reports a node of the wrong YAML type, and returns empty. */
  static <T> Optional<T> reportWrongType(YamlNode node, String typeDescription, Findings findings) {
    String help = node instanceof YamlScalar scalar
        ? MalformedEntry.suggestCorrection(scalar.text())
            .map(entry -> "write " + entry)
            .orElse("")
        : "";
    return reportWrongType(node, typeDescription, help, findings);
  }

  /** Reports a node of the wrong YAML type with the given help text, and returns empty. */
  static <T> Optional<T> reportWrongType(
      YamlNode node, String typeDescription, String help, Findings findings) {
    findings.add(
        WRONG_TYPE,
        node.location(),
        "this must be %s, not %s".formatted(typeDescription, node.describeKind()),
        help);
    return Optional.empty();
  }

  private static Map<String, SectionType<?>> prefixPaths(
      String prefix, Map<String, SectionType<?>> shapes) {
    Map<String, SectionType<?>> result = new LinkedHashMap<>();
    shapes.forEach((path, shape) -> result.put(prefix + path, shape));
    return result;
  }
}
