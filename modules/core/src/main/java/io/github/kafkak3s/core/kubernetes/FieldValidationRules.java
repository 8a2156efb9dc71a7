package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The API server's validation rules beyond field types: required fields, enumerations, numeric
 * ranges and string formats. Immutable.
 */
public final class FieldValidationRules {
  private static final String RESOURCE = "values.txt";
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");
  private static final Pattern OCTAL = Pattern.compile("0[0-7]+");

  /**
   * The constraints on one field.
   *
   * @param field the field name
   * @param isRequired whether the field is required
   * @param choices the allowed values, or prefixes ending in an asterisk; empty to allow any
   * @param min the minimum value
   * @param max the maximum value
   * @param syntax the format of a string, of each list item, or of a map's labels
   */
  public record FieldConstraint(
      String field,
      boolean isRequired,
      List<String> choices,
      long min,
      long max,
      Optional<FieldSyntax> syntax) {
    /**
     * Returns why a value is not an allowed choice or is out of range. Syntax is not checked here.
     */
    public Optional<String> validationError(String value) {
      if (!choices.isEmpty() && choices.stream().noneMatch(each -> matchesChoice(value, each))) {
        return Optional.of("is not one of " + String.join(", ", choices).replace('*', '…'));
      }
      if (min == Long.MIN_VALUE || !NUMBER.matcher(value).matches()) {
        return Optional.empty();
      }
      // Parse a number with a leading zero as octal, as YAML 1.1 does for file modes such as 0755.
      int radix = OCTAL.matcher(value).matches() ? 8 : 10;
      long number = Long.parseLong(value, radix);
      if (min <= number && number <= max) {
        return Optional.empty();
      }
      return Optional.of(
          max == Long.MAX_VALUE
              ? "is less than " + min
              : "is not between %s and %s".formatted(min, max));
    }

    private static boolean matchesChoice(String value, String choice) {
      return choice.endsWith("*")
          ? value.startsWith(choice.substring(0, choice.length() - 1))
          : value.equals(choice);
    }
  }

  /**
   * The constraints on the fields of one type.
   *
   * @param fields the per-field constraints
   * @param exactlyOneOf fields of which exactly one must be set
   * @param atLeastOneOf fields of which at least one must be set
   * @param conflicts field combinations that are rejected
   */
  public record TypeConstraints(
      List<FieldConstraint> fields,
      List<String> exactlyOneOf,
      List<String> atLeastOneOf,
      List<FieldConflict> conflicts) {
    private static final TypeConstraints NONE =
        new TypeConstraints(List.of(), List.of(), List.of(), List.of());

    public boolean requiresAnyField() {
      return !exactlyOneOf.isEmpty()
          || !atLeastOneOf.isEmpty()
          || fields.stream().anyMatch(FieldConstraint::isRequired);
    }
  }

  private static final Map<String, TypeConstraints> CONSTRAINTS_BY_TYPE = readConstraints();

  private FieldValidationRules() {}

  /** Returns the constraints for an {@link ApiFields} type. */
  public static TypeConstraints constraintsFor(ApiFields.Type type) {
    return CONSTRAINTS_BY_TYPE.getOrDefault(type.name(), TypeConstraints.NONE);
  }

  /** Returns whether a value is missing or empty, which the API server treats alike. */
  public static boolean isMissingOrEmpty(YamlNode node) {
    return node == null
        || node instanceof YamlScalar && node.textAt().isEmpty()
        || node instanceof YamlList list && list.items().isEmpty()
        || node instanceof YamlMap map && map.entries().isEmpty();
  }

  private static Map<String, TypeConstraints> readConstraints() {
    Map<String, TypeConstraints> types = new HashMap<>();
    String text = Resources.readText(FieldValidationRules.class, RESOURCE);
    for (String type : text.substring(text.indexOf("\ntype ")).split("\ntype ")) {
      String[] lines = type.split("\n ?");
      List<FieldConflict> conflicts = new ArrayList<>();
      List<FieldConstraint> fields = new ArrayList<>();
      List<String> one = List.of();
      List<String> some = List.of();
      for (int i = 1; i < lines.length; i++) {
        List<String> words = List.of(lines[i].split(" "));
        switch (words.get(0)) {
          case "one" -> one = parseChoices(words.get(1));
          case "some" -> some = parseChoices(words.get(1));
          case "reject" -> conflicts.add(FieldConflict.parse(lines[i]));
          default -> fields.add(parseFieldConstraint(words));
        }
      }
      types.put(
          lines[0], new TypeConstraints(List.copyOf(fields), one, some, List.copyOf(conflicts)));
    }
    return types;
  }

  private static FieldConstraint parseFieldConstraint(List<String> tokens) {
    boolean isRequired = tokens.contains("required");
    String last = tokens.get(tokens.size() - 1);
    List<String> choices = List.of();
    long min = Long.MIN_VALUE;
    long max = Long.MAX_VALUE;
    Optional<FieldSyntax> syntax = Optional.empty();
    int range = last.indexOf("..");
    if (range > 0) {
      min = Long.parseLong(last.substring(0, range));
      max = last.endsWith("..") ? max : Long.parseLong(last.substring(range + 2));
    } else if (!last.equals("required")) {
      syntax = FieldSyntax.of(last);
      choices = syntax.isPresent() ? choices : parseChoices(last);
    }
    return new FieldConstraint(tokens.get(0), isRequired, choices, min, max, syntax);
  }

  private static List<String> parseChoices(String text) {
    return List.of(text.split("\\|"));
  }
}
