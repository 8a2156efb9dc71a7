/**
 * Reproduces the output of older plugin versions for committed bundles.
 *
 * <p>The renderers produce only the current output. Each {@code Before…} class undoes the changes
 * of one defaults version ({@link io.github.kafkak3s.compiler.cluster.Defaults.Level}), and
 * {@link io.github.kafkak3s.compiler.legacy.DowngradeChain} applies these classes from the newest
 * version down to the version of the bundle.
 *
 * <p>To change the output for an existing kafka.yaml, change the renderer and undo the change in
 * the class of the newest defaults version, provided that version has not been released. A bundle
 * can get the current programs without restarting Kafka, so make a change to their objects depend
 * on {@code Defaults.versionOf} instead. {@code ReleasedBundlesTest} verifies the older output byte
 * for byte.
 */
package io.github.kafkak3s.compiler.legacy;
