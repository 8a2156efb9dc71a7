package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects breaking changes, which fail the build unless accepted by rule id, and the manual steps
 * that a change requires.
 */
final class BreakingChanges {
  private final String environment;
  private final Set<String> accepted;
  private final Findings findings;
  private final Set<String> inManifests = new TreeSet<>();
  private final Set<String> newlyAccepted = new TreeSet<>();
  private final List<ManualStep> steps = new ArrayList<>();

  /**
   * Creates an empty collector.
   *
   * @param environment the environment being compared; empty if kafka.yaml has no environments
   */
  BreakingChanges(String environment, Set<String> accepted, Findings findings) {
    this.environment = environment;
    this.accepted = accepted;
    this.findings = findings;
  }

  /** Returns the {@code -D} option that limits a goal to this environment, or an empty string. */
  String environmentOption() {
    return environment.isEmpty() ? "" : " -Dkafka-k3s.environment=" + environment;
  }

  /** Records the rule ids that the new manifests already list as accepted breaking changes. */
  void markAcceptedInManifests(Set<String> rules) {
    inManifests.addAll(rules);
  }

  /**
   * Returns the rule ids that the user accepted in this run and that the manifests do not list yet.
   */
  Set<String> newlyAcceptedRuleIds() {
    return newlyAccepted;
  }

  /**
   * Marks a safe change as accepted in the manifests, because the admission policy would otherwise
   * reject the change.
   */
  void recordAcceptedChangeForAdmissionPolicy(Rule rule) {
    if (!inManifests.contains(rule.id())) {
      newlyAccepted.add(rule.id());
    }
  }

  /**
   * Reports a breaking change at its location in the committed manifest, and returns whether the
   * change is rejected.
   */
  boolean reportChange(Rule rule, SourceLocation location, String message, String help) {
    return reportUnlessAccepted(rule, location, message, help, "to continue anyway");
  }

  /** Reports a change that is safe only after the user runs a command in the cluster. */
  void reportChangeNeedingCommand(Rule rule, SourceLocation location, String message, String help) {
    reportUnlessAccepted(
        rule, location, message, help, "once that is done, or if nothing runs yet");
  }

  private boolean reportUnlessAccepted(
      Rule rule, SourceLocation location, String message, String help, String when) {
    boolean isError = rule.severity() == Severity.ERROR;
    boolean isAccepted = accepted.contains(rule.id()) || inManifests.contains(rule.id());
    boolean isRejected = isError && !isAccepted;
    if (isError && isAccepted && !inManifests.contains(rule.id())) {
      newlyAccepted.add(rule.id());
    }
    if (!isAccepted) {
      String accept = "; %s: -Dkafka-k3s.accept=%s".formatted(when, rule.id());
      String where = environment.isEmpty() || help.isEmpty()
          ? help
          : help + " (in environments." + environment + ")";
      findings.add(rule, location, message, isRejected ? where + accept : where);
    }
    return isRejected;
  }

  /** Adds a manual step that has no single command to run. */
  void addStep(Rule rule, String instruction) {
    addStep(rule, instruction, "");
  }

  void addStep(Rule rule, String instruction, String command) {
    addStep(new ManualStep(rule, instruction, command, false));
  }

  /**
   * Adds a manual step. The step is dropped if its rule is only a warning and the user has accepted
   * that rule.
   */
  void addStep(ManualStep step) {
    Rule rule = step.rule();
    boolean isKnown = accepted.contains(rule.id()) && rule.severity() != Severity.ERROR;
    if (!isKnown && !steps.contains(step)) {
      steps.add(step);
    }
  }

  List<ManualStep> steps() {
    return List.copyOf(steps);
  }
}
