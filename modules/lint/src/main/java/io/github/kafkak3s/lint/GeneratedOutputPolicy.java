package io.github.kafkak3s.lint;

import java.util.Map;

/**
 * Describes how a rule applies to manifests that are compiled from kafka.yaml.
 *
 * @param field the kafka.yaml field to change if the reported value cannot be traced back to a
 *     field, or an empty string
 * @param help the help text to show instead of the rule's usual advice if kafka.yaml has no field
 *     for following that advice, or an empty string
 * @param isIgnored whether to hide the rule's info findings, because the output is intentional or
 *     cannot be configured yet
 */
public record GeneratedOutputPolicy(String field, String help, boolean isIgnored) {
  /** The default: the rule treats generated manifests like any others. */
  public static final GeneratedOutputPolicy DEFAULT = new GeneratedOutputPolicy("", "", false);

  /** Reads the policy from the attributes of a row in the rule table. */
  static GeneratedOutputPolicy of(Map<String, String> attributes) {
    return new GeneratedOutputPolicy(
        attributes.getOrDefault("yaml-field", ""),
        attributes.getOrDefault("yaml-help", ""),
        attributes.containsKey("yaml-ignored"));
  }
}
