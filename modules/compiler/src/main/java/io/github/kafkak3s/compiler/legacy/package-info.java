/**
 * Reproduces older output that differs too much for a condition in a renderer. Each class undoes a
 * {@link io.github.kafkak3s.compiler.version.Feature} in the rendered objects, and
 * {@link io.github.kafkak3s.compiler.legacy.DowngradeChain} applies the classes from newest to
 * oldest.
 */
package io.github.kafkak3s.compiler.legacy;
