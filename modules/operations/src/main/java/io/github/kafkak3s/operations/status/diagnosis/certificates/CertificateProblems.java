package io.github.kafkak3s.operations.status.diagnosis.certificates;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.CertificateInUse;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reports certificates that Kafka rejects, or that are in use and about to expire. Pods without
 * {@code node.jar} keep using the certificate that they started with.
 */
public record CertificateProblems(StatusContext context) {
  static final String EXPIRY_RULE = "KK5020";

  /** The id of the lint rule for certificates and keys that Kafka cannot read. */
  public static final String UNUSABLE_CERTIFICATE_RULE = "KK5019";

  private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(60);

  /**
   * The validity period of the current certificate of a cert-manager Certificate.
   *
   * @param renewal when cert-manager renews the certificate
   */
  private record Validity(Instant start, Instant renewal, Instant end) {
    public static Optional<Validity> of(K8sObject certificate) {
      Optional<Instant> start = Timestamps.parseField(certificate, "status", "notBefore");
      Optional<Instant> end = Timestamps.parseField(certificate, "status", "notAfter");
      if (start.isEmpty() || end.isEmpty() || !end.get().isAfter(start.get())) {
        return Optional.empty();
      }
      Duration lifetime = Duration.between(start.get(), end.get());
      // If the status has no renewal time, assume cert-manager's default, which is after two thirds
      // of the lifetime.
      Instant renewal = Timestamps.parseField(certificate, "status", "renewalTime")
          .filter(start.get()::isBefore)
          .orElse(start.get().plus(lifetime.multipliedBy(2).dividedBy(3)));
      return Optional.of(new Validity(start.get(), renewal, end.get()));
    }

    /**
     * Estimates the expiry of the certificate that was current at the given time. Assumes that each
     * certificate was issued at the renewal time of its predecessor.
     */
    Instant estimateExpiryIfLoadedAt(Instant loaded) {
      Duration period = Duration.between(start, renewal);
      Duration missed = Duration.between(loaded, start);
      long renewals = missed.isNegative() ? 0 : missed.dividedBy(period) + 1;
      return end.minus(period.multipliedBy(renewals));
    }
  }

  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    for (K8sObject certificate : context.certificates()) {
      Validity.of(certificate).ifPresent(validity -> {
        diagnoseMissedRenewal(certificate, validity).ifPresent(problems::add);
        diagnoseOutdatedPods(certificate, validity).ifPresent(problems::add);
      });
    }
    for (CertificateInUse certificate : context.certificatesInUse()) {
      String secret = secretNameMountedAt(certificate.directory());
      diagnoseRejectedCertificate(certificate, secret)
          .or(() -> diagnoseOverdueRenewal(certificate, secret))
          .ifPresent(problems::add);
    }
    if (context.certificatesInUse().isEmpty() && !context.committed().hasKind("Certificate")) {
      context.mountedCertificate().flatMap(this::diagnoseExpiry).ifPresent(problems::add);
    }
    if (problems.isEmpty()) {
      diagnoseChangedSecret().ifPresent(problems::add);
    }
    new CertificateHostProblems(context).diagnose().ifPresent(problems::add);
    problems.addAll(new CaProblems(context).findProblems());
    return problems;
  }

  private Optional<Problem> diagnoseRejectedCertificate(
      CertificateInUse certificate, String secret) {
    String expiry =
        (certificate.notAfter().isBefore(context.time()) ? "expired on " : "expires on ")
            + Timestamps.format(certificate.notAfter());
    return certificate
        .rejectionReason()
        .map(reason -> CertificateMessages.refusedCertificate(context, secret, reason, expiry)
            .withPods(PodState.names(context.kafkaPods())));
  }

  /**
   * Reports a certificate that is due for manual renewal because cert-manager does not manage it.
   */
  private Optional<Problem> diagnoseOverdueRenewal(CertificateInUse certificate, String secret) {
    boolean isOfCertManager = context.certificates().stream()
        .anyMatch(each -> each.node().textAt("spec", "secretName").equals(secret));
    if (isOfCertManager || !isRenewalDue(certificate.notBefore(), certificate.notAfter())) {
      return Optional.empty();
    }
    return Optional.of(
        diagnoseMissedRenewal("The certificate in Secret " + secret, certificate.notAfter())
            .withHelp(Help.sentences(Advice.RENEWAL_ADVICE, Advice.NO_RESTART_HINT))
            .withRule(EXPIRY_RULE));
  }

  private Problem diagnoseMissedRenewal(String certificate, Instant end) {
    return end.isBefore(context.time())
        ? Problem.error(certificate + " expired on " + Timestamps.format(end))
        : Problem.warning(
            certificate + " has not been renewed, and expires on " + Timestamps.format(end));
  }

  private String secretNameMountedAt(String directory) {
    return context.committed().nodes().stream()
        .flatMap(node -> node.volumeAt(directory).stream())
        .map(volume -> volume.textAt("secret", "secretName"))
        .findFirst()
        .orElse(directory);
  }

  /**
   * Reports a manually renewed certificate that is expiring, or pods that still use its
   * predecessor.
   */
  private Optional<Problem> diagnoseExpiry(X509Certificate certificate) {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    List<String> older = PodState.names(podsWithFilesOlderThan(start));
    if (!older.isEmpty()) {
      return Optional.of(CertificateMessages.olderCertificate(context).withPods(older));
    }
    if (end.isBefore(context.time())) {
      String steps = new PodDeletion(context).adviceAfterCertificateExpiry(Optional.of(end));
      return Optional.of(CertificateMessages.expiredCertificate(Timestamps.format(end), steps));
    }
    boolean isDue = context.committed().restartsAfterRenewal()
        ? isRenewalDue(start, end)
        : !end.isAfter(context.time().plus(EXPIRY_WARNING_PERIOD));
    return isDue
        ? Optional.of(CertificateMessages.expiringCertificate(context, Timestamps.format(end)))
        : Optional.empty();
  }

  /**
   * A certificate is due when it has at most 60 days and at most a quarter of its lifetime left.
   * For comparison, cert-manager renews a certificate when a third of its lifetime is left.
   */
  private boolean isRenewalDue(Instant start, Instant end) {
    Duration left = Duration.between(context.time(), end);
    return left.compareTo(Duration.between(start, end).dividedBy(4)) <= 0
        && left.compareTo(EXPIRY_WARNING_PERIOD) <= 0;
  }

  /**
   * Reports the changes that the node certificate's dates do not show: a backdated renewal, another
   * CA, or a listener's certificate.
   */
  private Optional<Problem> diagnoseChangedSecret() {
    List<PodState> pods = context
        .details()
        .certificateFiles()
        .lastWrite()
        .map(this::podsWithFilesOlderThan)
        .orElse(List.of());
    // The time is from the longest-running broker. If that broker is newer, nothing has changed.
    boolean hasChanged = pods.stream()
        .anyMatch(pod -> pod.isServing() && context.committed().isBrokerPod(pod.name()));
    boolean awaitsUpdate = pods.stream()
        .allMatch(pod -> context.workloadOf(pod).filter(pod::hasOldRevision).isPresent());
    if (!context.committed().isGenerated() || !hasChanged || awaitsUpdate) {
      return Optional.empty();
    }
    return Optional.of(CertificateMessages.changedSecret(context).withPods(PodState.names(pods)));
  }

  private List<PodState> podsWithFilesOlderThan(Instant time) {
    return context.kafkaPods(pod ->
        !pod.reloadsCertificates() && pod.runningSince().filter(time::isAfter).isPresent());
  }

  private Optional<Problem> diagnoseMissedRenewal(K8sObject certificate, Validity validity) {
    Duration overdue = Duration.between(validity.renewal(), context.time());
    Duration rest = Duration.between(validity.renewal(), validity.end());
    if (overdue.compareTo(rest.dividedBy(4)) < 0) {
      return Optional.empty();
    }
    Problem problem =
        diagnoseMissedRenewal(certificate.displayName(), validity.end()).withRule(EXPIRY_RULE);
    return Optional.of(new IssuanceProblems(context)
        .diagnoseDueCertificate(certificate)
        .map(cause -> problem
            .withEvidence(cause.cause())
            .withEvidence(cause.evidence().stream())
            .withHelp(cause.help()))
        .orElseGet(() -> problem
            .withEvidence(PodState.conditionMessage(certificate, "Issuing").orElse(""))
            .withHelp("check why cert-manager cannot renew it: "
                + context.kubectlCommand("describe certificate " + certificate.name()))));
  }

  /** Reports pods that started before the last renewal and do not reload certificates. */
  private Optional<Problem> diagnoseOutdatedPods(K8sObject certificate, Validity validity) {
    String secret = certificate.node().textAt("spec", "secretName");
    List<PodState> pods = podsWithFilesOlderThan(validity.start()).stream()
        .filter(pod -> pod.requiredObjects("Secret").contains(secret))
        .toList();
    String together = new PodDeletion(context).simultaneousRestartAdvice(pods);
    return pods.stream()
        .map(pod -> validity.estimateExpiryIfLoadedAt(pod.runningSince().orElseThrow()))
        .min(Comparator.naturalOrder())
        .map(end -> end.isBefore(context.time())
            ? CertificateMessages.expiredInPods(
                Timestamps.format(end),
                certificate.displayName(),
                Timestamps.format(validity.start()),
                together)
            : CertificateMessages.expiringInPods(
                context,
                Timestamps.format(end),
                certificate.displayName(),
                Timestamps.format(validity.start())))
        .map(problem -> problem.withPods(PodState.names(pods)));
  }
}
