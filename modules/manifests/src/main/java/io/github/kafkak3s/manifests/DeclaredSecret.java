package io.github.kafkak3s.manifests;

import java.util.Optional;
import java.util.Set;

/**
 * A Secret that kafka.yaml declares, and that is created outside the bundle.
 *
 * @param namespaces the namespaces that have the Secret
 * @param user the entry of {@code spec.users} whose credentials the Secret holds, if any
 * @param keys the keys that the {@code secrets} goal writes; empty if they are unknown
 */
public record DeclaredSecret(
    String name, Set<String> namespaces, Optional<String> user, Set<String> keys) {
  public DeclaredSecret {
    namespaces = Set.copyOf(namespaces);
    keys = Set.copyOf(keys);
  }

  /** Returns whether pods in the namespace, which may be unspecified, can use the Secret. */
  public boolean isAvailableIn(String namespace) {
    return namespace.isEmpty() || namespaces.contains(namespace);
  }
}
