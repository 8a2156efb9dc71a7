package io.github.kafkak3s.operations.status.diagnosis.certificates;

import io.github.kafkak3s.manifests.objects.IssuerReference;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a CA that was replaced or is about to be replaced. Kafka stays healthy in both cases, but
 * clients that trust only the old CA cannot open connections.
 */
record CaProblems(StatusContext context) {
  /**
   * How long to warn after a CA change. The period is fixed because Kafka cannot detect when all
   * clients trust the new CA.
   */
  private static final Duration WARNING_PERIOD = Duration.ofDays(7);

  List<Problem> findProblems() {
    return Stream.of(diagnoseChangedCa(), diagnoseShortLivedCa())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> diagnoseChangedCa() {
    return context
        .details()
        .certificateFiles()
        .lastCaChange()
        .filter(time -> time.plus(WARNING_PERIOD).isAfter(context.time()))
        .map(time -> CertificateMessages.changedCa(
            Timestamps.format(time), Timestamps.format(time.plus(WARNING_PERIOD))));
  }

  /**
   * Reports a cert-manager CA that is valid for less than a year, which is cert-manager's default.
   * Only the CA that expires last is checked, because an intermediate CA can be replaced without
   * affecting clients.
   */
  private Optional<Problem> diagnoseShortLivedCa() {
    if (context.certificates().isEmpty()) {
      return Optional.empty();
    }
    return context.mountedCertificates().stream()
        .filter(each -> each.getBasicConstraints() >= 0)
        .max(Comparator.comparing(X509Certificate::getNotAfter))
        .filter(ca -> lifetime(ca).compareTo(IssuerReference.MIN_CA_LIFETIME) < 0)
        .map(ca -> CertificateMessages.shortLivedCa(
            ca.getSubjectX500Principal().getName(),
            Timestamps.format(ca.getNotAfter().toInstant())));
  }

  private static Duration lifetime(X509Certificate ca) {
    return Duration.between(ca.getNotBefore().toInstant(), ca.getNotAfter().toInstant());
  }
}
