/**
 * Reproduces the output of older versions. {@link io.github.kafkak3s.compiler.legacy.OlderDefaults}
 * has their values and scripts. Differences in shape are undone in the rendered objects, and
 * {@link io.github.kafkak3s.compiler.legacy.DowngradeChain} applies those classes from newest to
 * oldest.
 */
package io.github.kafkak3s.compiler.legacy;
