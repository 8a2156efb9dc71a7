package io.github.kafkak3s.compiler.render;

import java.util.HashMap;
import java.util.Map;

/**
 * Disables Flux variable substitution (spec.postBuild) on objects that it would corrupt. Flux
 * silently replaces <code>${…}</code> with nothing and {@code $$} with {@code $}.
 */
final class FluxSubstitutionOptOut {
  private static final String SUBSTITUTE_ANNOTATION = "kustomize.toolkit.fluxcd.io/substitute";

  private FluxSubstitutionOptOut() {}

  /** Adds the opt-out annotation if the object contains text that Flux would substitute. */
  static void disableSubstitutionIfNeeded(Map<String, Object> object) {
    // Base64 has no variables, and jars are most of a bundle's text.
    Map<String, Object> textFields = new HashMap<>(object);
    textFields.remove("binaryData");
    if (containsVariables(textFields)) {
      Annotations.addIfAbsent(object, SUBSTITUTE_ANNOTATION, "disabled");
    }
  }

  private static boolean containsVariables(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      return containsVariables(map.keySet()) || containsVariables(map.values());
    }
    if (tree instanceof Iterable<?> items) {
      for (Object item : items) {
        if (containsVariables(item)) {
          return true;
        }
      }
    }
    return tree instanceof String text && (text.contains("${") || text.contains("$$"));
  }
}
