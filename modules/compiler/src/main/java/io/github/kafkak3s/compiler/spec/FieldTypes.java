package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Value types specific to kafka.yaml, including the naming rules of Kubernetes and Kafka. */
final class FieldTypes {
  private static final String DNS_LABEL_REGEX = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
  private static final String QUALIFIED_NAME_REGEX = "[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?";

  /** Matches a DNS subdomain, the format of most Kubernetes names. */
  static final String DNS_SUBDOMAIN_REGEX = DNS_LABEL_REGEX + "(?:\\." + DNS_LABEL_REGEX + ")*";

  private FieldTypes() {}

  /**
   * A DNS label (RFC 1123): lower-case letters, digits and inner hyphens, at most 63 characters.
   */
  static final ValueType<String> DNS_LABEL = ValueTypes.name(
      "a DNS label",
      "up to 63 lower-case letters, digits and hyphens, with no hyphen at either end",
      DNS_LABEL_REGEX,
      63);

  /** A DNS subdomain: DNS labels separated by dots, at most 253 characters in total. */
  static final ValueType<String> DNS_NAME = ValueTypes.name(
      "a DNS name",
      "up to 253 lower-case letters, digits, hyphens and dots, with a letter or digit at each end",
      DNS_SUBDOMAIN_REGEX,
      253);

  /** A DNS name or an IPv4 address. */
  static final ValueType<String> HOST = ValueTypes.name(
      "a host name or address",
      "a DNS name or an IPv4 address",
      "(?![0-9.]+$)" + DNS_SUBDOMAIN_REGEX
          + "|(?:(?:25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(?:\\.(?!$)|$)){4}",
      253);

  /** The key of a label or annotation. */
  static final ValueType<String> LABEL_KEY = ValueTypes.name(
      "a label key",
      "up to 63 letters, digits, '-', '_' and '.', optionally after a prefix such as example.com/",
      "(?:" + DNS_SUBDOMAIN_REGEX + "/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?",
      317);

  /** The value of a label. */
  static final ValueType<String> LABEL_VALUE = ValueTypes.name(
      "a label value",
      "up to 63 letters, digits, '-', '_' and '.', with a letter or digit at each end",
      "(?:" + QUALIFIED_NAME_REGEX + ")?",
      63);

  /** A Kafka listener name. */
  static final ValueType<String> LISTENER_NAME = ValueTypes.name(
      "a listener name",
      "upper-case letters, digits and single underscores, starting with a letter, as in CLIENT_TLS",
      "[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)*",
      63);

  static final ValueType<Map<String, Located<String>>> LABELS =
      ValueTypes.mapOf(LABEL_KEY, LABEL_VALUE);

  static final ValueType<Map<String, Located<String>>> ANNOTATIONS =
      ValueTypes.mapOf(LABEL_KEY, ValueTypes.text());

  /** A Kubernetes quantity. */
  static final ValueType<Quantity> QUANTITY = new QuantityType();

  /** A JVM heap size, in MiB. */
  static final ValueType<Integer> HEAP = new HeapType();

  /** Kafka config properties, whose values are strings, numbers, booleans or lists of these. */
  static final ValueType<Map<String, Option>> CONFIG_PROPERTIES = new ConfigPropertiesType();

  private record QuantityType() implements ValueType.Scalar<Quantity> {
    private static final Pattern SIZE_WITH_UNIT =
        Pattern.compile("([0-9]+(?:[.,][0-9]+)?) ?([KkMmGgTt])[Ii]?[Bb]?");

    @Override
    public Optional<Quantity> parse(YamlScalar scalar, Findings findings) {
      Optional<Quantity> quantity = Quantity.parse(NumberText.toQuantityNotation(scalar.text()));
      if (quantity.isEmpty() || quantity.get().amount().signum() == 0) {
        return ValueTypes.reportInvalid(
            scalar, description(), suggestKubernetesNotation(scalar.text()), WRONG_TYPE, findings);
      }
      return quantity;
    }

    /** Suggests the Kubernetes notation for a size such as {@code 10 GB}. */
    private static String suggestKubernetesNotation(String text) {
      Matcher matcher = SIZE_WITH_UNIT.matcher(text);
      return matcher.matches()
          ? "write " + matcher.group(1).replace(',', '.')
              + matcher.group(2).toUpperCase(Locale.ROOT) + "i"
          : "";
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("type", List.of("string", "number"));
    }

    @Override
    public String description() {
      return "a Kubernetes quantity such as 500m, 512Mi or 10Gi";
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return ValueType.registerNamedType(
          "a quantity", "a Kubernetes resource quantity, such as 500m, 512Mi or 10Gi", types);
    }
  }

  private record HeapType() implements ValueType.Scalar<Integer> {
    private static final String SYNTAX = "([0-9]{1,7}) ?([mMgG])(?:iB?)?";

    @Override
    public Optional<Integer> parse(YamlScalar scalar, Findings findings) {
      Matcher matcher = Pattern.compile(SYNTAX).matcher(scalar.text());
      int size = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
      boolean giga = matcher.matches() && matcher.group(2).equalsIgnoreCase("g");
      if (size == 0 || giga && size > 1024) {
        return ValueTypes.reportInvalid(
            scalar,
            description(),
            "write a whole number with the unit m, g, Mi or Gi",
            WRONG_TYPE,
            findings);
      }
      return Optional.of(giga ? size * 1024 : size);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("type", "string", "pattern", "^" + SYNTAX + "$");
    }

    @Override
    public String description() {
      return "a JVM heap size such as 512m or 2g";
    }
  }

  private record ConfigPropertiesType() implements ValueType<Map<String, Option>> {
    private static final Pattern OPTION_NAME = Pattern.compile("[A-Za-z0-9_.$-]{1,200}");

    @Override
    public Optional<Map<String, Option>> read(YamlNode node, Findings findings) {
      if (!(node instanceof YamlMap map)) {
        return ValueTypes.reportWrongType(node, description(), findings);
      }
      Map<String, Option> options = new TreeMap<>();
      for (YamlMap.Entry entry : map.entries()) {
        String name = entry.name();
        if (!OPTION_NAME.matcher(name).matches()) {
          findings.add(
              WRONG_TYPE,
              entry.keyLocation(),
              "\"%s\" is not the name of a Kafka config property"
                  .formatted(Texts.shortenForDisplay(name)),
              "");
          continue;
        }
        Optional<String> text = readPropertyValue(name, entry.value(), findings)
            .flatMap(value ->
                new ConfigValue(name, value, entry.value().location(), findings).toPropertyText());
        if (text.isPresent()) {
          options.put(
              name, new Option(text.get(), entry.keyLocation(), entry.value().location()));
        }
      }
      return Optional.of(options);
    }

    private static Optional<String> readPropertyValue(
        String name, YamlNode node, Findings findings) {
      if (node instanceof YamlScalar scalar && !scalar.isNull()) {
        return Optional.of(scalar.text());
      }
      if (node instanceof YamlList list
          && list.items().stream().allMatch(i -> i instanceof YamlScalar s && !s.isNull())) {
        return Optional.of(String.join(
            ",", list.items().stream().map(item -> ((YamlScalar) item).text()).toList()));
      }
      String help = node instanceof YamlMap map ? ShapeHelp.forNestedProperty(name, map) : "";
      return ValueTypes.reportWrongType(node, "a single value or a list", help, findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      Map<String, Object> scalar = Map.of("type", List.of("string", "number", "boolean"));
      Map<String, Object> list = Map.of("type", "array", "items", scalar);
      List<Object> values =
          partial ? List.of(scalar, list, Map.of("type", "null")) : List.of(scalar, list);
      return Map.of("type", "object", "additionalProperties", Map.of("anyOf", values));
    }

    @Override
    public String description() {
      return "a map of Kafka config properties";
    }
  }
}
