package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.Rule;

/**
 * A step that a GitOps sync cannot perform and the user must do in the running cluster.
 *
 * @param rule the rule whose page documents the step
 * @param what the instruction, including when and why
 * @param command the command to run; empty if the step takes more than one
 * @param needsOtherSecrets whether the command creates Secrets that must match the cluster's
 *     existing Secrets
 */
public record ManualStep(Rule rule, String what, String command, boolean needsOtherSecrets) {}
