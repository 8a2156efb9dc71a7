package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The certificate files of one Kafka pod. All parts are empty if no pod was queried.
 *
 * @param certificates the certificate chain, followed by the trusted CAs
 * @param inUse the states of the certificates, if the pod reloads them
 */
public record MountedCertificates(
    List<X509Certificate> certificates,
    List<CertificateInUse> inUse,
    Optional<Instant> lastCaChange) {
  /** Parses a pod's certificate reload state, followed by its PEM files. */
  public static MountedCertificates parse(String text) {
    return new MountedCertificates(
        parsePem(text),
        CertificateInUse.parseAll(text),
        ReleasedMessage.CA_CHANGED
            .findAll(text)
            .flatMap(line -> Timestamps.parse(line.group(1)).stream())
            .max(Comparator.naturalOrder()));
  }

  private static List<X509Certificate> parsePem(String text) {
    try {
      return TlsIdentity.parseCertificates(text);
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }
}
