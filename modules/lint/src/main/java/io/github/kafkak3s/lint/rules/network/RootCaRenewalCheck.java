package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kubernetes.Durations;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.IssuerReference;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports a root CA that cert-manager replaces while clients still trust the old CA. Replacing an
 * intermediate CA is harmless, because Kafka sends the intermediate certificate together with the
 * server certificate.
 */
final class RootCaRenewalCheck {
  private RootCaRenewalCheck() {}

  /** Checks the root CA of a Kafka node's certificate, if the bundle contains the whole chain. */
  static void check(K8sObject certificate, ManifestModel bundle, Reporter reporter) {
    findRootCa(certificate, bundle.set().objects()).ifPresent(root -> checkRootCa(root, reporter));
  }

  private static void checkRootCa(K8sObject root, Reporter reporter) {
    String help = "set duration: 87600h and privateKey: {rotationPolicy: Never}";
    String duration = root.node().textAt("spec", "duration");
    // Only Never keeps the private key. Since cert-manager 1.18, rotationPolicy defaults to Always,
    // so an unset policy also replaces the key.
    if (!root.node().textAt("spec", "privateKey", "rotationPolicy").equals("Never")) {
      reporter
          .at(
              root,
              root.keyLocationOf("spec", "privateKey", "rotationPolicy"),
              "cert-manager generates a new key for the CA in %s at each renewal%s"
                  .formatted(
                      root.quotedName(), duration.isEmpty() ? ", which happens every 60 days" : ""))
          .impact(Impact.CANNOT_SERVE)
          .consequence("at the next renewal of Kafka's certificate, clients that trust the old CA"
              + " can no longer connect")
          .help(help);
    } else if (duration.isEmpty()
        || Durations.parseSeconds(duration).orElse(Long.MAX_VALUE)
            < IssuerReference.MIN_CA_LIFETIME.toSeconds()) {
      reporter
          .at(
              root,
              root.keyLocationOf("spec", "duration"),
              "the CA certificate that %s defines is valid for less than a year"
                  .formatted(root.quotedName()))
          .impact(Impact.CANNOT_SERVE)
          .consequence(
              "when the CA certificate in the clients' trust stores expires, clients that use OpenSSL or Go can no longer connect")
          .help(help);
    }
  }

  /**
   * Returns the root CA of a certificate. Follows the chain of {@code ca} issuers until it reaches
   * a Certificate with a {@code selfSigned} issuer.
   */
  private static Optional<K8sObject> findRootCa(K8sObject certificate, List<K8sObject> objects) {
    Set<K8sObject> visited = new HashSet<>();
    Optional<K8sObject> current = findIssuingCa(certificate, objects);
    while (current.isPresent() && visited.add(current.get())) {
      if (IssuerReference.of(current.get())
          .findIn(objects)
          .filter(issuer -> issuer.node().at("spec", "selfSigned") != null)
          .isPresent()) {
        return current;
      }
      current = findIssuingCa(current.get(), objects);
    }
    return Optional.empty();
  }

  /** Returns the Certificate that provides the Secret of a certificate's {@code ca} issuer. */
  private static Optional<K8sObject> findIssuingCa(K8sObject certificate, List<K8sObject> objects) {
    IssuerReference reference = IssuerReference.of(certificate);
    return reference
        .findIn(objects)
        .map(issuer -> issuer.node().textAt("spec", "ca", "secretName"))
        .filter(secret -> !secret.isEmpty())
        .flatMap(secret -> objects.stream()
            .filter(each -> each.hasKind("Certificate"))
            .filter(each -> each.node().textAt("spec", "secretName").equals(secret))
            // For a ClusterIssuer, accept any namespace, because the namespace of its Secret is set
            // by a command-line flag of cert-manager.
            .filter(each -> reference.isClusterIssuer()
                || K8sObject.mayBeSameNamespace(each.namespace(), certificate.namespace()))
            .findFirst());
  }
}
