package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.manifests.bundle.CanonicalOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renders cert-manager Certificates. If Kafka reloads them, cert-manager and the issuer choose
 * their lifetime.
 */
public final class CertificateRenderer {

  /** Ten years, with a renewal after five, so that a routine restart loads the new certificate. */
  public static final Map<String, String> LONG_LIFETIME =
      Map.of("duration", "87600h0m0s", "renewBefore", "43800h0m0s");

  private CertificateRenderer() {}

  /** Renders the certificate shared by all Kafka nodes. */
  static GenericObject renderNodeCertificate(Cluster cluster, Security security) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("dnsNames", cluster.hostNames());
    if (!cluster.certificateIpAddresses().isEmpty()) {
      spec.put("ipAddresses", cluster.certificateIpAddresses());
    }
    // The certificate also needs "client auth", because Kafka nodes connect to each other as
    // clients.
    spec.put("usages", List.of("server auth", "client auth"));
    Optional<String> duration = security.issuer().flatMap(Security.Issuer::duration);
    if (duration.isPresent()) {
      spec.put("duration", duration.get());
    } else if (!cluster.reloadsCertificates()) {
      spec.putAll(LONG_LIFETIME);
    }
    return render(cluster, security, security.secretName(), cluster.name(), spec);
  }

  static GenericObject renderUserCertificate(Cluster cluster, Security security, String user) {
    Map<String, Object> spec = new LinkedHashMap<>(Map.of("usages", List.of("client auth")));
    return render(cluster, security, User.secretName(cluster.name(), user), user, spec);
  }

  /**
   * Returns the cert-manager Certificate for a client application. The resulting Secret also
   * contains the key and the certificate in one file, because Kafka's Java client requires that
   * format for a PEM keystore.
   */
  public static Map<String, Object> renderClientCertificate(
      Cluster cluster, String user, String namespace) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("usages", List.of("client auth"));
    spec.put("additionalOutputFormats", List.of(Map.of("type", "CombinedPEM")));
    GenericObject certificate = render(
        cluster,
        cluster.security().orElseThrow(),
        User.secretName(cluster.name(), user),
        user,
        spec);
    certificate.getMetadata().setNamespace(namespace);
    return CanonicalOrder.sortKeys(ObjectTree.of(certificate));
  }

  private static GenericObject render(
      Cluster cluster, Security security, String name, String subject, Map<String, Object> spec) {
    Security.Issuer issuer = security.issuer().orElseThrow();
    spec.put("secretName", name);
    spec.put("commonName", subject);
    // Request PKCS#8, because it is the only private key encoding that Kafka can read.
    spec.put("privateKey", Map.of("algorithm", "ECDSA", "encoding", "PKCS8", "size", 256));
    spec.put(
        "issuerRef", Map.of("group", issuer.group(), "kind", issuer.kind(), "name", issuer.name()));
    return GenericObject.createCustomResource(
        "cert-manager.io/v1", "Certificate", Labels.createMetadata(cluster, name), spec);
  }
}
