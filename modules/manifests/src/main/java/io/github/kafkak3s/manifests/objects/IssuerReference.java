package io.github.kafkak3s.manifests.objects;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The {@code issuerRef} of a cert-manager Certificate, with cert-manager's defaults applied.
 *
 * @param namespace the namespace of the Certificate
 */
public record IssuerReference(String group, String kind, String name, String namespace) {
  /**
   * The shortest CA lifetime that the {@code lint} and {@code status} goals accept for an issuer.
   */
  public static final Duration MIN_CA_LIFETIME = Duration.ofDays(365);

  private static final String CERT_MANAGER_API_GROUP = "cert-manager.io";

  public static IssuerReference of(K8sObject certificate) {
    String group = certificate.node().textAt("spec", "issuerRef", "group");
    String kind = certificate.node().textAt("spec", "issuerRef", "kind");
    return new IssuerReference(
        group.isEmpty() ? CERT_MANAGER_API_GROUP : group,
        kind.isEmpty() ? "Issuer" : kind,
        certificate.node().textAt("spec", "issuerRef", "name"),
        certificate.namespace());
  }

  /** Returns whether a controller other than cert-manager implements the issuer. */
  public boolean isExternal() {
    return !group.equals(CERT_MANAGER_API_GROUP);
  }

  public boolean isClusterIssuer() {
    return kind.equals("ClusterIssuer");
  }

  /**
   * Returns the referenced Issuer or ClusterIssuer. Always returns empty for an external issuer.
   */
  public Optional<K8sObject> findIn(List<K8sObject> objects) {
    return objects.stream()
        .filter(each ->
            !isExternal() && each.hasKind(kind) && each.group().equals(CERT_MANAGER_API_GROUP))
        .filter(each -> each.name().equals(name))
        .filter(
            each -> isClusterIssuer() || K8sObject.mayBeSameNamespace(each.namespace(), namespace))
        .findFirst();
  }
}
