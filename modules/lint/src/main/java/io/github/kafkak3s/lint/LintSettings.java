package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The lint settings of one kafka.yaml.
 *
 * @param rules the rule overrides, keyed by rule ID or slug
 * @param failOn the lowest severity that fails the build, or empty if the build never fails
 * @param ignoredInfos the IDs of rules whose info findings require no action in this project. These
 *     findings are hidden unless an override sets a severity
 * @param isCompiled whether the manifests were compiled from kafka.yaml. If so, info findings about
 *     choices that the compiler makes on purpose are also hidden
 */
public record LintSettings(
    Map<String, SeverityOverride> rules,
    Optional<Severity> failOn,
    Set<String> ignoredInfos,
    boolean isCompiled) {
  /** The default settings: no rule overrides, and errors fail the build. */
  public static final LintSettings DEFAULT =
      new LintSettings(Map.of(), Optional.of(Severity.ERROR));

  /**
   * An override that disables a rule or changes its severity.
   *
   * @param severity the new severity, or empty if the rule is disabled
   * @param reason the user's justification
   * @param location the location of the override
   */
  public record SeverityOverride(
      Optional<Severity> severity, String reason, SourceLocation location) {}

  public LintSettings {
    rules = Collections.unmodifiableMap(new TreeMap<>(rules));
    ignoredInfos = Set.copyOf(ignoredInfos);
  }

  /** Creates settings that report all info findings. */
  public LintSettings(Map<String, SeverityOverride> rules, Optional<Severity> failOn) {
    this(rules, failOn, Set.of(), false);
  }

  /** Returns a copy with a different failure threshold. */
  public LintSettings withFailOn(Optional<Severity> threshold) {
    return new LintSettings(rules, threshold, ignoredInfos, isCompiled);
  }

  /** Returns whether any override sets a rule's severity to error. */
  public boolean raisesAnyRuleToError() {
    for (SeverityOverride decision : rules.values()) {
      if (decision.severity().equals(Optional.of(Severity.ERROR))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a finding of this severity fails the build. */
  public boolean failsBuild(Severity severity) {
    return failOn.isPresent() && severity.compareTo(failOn.get()) <= 0;
  }
}
