package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.ReadCountingCharSequence;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the objects that a patch or replacement applies to.
 *
 * @param target the {@code target} of a patch, or the {@code select}, {@code reject} or
 *     {@code source} of a replacement
 */
record KustomizeTarget(YamlNode target) {
  private static final List<String> SELECTOR_FIELDS = List.of(
      "group", "version", "kind", "namespace", "name", "labelSelector", "annotationSelector");
  private static final Pattern REQUIREMENT_SEPARATOR = Pattern.compile(",(?![^()]*+\\))");

  /**
   * Matches a selector requirement: {@code !key}, {@code key}, {@code key=a}, {@code key!=a} or
   * {@code key notin (a,b)}.
   */
  private static final Pattern REQUIREMENT =
      Pattern.compile("(!?)\\s*+([\\w./-]++)\\s*+(?:(==?|!=|in|notin)\\s*+\\(?([^()]*+)\\)?)?");

  private static final int MAX_REGEX_STEPS = 20_000;

  /**
   * Returns whether the whole text matches a regular expression. An empty expression matches any
   * text.
   *
   * @throws IllegalArgumentException if the expression is invalid or too complex
   */
  static boolean matchesRegex(String pattern, String text) {
    // Reject complex patterns up front. Alternations and counted groups can backtrack without
    // reading any input, so the step limit would not stop them.
    if (pattern.length() + text.length() > 1_000
        || pattern.chars().filter(c -> c == '|' || c == '(').count() > 30
        || pattern.contains("){")) {
      throw new IllegalArgumentException("too complex");
    }
    return pattern.isEmpty()
        || Pattern.matches(pattern, ReadCountingCharSequence.withReadLimit(text, MAX_REGEX_STEPS));
  }

  /**
   * Returns whether a patch targets the object. Patterns match its original or its current name.
   */
  boolean matchesPatchTarget(BuiltResource resource) {
    K8sObject now = resource.object();
    K8sObject first = resource.before.isEmpty() ? now : resource.before.get(0);
    return fieldMatches("kind", now.kind())
        && fieldMatches("group", now.group())
        && fieldMatches("version", BuiltResource.apiVersionWithoutGroup(now))
        && (fieldMatches("name", now.name()) || fieldMatches("name", first.name()))
        && (fieldMatches("namespace", BuiltResource.effectiveNamespace(now))
            || fieldMatches("namespace", BuiltResource.effectiveNamespace(first)))
        && matchesSelectors(now);
  }

  private boolean fieldMatches(String field, String text) {
    return matchesRegex(target.textAt(field), text);
  }

  /**
   * Returns whether an object matches the kind, name and namespace. Omitted fields match anything.
   */
  boolean matchesIdentity(K8sObject object) {
    String namespace = target.textAt("namespace");
    // If the selector is the objref field of a Kustomize variable, the apiVersion of the object
    // must match too.
    boolean isOfVariable = target.pointer().endsWith("/objref") && target.at("version") == null;
    return FieldSpecs.appliesTo(target, object)
        && (!isOfVariable || target.textAt("apiVersion").equals(object.node().textAt("apiVersion")))
        && List.of("", object.name()).contains(target.textAt("name"))
        && List.of("", BuiltResource.effectiveNamespace(object)).contains(namespace);
  }

  boolean matchesSelectors(K8sObject object) {
    return matchesLabelSelector(target.textAt("labelSelector"), object.labels())
        && matchesLabelSelector(target.textAt("annotationSelector"), object.annotations());
  }

  private static boolean matchesLabelSelector(String selector, Map<String, String> labels) {
    CharSequence text = ReadCountingCharSequence.withReadLimit(selector, MAX_REGEX_STEPS);
    for (String part : selector.isBlank() ? new String[0] : REQUIREMENT_SEPARATOR.split(text)) {
      Matcher requirement = REQUIREMENT.matcher(part.strip());
      if (!requirement.matches()) {
        throw new IllegalArgumentException("no selector");
      }
      String value = labels.get(requirement.group(2));
      String operator = requirement.group(3) == null ? requirement.group(1) : requirement.group(3);
      boolean isMet = requirement.group(4) == null
          ? value != null
          : Stream.of(requirement.group(4).split(","))
              .anyMatch(one -> one.strip().equals(value));
      if (isMet == (operator.startsWith("!") || operator.equals("notin"))) {
        return false;
      }
    }
    return true;
  }

  /** Formats the selector for messages, such as {@code kind Deployment, name kafka}. */
  @Override
  public String toString() {
    return SELECTOR_FIELDS.stream()
        .filter(field -> !target.textAt(field).isEmpty())
        .map(field -> field + " " + Texts.shortenForDisplay(target.textAt(field)))
        .collect(Collectors.joining(", "));
  }
}
