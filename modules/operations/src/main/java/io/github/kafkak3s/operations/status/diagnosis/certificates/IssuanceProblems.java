package io.github.kafkak3s.operations.status.diagnosis.certificates;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.IssuerReference;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.Listing;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the reason why cert-manager does not issue a certificate. The Certificate itself reports
 * only that issuing is in progress; the reason is in its CertificateRequest or its issuer.
 */
public record IssuanceProblems(StatusContext context) {
  /**
   * Returns the reason why the Secret of a committed Certificate does not exist, if it is known.
   *
   * @param notApplied the problem to report if the Certificate itself does not exist
   */
  public Optional<Problem> diagnoseMissingSecret(K8sObject committed, Problem notApplied) {
    String name = committed.name();
    Listing answer = context.details().certificateRequestsAndIssuers();
    if (answer.coverage() == Listing.Coverage.KIND_NOT_INSTALLED) {
      return Optional.of(CertificateMessages.noCertManager(context, name));
    }
    Optional<K8sObject> live =
        context.certificates().stream().filter(each -> each.name().equals(name)).findFirst();
    if (live.isEmpty()) {
      boolean isDenied = context.errors().stream()
          .anyMatch(error -> error.contains("certificates.cert-manager.io"));
      return answer.coverage() == Listing.Coverage.UNKNOWN || isDenied
          ? Optional.empty()
          : Optional.of(notApplied);
    }
    return findCause(live.get(), answer);
  }

  /**
   * Returns the reason why a Certificate that is due for issuance or renewal has not been issued,
   * if the reason is known.
   */
  Optional<Problem> diagnoseDueCertificate(K8sObject certificate) {
    return findCause(certificate, context.details().certificateRequestsAndIssuers());
  }

  private Optional<Problem> findCause(K8sObject certificate, Listing answer) {
    // cert-manager sets the Issuing condition within seconds when a certificate is missing or due
    // for renewal, so a missing condition suggests that cert-manager is not running.
    if (PodState.condition(certificate, "Issuing").isEmpty()) {
      return context.wasCreatedWithin(certificate, 1)
          ? Optional.empty()
          : Optional.of(CertificateMessages.certManagerDown(certificate.name()));
    }
    List<K8sObject> objects = answer.objects().all();
    return diagnoseIssuer(certificate, objects, answer.coverage() == Listing.Coverage.COMPLETE)
        .or(() -> diagnoseRequest(certificate, objects));
  }

  private Optional<Problem> diagnoseIssuer(
      K8sObject certificate, List<K8sObject> objects, boolean isComplete) {
    IssuerReference reference = IssuerReference.of(certificate);
    Optional<K8sObject> issuer = reference.findIn(objects);
    if (issuer.isEmpty()) {
      return isComplete && !reference.isExternal()
          ? Optional.of(CertificateMessages.missingIssuer(
              context, reference.kind(), reference.name(), certificate.name()))
          : Optional.empty();
    }
    return issuer
        .filter(each -> !PodState.isConditionTrue(each, "Ready"))
        .map(each -> CertificateMessages.issuerNotReady(
                context, each.kind(), each.name(), certificate.name())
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
        .map(request -> describeRequest(request, certificate.name())
            .withEvidence(Stream.of("Denied", "Ready")
                .flatMap(type -> PodState.conditionMessage(request, type).stream())));
  }

  private Problem describeRequest(K8sObject request, String certificate) {
    if (!PodState.isConditionTrue(request, "Approved")) {
      return CertificateMessages.requestNotApproved(context, request.name(), certificate);
    }
    Optional<YamlNode> ready = PodState.condition(request, "Ready");
    return ready.filter(each -> each.textAt("reason").equals("Failed")).isPresent()
        ? CertificateMessages.requestFailed(context, request.name(), certificate)
        : CertificateMessages.requestPending(context, request.name(), certificate);
  }
}
