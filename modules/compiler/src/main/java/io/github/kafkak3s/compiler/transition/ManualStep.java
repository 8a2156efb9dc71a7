package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.Rule;

/**
 * A step that a GitOps sync cannot perform, so the user must perform it in the running cluster.
 *
 * @param rule the rule whose page documents the step
 * @param instruction the instruction, including when and why to follow it
 * @param command the command to run; empty if the step needs more than one command
 * @param needsExistingSecrets whether the command creates Secrets that must match the cluster's
 *     existing Secrets
 */
public record ManualStep(
    Rule rule, String instruction, String command, boolean needsExistingSecrets) {}
