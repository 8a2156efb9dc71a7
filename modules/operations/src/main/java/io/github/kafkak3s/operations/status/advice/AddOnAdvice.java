package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.problem.Help;
import java.util.Map;
import java.util.stream.Stream;

/** Advice on the add-ons whose CRDs must be installed before the manifests can be applied. */
public final class AddOnAdvice {
  private static final Map<String, String> ADD_ON_BY_GROUP = Map.of(
      "bitnami.com", "Sealed Secrets",
      "cert-manager.io", "cert-manager",
      "external-secrets.io", "the External Secrets Operator",
      "gateway.networking.k8s.io", "the Gateway API",
      "monitoring.coreos.com", "the Prometheus Operator",
      "traefik.io", "Traefik");

  private AddOnAdvice() {}

  /** Returns a line of help for each kind of custom resource among the missing objects. */
  public static String forMissing(Stream<K8sObject> objects) {
    return Help.lines(objects
        .filter(object -> !ApiGroups.isBuiltIn(object.group()))
        .map(object ->
            "if applying fails with \"no matches for kind\" for %s, first install %s with its CRDs"
                .formatted(
                    object.kind(),
                    ADD_ON_BY_GROUP.getOrDefault(
                        object.group(), "the add-on for " + object.group())))
        .distinct()
        .toList());
  }
}
