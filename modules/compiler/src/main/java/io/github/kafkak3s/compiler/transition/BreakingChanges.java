package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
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

  /** Returns the command that shows the state of this environment's running cluster. */
  String statusCommand() {
    return "mvn kafka-k3s:status" + environmentOption();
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
   * Records the removal of drained brokers for the admission policy, if the policy needs it.
   *
   * @param isKnownToPolicy whether the policy can see the drain on the deployed objects
   */
  void recordDrainedRemoval(boolean isKnownToPolicy) {
    String id = TransitionRules.BROKER_REMOVED.id();
    if (accepted.contains(id)) {
      newlyAccepted.add(id);
    } else if (!isKnownToPolicy) {
      newlyAccepted.add(AcceptedChanges.DRAINED_REMOVAL);
    }
  }

  /** Returns whether the user accepts a rule, in this run or in the new manifests. */
  boolean isAccepted(Rule rule) {
    return accepted.contains(rule.id()) || inManifests.contains(rule.id());
  }

  /**
   * Reports a breaking change at its location in the committed manifest, and returns whether the
   * change is rejected.
   */
  boolean reportChange(Rule rule, SourceLocation location, String message, String help) {
    return report(rule, location, message, help, acceptSentence("To continue anyway", rule));
  }

  /**
   * Reports a change of a value that the disks store. Such a change is right if the committed value
   * never matched the disks, as after a reinstallation on existing volumes.
   *
   * @param value the stored value, such as "cluster id"
   */
  void reportStoredValueChange(
      Rule rule, SourceLocation location, String message, String help, String value) {
    String condition =
        "Keep your change only if \"%s\" shows that the disks already have the new %s"
            .formatted(statusCommand(), value);
    report(rule, location, message, help, condition + ". " + acceptSentence("In that case", rule));
  }

  /** Reports a change that is safe only after the user runs a command in the cluster. */
  void reportChangeNeedingCommand(
      Rule rule, SourceLocation location, String message, String help, String command) {
    String accept = acceptSentence("After that, or if the cluster is not deployed yet", rule);
    report(
        rule,
        location,
        message,
        help,
        accept + ". The command for the running cluster is: " + command);
  }

  private static String acceptSentence(String condition, Rule rule) {
    return condition + ", run the generate goal with -Dkafka-k3s.accept=" + rule.id();
  }

  private boolean report(
      Rule rule, SourceLocation location, String message, String help, String howToAccept) {
    boolean isError = rule.severity() == Severity.ERROR;
    if (isAccepted(rule)) {
      if (isError && !inManifests.contains(rule.id())) {
        newlyAccepted.add(rule.id());
      }
      return false;
    }
    String advice = environment.isEmpty()
        ? help
        : help + ". The affected environment in kafka.yaml is \"" + environment + "\"";
    findings.add(rule, location, message, isError ? advice + ". " + howToAccept : advice);
    return isError;
  }

  /** Adds a step that announces replica moves, with the command that waits for them. */
  void addReplicaMoveStep(String move) {
    addStep(
        TransitionRules.ROLLING_RESTART,
        move
            + ". To wait until the replicas have moved, run mvn kafka-k3s:status -Dkafka-k3s.wait=600"
            + environmentOption());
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
