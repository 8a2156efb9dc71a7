/**
 * Analyzes the start scripts of Kafka pods without executing them. Each script is simulated once
 * per pod, with that pod's name and environment. The interpreter supports the features that all
 * shells have in common, except for loops controlled by a counter. It also supports bash's
 * {@code [[ ]]}, {@code (a b)} and {@code ${a:1}}. Other constructs are reported as unsupported.
 *
 * <p>Within this package, a NUL character in a {@code String} marks an unknown part, since shell
 * strings cannot contain NUL. See {@link io.github.kafkak3s.manifests.shell.ShellText}.
 */
package io.github.kafkak3s.manifests.shell;
