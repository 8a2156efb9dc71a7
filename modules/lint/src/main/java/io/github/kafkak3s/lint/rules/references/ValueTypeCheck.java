package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.ApiFields.Shape;
import io.github.kafkak3s.core.kubernetes.Names;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the type of a YAML value the way the API server does when it decodes JSON. */
final class ValueTypeCheck {
  private static final Pattern SUBSTITUTION_VARIABLE =
      Pattern.compile("\\$\\{\\w+(?::?[-=][^}]*)?}");

  private ValueTypeCheck() {}

  /**
   * Describes the type error of a value, as a message fragment that follows the value itself.
   * Returns empty if the value is valid or null.
   */
  static Optional<String> findTypeError(String name, YamlNode node, Shape shape) {
    if (node instanceof YamlScalar scalar
        && (scalar.isNull() || containsSubstitutionVariable(scalar))) {
      return Optional.empty();
    }
    return switch (shape) {
      case ANY, TIME -> Optional.empty();
      case OBJECT, MAP -> node instanceof YamlMap ? Optional.empty() : Optional.of("not a map");
      case LIST -> node instanceof YamlList ? Optional.empty() : Optional.of("not a list");
      default ->
        node instanceof YamlScalar scalar
            ? findScalarTypeError(name, scalar, shape)
            : Optional.of("instead of a single value");
    };
  }

  /**
   * Returns whether a scalar contains a variable that Flux or envsubst replaces before the manifest
   * is applied.
   */
  static boolean containsSubstitutionVariable(YamlScalar scalar) {
    return scalar.text().contains("${")
        && SUBSTITUTION_VARIABLE.matcher(scalar.text()).find();
  }

  private static Optional<String> findScalarTypeError(String name, YamlScalar scalar, Shape shape) {
    if (shape == Shape.QUANTITY) {
      return findQuantityError(scalar.text());
    }
    Optional<ScalarTypes.Type> type = ScalarTypes.implicitType(scalar);
    boolean isNumber = type.equals(Optional.of(ScalarTypes.Type.NUMBER));
    boolean isBoolean = type.equals(Optional.of(ScalarTypes.Type.BOOLEAN));
    return switch (shape) {
      case TEXT, BYTES ->
        isNumber || isBoolean
            ? Optional.of(type.get().displayName() + " without quotes, not a string")
            : Optional.empty();
      case BOOLEAN -> isBoolean ? Optional.empty() : Optional.of("not true or false");
      case NUMBER -> isNumber ? Optional.empty() : Optional.of("not a number");
      case INTEGER ->
        isNumber && isWholeNumber(scalar.text())
            ? Optional.empty()
            : Optional.of(scalar.isPlain() ? "not an integer" : "a string, not an integer");
      case PORT ->
        isNumber && isWholeNumber(scalar.text())
            ? Optional.empty()
            : findIntOrStringError(name, scalar.text());
      default -> Optional.empty();
    };
  }

  private static boolean isWholeNumber(String text) {
    return text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0;
  }

  private static Optional<String> findQuantityError(String text) {
    if (Quantity.parse(text).isPresent()) {
      return Optional.empty();
    }
    boolean isWithByte = text.endsWith("B")
        && Quantity.parse(text.substring(0, text.length() - 1)).isPresent();
    return Optional.of(
        isWithByte
            ? "not a valid quantity. Remove the B from the unit"
            : "not a quantity such as 500m, 2, 512Mi or 10Gi");
  }

  private static Optional<String> findIntOrStringError(String name, String text) {
    if (name.equals("targetPort") && text.isEmpty()) {
      return Optional
          .empty(); // The API server treats an empty targetPort like 0 and defaults it to the
      // Service's port.
    }
    if (name.equals("port") || name.equals("targetPort")) {
      return Names.checkPortName(text).map(fault -> "not a valid port name (" + fault + ")");
    }
    boolean isPercentage = text.length() > 1
        && text.endsWith("%")
        && Digits.containsOnlyDigits(text.substring(0, text.length() - 1));
    return isPercentage
        ? Optional.empty()
        : Optional.of("neither an integer without quotes nor a percentage");
  }
}
