package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/**
 * The Argo CD Application or Flux Kustomization that manages the cluster's objects.
 *
 * @param namespace the namespace of the Application or Kustomization
 * @param name the name of the Application or Kustomization
 */
public record GitOpsOwner(boolean isFlux, String namespace, String name) {
  private static final String FLUX_LABEL_PREFIX = "kustomize.toolkit.fluxcd.io/";
  private static final String ARGO_CD_TRACKING_ANNOTATION = "argocd.argoproj.io/tracking-id";
  private static final String ARGO_CD_NAMESPACE = "argocd";

  /** Detects Argo CD or Flux from the labels and annotations of the live objects. */
  static Optional<GitOpsOwner> detect(List<K8sObject> objects) {
    for (K8sObject object : objects) {
      String kustomization = object.labels().getOrDefault(FLUX_LABEL_PREFIX + "name", "");
      String application =
          object.annotations().getOrDefault(ARGO_CD_TRACKING_ANNOTATION, "").split(":")[0];
      if (!kustomization.isEmpty()) {
        String namespace =
            object.labels().getOrDefault(FLUX_LABEL_PREFIX + "namespace", "flux-system");
        return Optional.of(new GitOpsOwner(true, namespace, kustomization));
      }
      if (!application.isEmpty()) {
        return Optional.of(ofApplication(application));
      }
    }
    return Optional.empty();
  }

  /**
   * Parses a reference to an Argo CD Application.
   *
   * @param applicationReference the first part of a tracking id: {@code name}, or
   *     {@code namespace_name} for an Application outside Argo CD's namespace
   */
  public static GitOpsOwner ofApplication(String applicationReference) {
    int separator = applicationReference.indexOf('_');
    return new GitOpsOwner(
        false,
        separator < 0 ? ARGO_CD_NAMESPACE : applicationReference.substring(0, separator),
        applicationReference.substring(separator + 1));
  }

  /** Returns advice for finding out why a commit was not applied. */
  public String troubleshootingHint() {
    return "to see why " + (isFlux ? "Flux" : "Argo CD") + " has not applied the commit, run "
        + showErrorsCommand();
  }

  /** Returns the command that shows the errors of the Application or Kustomization. */
  public String showErrorsCommand() {
    return "kubectl -n " + namespace + " describe " + (isFlux ? "kustomization " : "application ")
        + name;
  }

  /** Returns the command that syncs the latest commit immediately. */
  public String syncCommand() {
    return isFlux
        ? "flux -n " + namespace + " reconcile kustomization " + name + " --with-source"
        : "argocd app sync " + (namespace.equals(ARGO_CD_NAMESPACE) ? "" : namespace + "/") + name;
  }
}
