package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.IMMUTABLE_CHANGE;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.SecretSource;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Collects the objects that a change removes from a bundle. {@code kubectl apply} leaves them in
 * the cluster.
 */
final class RemovedObjects {
  /**
   * Kinds that are never suggested for deletion, because that would also delete records or
   * third-party objects.
   */
  private static final Set<String> PROTECTED_KINDS =
      Set.of("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim");

  private static final String ADMISSION_POLICY_KIND = "ValidatingAdmissionPolicy";

  /**
   * A shell command that waits up to a minute until a StatefulSet may be deleted. The wait is
   * needed because the API server loads a changed admission policy asynchronously, and the old
   * policy still protects a removed pool.
   */
  private static final String AWAIT_POLICY_COMMAND =
      "for try in $(seq 30); do kubectl -n %s delete statefulset/%s --dry-run=server --ignore-not-found >/dev/null 2>&1 && break; sleep 2; done; ";

  private final Map<String, Set<String>> byNamespace = new TreeMap<>();
  private String awaitPolicy = "";

  void collectRemovals(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
    Map<String, K8sObject> gone = before.objects();
    gone.keySet().removeAll(after.objects().keySet());
    Set<String> needed = after.missingSecretNames();
    boolean hasPolicy =
        after.objects().values().stream().anyMatch(object -> object.hasKind(ADMISSION_POLICY_KIND));
    for (K8sObject object : gone.values()) {
      if (object.hasKind(ADMISSION_POLICY_KIND)) {
        // The admission policy rejects manifests that no longer include it, so a sync fails before
        // it can delete the policy. The user must delete it manually.
        breaking.addStep(
            IMMUTABLE_CHANGE,
            "after you push this change to Git, delete the ValidatingAdmissionPolicy yourself and"
                + " then sync again. As long as the policy exists, it makes the API server reject the "
                + "new manifests",
            ("kubectl patch %1$sbinding,%1$s %2$s --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"
                    + " && kubectl delete %1$sbinding,%1$s %2$s")
                .formatted(ADMISSION_POLICY_KIND.toLowerCase(Locale.ROOT), object.name()));
      }
      if (hasPolicy && object.hasKind("StatefulSet")) {
        awaitPolicy = AWAIT_POLICY_COMMAND.formatted(object.namespace(), object.name());
      }
      boolean isNeeded = SecretSource.findAllIn(object).stream()
          .anyMatch(secret -> needed.contains(secret.name()));
      if (!isNeeded
          && !PROTECTED_KINDS.contains(object.kind())
          && !deletesItsPvcs(object)
          && !object.kind().startsWith(ADMISSION_POLICY_KIND)) {
        byNamespace
            .computeIfAbsent(object.namespace(), any -> new TreeSet<>())
            .add(object.kind().toLowerCase(Locale.ROOT) + "/" + object.name());
      }
    }
  }

  private static boolean deletesItsPvcs(K8sObject object) {
    return object
        .node()
        .textAt("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")
        .equals("Delete");
  }

  /** Returns the command that deletes the removed objects, or an empty string if there are none. */
  String deleteCommand() {
    return byNamespace.entrySet().stream()
        .map(each -> "kubectl %sdelete %s"
            .formatted(
                each.getKey().isEmpty() ? "" : "-n " + each.getKey() + " ",
                String.join(" ", each.getValue())))
        .collect(Collectors.joining("; ", awaitPolicy, ""));
  }
}
