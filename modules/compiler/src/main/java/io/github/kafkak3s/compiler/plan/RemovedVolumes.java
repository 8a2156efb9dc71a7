package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the removed objects whose pruning can delete a volume, such as the PVC of the backups. */
final class RemovedVolumes {
  private static final Set<String> KINDS =
      Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace");
  private static final String FLUX_PRUNE_ANNOTATION = "kustomize.toolkit.fluxcd.io/prune";

  private final Set<String> unprotectedNames;

  RemovedVolumes(IndexedBundle before) {
    unprotectedNames = before.objects().values().stream()
        .filter(object -> KINDS.contains(object.kind()) && !isProtected(object))
        .map(K8sObject::displayName)
        .collect(Collectors.toSet());
  }

  /**
   * Moves the removal of such an object to "Deletes records". Returns other changes as they are.
   */
  Change classify(Change change) {
    if (change.action() != Change.Action.DELETE
        || change.name().filter(unprotectedNames::contains).isEmpty()) {
      return change;
    }
    return new Change(
        Change.Section.DELETES_RECORDS,
        change.action(),
        change.subject(),
        change.name(),
        List.of(Detail.of("volume", "pruning it can delete its data, including any backups")));
  }

  private static boolean isProtected(K8sObject object) {
    return object.hasSyncOption("Prune=false")
        && "disabled".equals(object.annotations().get(FLUX_PRUNE_ANNOTATION));
  }
}
