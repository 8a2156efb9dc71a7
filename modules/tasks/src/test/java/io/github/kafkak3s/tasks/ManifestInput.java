package io.github.kafkak3s.tasks;

import io.github.kafkak3s.Choices;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.manifests.LintContext;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A fuzz input for {@code lint}: manifests and lint settings.
 *
 * @param files the content of each file, keyed by path
 * @param context the lint context, such as the target nodes
 * @param settings the rule overrides
 * @param output a number that selects the report format
 * @param baseline the random choices used to mutate the baseline file; empty to run without a
 *     baseline
 */
record ManifestInput(
    SortedMap<String, byte[]> files,
    LintContext context,
    LintSettings settings,
    int output,
    Optional<Choices> baseline) {}
