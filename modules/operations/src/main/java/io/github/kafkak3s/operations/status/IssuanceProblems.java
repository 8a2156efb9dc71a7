package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.IssuerReference;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the reason why cert-manager does not issue a certificate. The Certificate itself reports
 * only that issuing is in progress; the reason is in its CertificateRequest or its issuer.
 */
record IssuanceProblems(StatusContext context) {
  /**
   * Returns the reason why the Secret of a committed Certificate does not exist, if it is known.
   */
  Optional<Problem> diagnoseMissingSecret(K8sObject committed) {
    String name = committed.name();
    QueryResult answer = context.queries().certificateRequestsAndIssuers();
    if (answer.isUnknownKind()) {
      return Optional.of(Causes.of(context, "no cert-manager", name));
    }
    Optional<K8sObject> live =
        context.certificates().stream().filter(each -> each.name().equals(name)).findFirst();
    if (live.isEmpty()) {
      boolean isDenied = context.errors().stream()
          .anyMatch(error -> error.contains("certificates.cert-manager.io"));
      return answer.isEmpty() || isDenied
          ? Optional.empty()
          : Optional.of(Causes.of(context, "not applied", "Certificate", name, committed.file()));
    }
    return findCause(live.get(), answer);
  }

  /**
   * Returns the reason why a Certificate that is due for issuance or renewal has not been issued,
   * if the reason is known.
   */
  Optional<Problem> diagnoseDueCertificate(K8sObject certificate) {
    return findCause(certificate, context.queries().certificateRequestsAndIssuers());
  }

  private Optional<Problem> findCause(K8sObject certificate, QueryResult answer) {
    // cert-manager sets the Issuing condition within seconds when a certificate is missing or due
    // for renewal, so a missing condition suggests that cert-manager is not running.
    if (PodState.condition(certificate, "Issuing").isEmpty()) {
      return context.wasCreatedWithin(certificate, 1)
          ? Optional.empty()
          : Optional.of(Causes.of(context, "cert-manager down", certificate.name()));
    }
    List<K8sObject> objects = parseObjects(answer);
    return diagnoseIssuer(certificate, objects, answer.error().isEmpty() && !answer.isEmpty())
        .or(() -> diagnoseRequest(certificate, objects));
  }

  private Optional<Problem> diagnoseIssuer(
      K8sObject certificate, List<K8sObject> objects, boolean isComplete) {
    IssuerReference reference = IssuerReference.of(certificate);
    Optional<K8sObject> issuer = reference.findIn(objects);
    if (issuer.isEmpty()) {
      return isComplete && !reference.isExternal()
          ? Optional.of(Causes.of(
              context, "missing issuer", reference.kind(), reference.name(), certificate.name()))
          : Optional.empty();
    }
    return issuer
        .filter(each -> !PodState.isConditionTrue(each, "Ready"))
        .map(each -> Causes.of(
                context, "issuer not ready", each.kind(), each.name(), certificate.name())
            .withEvidence(PodState.conditionMessage(each, "Ready").orElse("")));
  }

  /** Reports the newest request of a Certificate if it is denied, failed or still pending. */
  private Optional<Problem> diagnoseRequest(K8sObject certificate, List<K8sObject> objects) {
    return objects.stream()
        .filter(each -> each.hasKind("CertificateRequest"))
        .filter(each -> each.node()
            .textAt("metadata", "annotations", "cert-manager.io/certificate-name")
            .equals(certificate.name()))
        .max(Comparator.comparing(each ->
            Timestamps.parseField(each, "metadata", "creationTimestamp").orElse(Instant.MIN)))
        .filter(request -> !PodState.isConditionTrue(request, "Ready"))
        .map(request -> Causes.of(context, causeOf(request), request.name(), certificate.name())
            .withEvidence(Stream.of("Denied", "Ready")
                .flatMap(type -> PodState.conditionMessage(request, type).stream())));
  }

  private static String causeOf(K8sObject request) {
    if (!PodState.isConditionTrue(request, "Approved")) {
      return "request not approved";
    }
    Optional<YamlNode> ready = PodState.condition(request, "Ready");
    return ready.filter(each -> each.textAt("reason").equals("Failed")).isPresent()
        ? "request failed"
        : "request pending";
  }

  private static List<K8sObject> parseObjects(QueryResult answer) {
    try {
      return LiveObjects.read("the list of issuers", answer.text()).all();
    } catch (ClusterUnreachableException e) {
      return List.of();
    }
  }
}
