/**
 * Reproduces the output of older plugin versions for committed bundles.
 *
 * <p>The renderers produce only the current output. Each {@code Before…} class undoes the changes
 * of one {@link io.github.kafkak3s.compiler.cluster.Defaults.Level}, and
 * {@link io.github.kafkak3s.compiler.legacy.OlderDefaults} applies these classes from the newest
 * level down to the level of the bundle.
 *
 * <p>To change what an existing kafka.yaml compiles to, change the renderer and undo the change in
 * the class of the newest level, provided that level has not been released. A change of the
 * provisioner is undone in {@code ReleasedProvisioner} instead, because a bundle gets the current
 * provisioner without restarting Kafka. {@code ReleasedBundlesTest} verifies every byte.
 */
package io.github.kafkak3s.compiler.legacy;
