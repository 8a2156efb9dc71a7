package io.github.kafkak3s.operations.status.diagnosis.certificates;

import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the external addresses that a manually issued certificate is not valid for. */
record CertificateHostProblems(StatusContext context) {
  Optional<Problem> diagnose() {
    if (!context.committed().isGenerated() || context.committed().hasKind("Certificate")) {
      return Optional.empty();
    }
    List<String> names =
        context.mountedCertificate().map(CertificateHostProblems::namesIn).orElse(List.of());
    List<String> missing = context.committed().brokers().stream()
        .flatMap(CertificateHostProblems::externalHostsOf)
        .filter(
            host -> names.stream().noneMatch(name -> HostSyntax.certificateNameMatches(name, host)))
        .distinct()
        .toList();
    if (names.isEmpty() || missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(Problem.warning("The brokers' certificate is not valid for "
            + NameLists.joinNames(missing) + ", so external clients fail to verify the host name")
        .withHelp(Advice.RENEWAL_ADVICE));
  }

  /** Skips IPv6 addresses, which have many spellings, and listeners with their own certificate. */
  private static Stream<String> externalHostsOf(KafkaNode broker) {
    return broker.listeners().stream()
        .filter(NodeListener::isEncrypted)
        .filter(listener -> broker
            .declaredConfig()
            .findExplicit(listener.prefixedPropertyName("ssl.keystore.certificate.chain"))
            .isEmpty())
        .flatMap(listener -> listener.advertisedAddress().stream())
        .map(address -> address.host().toLowerCase(Locale.ROOT))
        .filter(host -> !host.isEmpty() && !host.contains(":") && !HostSyntax.isLoopback(host))
        .filter(host -> !host.contains("." + broker.namespace() + ".svc"));
  }

  /** Returns the subject alternative names, or an empty list if they cannot be read. */
  private static List<String> namesIn(X509Certificate certificate) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .map(entry -> String.valueOf(entry.get(1)).toLowerCase(Locale.ROOT))
          .toList();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }
}
