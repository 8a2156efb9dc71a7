package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The certificate files of one Kafka pod. All parts are empty if no pod was queried.
 *
 * @param certificates the certificate chain, followed by the trusted CAs
 * @param inUse the states of the certificates, if the pod reloads them
 * @param lastWrite when the kubelet last wrote a TLS Secret of the pod. It does so before the pod
 *     starts, and whenever the Secret's content changes
 */
public record MountedCertificates(
    List<X509Certificate> certificates,
    List<CertificateInUse> inUse,
    Optional<Instant> lastCaChange,
    Optional<Instant> lastWrite) {
  private static final Pattern WRITE_TIME = Pattern.compile("(?m)^written=([0-9]{1,12})$");

  /** Parses a pod's certificate reload state, followed by its PEM files and their times. */
  public static MountedCertificates parse(String text) {
    return new MountedCertificates(
        parsePem(text),
        CertificateInUse.parseAll(text),
        ReleasedMessage.CA_CHANGED
            .findAll(text)
            .flatMap(line -> Timestamps.parse(line.group(1)).stream())
            .max(Comparator.naturalOrder()),
        WRITE_TIME
            .matcher(text)
            .results()
            .map(line -> Instant.ofEpochSecond(Long.parseLong(line.group(1))))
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
