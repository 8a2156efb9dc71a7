package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;

/** Finds the bundles in other directories whose pods use an object. */
public interface ImportingBundles {
  /** The instance for a bundle that has no siblings. */
  ImportingBundles NONE = object -> List.of();

  /** Returns the bundles that import an object, each including its imported objects. */
  List<ManifestSet> of(K8sObject object);
}
