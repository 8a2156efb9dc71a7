package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.SystemError;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** Kafka's TLS, authentication and network errors. */
public final class ConnectionErrors {

  static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "NotAfter: (.*?)(?: for configuration.*)?$",
          (error, match) -> Problem.error("The certificate of Kafka expired on " + match.group(1))
              .withHelp(error.advice().renewCertificate(match.group(1)))
              .withRule("KK5020")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "NotBefore: (.*?)(?: for configuration.*)?$",
          (error, match) -> Problem.error("The certificate of Kafka is not valid before "
                  + match.group(1) + ", so the clock of a Kubernetes node is probably wrong")
              .withHelp(
                  "check and correct the clocks of the Kubernetes nodes (docs/clocks.md)",
                  Advice.STEP_CHRONY)
              .withRule("KK5020")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "PKIX path building failed|does not chain with any of the trust anchors",
          (error, match) -> Problem.error(
                  "The certificate of Kafka is not signed by the CA in ca.crt")
              .withSteps(
                  "restore the Secret with the previous CA. If you meant to change the CA,"
                      + " follow docs/rotating-the-ca.md afterwards",
                  error.advice().restartUnreadyPod())),
      KnownError.of(
          "No (?:subject alternative DNS )?name matching (\\S+)",
          (error, match) -> Problem.error(
                  "The certificate of Kafka does not have the host name " + match.group(1))
              .withHelp("issue a new certificate with the host names of all pods (docs/security.md,"
                  + " \"Certificate renewal\")")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "validity check failed|CertificateExpired|CertificateNotYetValid",
          (error, match) -> Problem.error(
                  "A certificate has expired, or the clock of a Kubernetes node is wrong")
              .withHelp("check the clocks of the Kubernetes nodes. If they are right, renew the"
                  + " certificate (docs/security.md, \"Certificate renewal\")")
              .withRule("KK5020")),
      // A client only receives the TLS alert. Here the client is the status goal, using the
      // broker's files and settings.
      KnownError.unusableCertificate(
          "CertificateVerify|alert: (decrypt_error|handshake_failure)",
          (error, match) -> Problem.error(
                  "The private key in the Secret does not belong to its certificate")
              .withHelp(
                  "do not restart any pod yet, because Kafka cannot start with a key that does"
                      + " not match its certificate",
                  "replace the certificate and the key together (docs/security.md, \"Certificate renewal\")",
                  error.advice().refreshSecret())
              .withRule("KK5019")),
      KnownError.of(
          "SSL ?[Hh]andshake|SslAuthentication",
          (error, match) -> Problem.error("The Kafka nodes reject each other's certificate")
              .withHelp(
                  "check that the certificate has not expired, has the host names of all pods,"
                      + " and is signed by the CA in ca.crt (docs/security.md, \"Certificate renewal\")")),
      KnownError.unusableCertificate(
          ReleasedMessage.KEY_NOT_PKCS8.pattern() + "|algid parse error",
          (error, match) -> Problem.error(
                  "Kafka cannot read the private key, because it is not an unencrypted PKCS#8 key")
              .withHelp(
                  "if cert-manager issues the certificate, set privateKey.encoding: PKCS8 in the Certificate",
                  "otherwise, convert the key and put the result into the Secret: openssl pkcs8 -topk8 -nocrypt -in tls.key -out pkcs8.key",
                  error.describeSecretKeys(),
                  error.advice().refreshSecret())
              .withRule("KK5019")),
      KnownError.unusableCertificate(
          "[Kk]ey ?[Ss]tore|[Tt]rust ?[Ss]tore|[Pp]rivate key|PEM |[Cc]ertificate",
          (error, match) -> Problem.error(error.defaultCause())
              .withHelp(
                  "check the certificate, the key and the password in the Secret that the pod"
                      + " mounts",
                  error.describeSecretKeys(),
                  error.advice().refreshSecret())
              .withRule("KK5019")
              .withQuotedValues(error.defaultCause())),
      KnownError.of(
          "SaslAuthentication|Authentication failed|ClusterAuthorization|not authorized",
          (error, match) -> Problem.error("The other Kafka nodes reject this node's credentials")
              .withSteps(
                  "give all Kafka nodes the same users and passwords",
                  error.advice().restartAllPods())
              .withRule("KK8012")
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.transientAtStartup(
          "UnknownHostException|No resolvable bootstrap|DNS resolution"
              + " failed|Couldn't resolve|" + SystemError.DNS_UNAVAILABLE.regex(),
          (error, match) -> unresolvedHostName(error.advice())),
      KnownError.transientAtStartup(
          "could not be established|disconnected",
          (error, match) -> Problem.error("Kafka cannot connect to the other Kafka nodes")
              .withHelp(
                  "check that the other Kafka pods are running, and that NetworkPolicies allow"
                      + " traffic between the pods",
                  "to test the path between the nodes, see docs/pod-network.md")
              .withRule("KK5014")),
      KnownError.transientAtStartup(
          "timed out before sending the request",
          (error, match) -> Problem.error("Kafka is waiting for an active controller")
              .withHelp(
                  "check that a majority of the controllers is running, so that they can elect"
                      + " a leader"))));

  private ConnectionErrors() {}

  public static Problem unresolvedHostName(Advice advice) {
    return Problem.error("Kafka cannot resolve a host name")
        .withHelp(
            "check that CoreDNS is running: kubectl -n kube-system get pods -l"
                + " k8s-app=kube-dns",
            "check that the NetworkPolicies of the namespace allow port 53: "
                + advice.kubectl("describe networkpolicies"),
            "if the image is based on Alpine and only names that end in .cluster.local"
                + " fail, see docs/clients.md")
        .withRule("KK5002");
  }
}
