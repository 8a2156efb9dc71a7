package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.IssuerReference;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Optional;

/** The cert-manager issuer types that are unsuitable for the certificates of Kafka nodes. */
enum UnsuitableIssuer {
  /**
   * An ACME issuer, which is a public CA that validates domains through public DNS or a public
   * address.
   */
  ACME("acme", "ACME does not sign cluster-internal names"),
  /** A self-signed issuer, which provides no common CA that all Kafka nodes could trust. */
  SELF_SIGNED(
      "selfSigned",
      "self-signed certificates have no common CA. After a renewal, the first pod that restarts cannot connect to the other pods");

  private final String type;
  private final String reason;

  UnsuitableIssuer(String type, String reason) {
    this.type = type;
    this.reason = reason;
  }

  /** Reports a node's certificate if its issuer is in the bundle and is of an unsuitable type. */
  static void check(
      K8sObject certificate, KafkaNode node, ManifestModel bundle, Reporter reporter) {
    Optional<K8sObject> issuer =
        IssuerReference.of(certificate).findIn(bundle.set().objects());
    if (issuer.isEmpty()) {
      return;
    }
    for (UnsuitableIssuer each : values()) {
      if (issuer.get().node().at("spec", each.type) != null && each.appliesTo(certificate)) {
        reporter
            .at(
                certificate,
                certificate.keyLocationOf("spec", "issuerRef"),
                "%s is not a suitable issuer for %s, because %s"
                    .formatted(issuer.get().quotedName(), certificate.quotedName(), each.reason))
            .severity(
                each == ACME
                        || (usesTlsBetweenNodes(node)
                            && NodeCertificates.mayBeUsedBetweenNodes(node, certificate))
                    ? Severity.ERROR
                    : Severity.WARNING)
            .impact(each == ACME ? Impact.CANNOT_RUN : Impact.CANNOT_SERVE)
            .consequence(
                each == ACME
                    ? "the Secret \"%s\" is never created, and the pods that mount it stay in ContainerCreating"
                        .formatted(certificate.node().textAt("spec", "secretName"))
                    : "after the renewal, TLS handshakes fail with \"unable to find valid certification path\"")
            .help("use an issuer of type ca, vault or venafi")
            .related(issuer.get().keyLocationOf("spec", each.type), "the issuer");
      }
    }
  }

  /**
   * Returns whether this issuer type is a problem for the certificate. ACME is a problem only for
   * cluster-internal names, since it can sign the public names of external listeners.
   */
  private boolean appliesTo(K8sObject certificate) {
    return this != ACME
        || certificate.node().itemsAt("spec", "dnsNames").stream()
            .anyMatch(name -> name instanceof YamlScalar scalar
                && scalar.text().matches("[^.]+|.*\\.svc(\\..*)?|.*\\.cluster\\.local\\.?"));
  }

  private static boolean usesTlsBetweenNodes(KafkaNode node) {
    return node.listeners().stream()
        .filter(listener -> listener.isController() || node.isInterBrokerListener(listener))
        .anyMatch(NodeListener::isEncrypted);
  }
}
