package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds objects that are probably in the wrong namespace. An object is misplaced if no workload in
 * its own namespace uses it, but a workload in another namespace refers to its name. An object with
 * the same name in another environment is not misplaced, because that environment uses it. The
 * index of misplaced objects is built on first use.
 */
final class MisplacedObjects {
  private final ManifestModel bundle;
  private Map<String, K8sObject> found;

  MisplacedObjects(ManifestModel bundle) {
    this.bundle = bundle;
  }

  /** Returns the object in another namespace that a reference probably intends. */
  Optional<K8sObject> findIntendedObject(ObjectReference reference) {
    if (found == null) {
      found = indexMisplacedObjects();
    }
    return Optional.ofNullable(found.get(indexKey(reference.kind(), reference.name())));
  }

  private Map<String, K8sObject> indexMisplacedObjects() {
    Map<String, Set<String>> needed = new HashMap<>();
    for (Workload workload : bundle.workloads()) {
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        needed
            .computeIfAbsent(indexKey(reference.kind(), reference.name()), key -> new HashSet<>())
            .add(workload.object().namespace());
      }
    }
    Map<String, K8sObject> misplaced = new HashMap<>();
    for (K8sObject object : bundle.set().objects()) {
      String key = indexKey(object.kind(), object.name());
      Set<String> namespaces = needed.getOrDefault(key, Set.of());
      // Treat a missing namespace as a match, because an object or workload without a namespace may
      // be deployed to any namespace.
      boolean isNeeded = namespaces.contains(object.namespace())
          || namespaces.contains("")
          || object.namespace().isEmpty() && !namespaces.isEmpty();
      if (!isNeeded && !object.isReplicatedByController()) {
        misplaced.putIfAbsent(key, object);
      }
    }
    return misplaced;
  }

  private static String indexKey(String kind, String name) {
    return kind + "/" + name;
  }
}
