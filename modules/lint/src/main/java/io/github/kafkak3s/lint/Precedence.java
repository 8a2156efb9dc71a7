package io.github.kafkak3s.lint;

import java.util.Locale;

/**
 * Declares that a rule supersedes a less specific rule, whose overlapping findings are hidden.
 *
 * @param ruleId the ID of the less specific rule
 * @param scope the scope within which two findings count as overlapping
 */
public record Precedence(String ruleId, Scope scope) {
  /** The scope within which two findings overlap. */
  enum Scope {
    /** Findings overlap if they have the same file, line and JSON pointer. */
    VALUE,
    /** Findings overlap if they are in the same Kubernetes object. */
    OBJECT,
    /** Findings overlap if their objects belong to the same Kafka cluster. */
    CLUSTER,
    /**
     * Findings overlap if their host names belong to the same Service, because none of those names
     * resolves if the Service is missing.
     */
    SERVICE
  }

  /**
   * Parses a rule ID with an optional scope prefix, such as {@code object:KK3009}. The default
   * scope is {@link Scope#VALUE}.
   */
  static Precedence parse(String text) {
    int colon = text.indexOf(':');
    return new Precedence(
        text.substring(colon + 1),
        colon < 0 ? Scope.VALUE : Scope.valueOf(text.substring(0, colon).toUpperCase(Locale.ROOT)));
  }
}
