package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Pool;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The extension points through which {@code compiler.legacy} turns the current output into the
 * output of an older bundle. The default methods change nothing.
 */
public interface LegacyOutputHooks {
  LegacyOutputHooks NONE = new LegacyOutputHooks() {};

  /** Receives objects whose names get a content hash as a suffix. */
  interface HashedObjectSink {
    /** Adds the object to the bundle and returns its full name. */
    String add(HasMetadata object);
  }

  /** Returns the description of a jar for the header of its file. */
  default Optional<String> jarDescription(String fileName, Optional<String> current) {
    return current;
  }

  /** Returns false if an object whose name would get a content hash keeps its plain name. */
  default boolean hashesNameOf(HasMetadata object) {
    return true;
  }

  /** Returns the provisioner's desired state, in parts that each fit into a ConfigMap. */
  default List<String> stateParts(String state) {
    return StateParts.split(state);
  }

  /** Returns the keys of the scripts in a pool's ConfigMap whose change restarts the pods. */
  default List<String> scriptsInChecksum() {
    return List.of();
  }

  /** Returns the keys of the {@link MembershipAnnotations} that the admission policy reads. */
  default Set<String> membershipAnnotations() {
    return MembershipAnnotations.ALL_KEYS;
  }

  /** Returns whether a patched variable is appended to the same variable in a command. */
  default boolean appendsPatchedVariables() {
    return true;
  }

  /** Returns whether the bundle contains the object. */
  default boolean includes(HasMetadata object) {
    return true;
  }

  /**
   * Modifies an object before the user's patches are applied.
   *
   * @param pool the pool, if the object is a pool's ConfigMap or StatefulSet
   */
  default void adjustBeforePatches(HasMetadata object, Optional<Pool> pool) {}

  /**
   * Adds objects in place of the provisioner's Deployment if the bundle needs them, and returns
   * whether the Deployment was replaced.
   */
  default boolean replaceProvisioner(HashedObjectSink objects) {
    return false;
  }

  /** Returns whether Argo CD must prune an object of the given kind last. */
  default boolean isPrunedLast(String kind) {
    return AdmissionPolicyRenderer.KINDS_PRUNED_LAST.contains(kind);
  }
}
