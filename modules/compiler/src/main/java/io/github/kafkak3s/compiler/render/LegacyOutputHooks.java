package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Pool;
import java.util.Optional;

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

  /** Returns the text that replaces the description of a jar in the header of its file. */
  default Optional<String> jarDescription(String fileName) {
    return Optional.empty();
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
