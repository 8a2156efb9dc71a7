package io.github.kafkak3s.manifests.objects;

import java.util.regex.Pattern;

/** Determines how a changed Job reaches the cluster, given that its pod template is immutable. */
public record JobUpdates(K8sObject job) {
  public static final String FLUX_FORCE_ANNOTATION = "kustomize.toolkit.fluxcd.io/force";

  private static final String ARGO_CD_HOOK_ANNOTATION = "argocd.argoproj.io/hook";
  private static final Pattern NAME_WITH_HASH = Pattern.compile(".*-(?=[a-z]*[0-9])[a-z0-9]{6,}");

  /** Returns whether Argo CD or Flux deletes the Job and creates it again. */
  public boolean isRecreatedOnSync() {
    String hook = job.annotations().getOrDefault(ARGO_CD_HOOK_ANNOTATION, "");
    return !hook.isEmpty() && !hook.equals("Skip")
        || job.hasSyncOption("Replace=true")
        || job.hasSyncOption("Force=true")
        || job.annotations().getOrDefault(FLUX_FORCE_ANNOTATION, "").equalsIgnoreCase("enabled");
  }

  /** Returns whether the name ends with a hash of at least six characters, including a digit. */
  public boolean hasHashedName() {
    return NAME_WITH_HASH.matcher(job.name()).matches();
  }

  /** Returns whether the old Job stays under the same name, so that an update is rejected. */
  public boolean needsManualReplacement() {
    return !isRecreatedOnSync()
        && !hasHashedName()
        && !job.name().isEmpty()
        && !job.annotations().containsKey("helm.sh/hook")
        && job.node().at("spec", "ttlSecondsAfterFinished") == null;
  }
}
