package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of one certificate in a pod that reloads certificates, as written by
 * {@code node.CertificateFiles}.
 *
 * @param since when the pod loaded or rejected the mounted files
 * @param directory the mount path of the Secret
 * @param rejectionReason why the pod rejected the mounted files; empty if it uses them
 * @param notBefore when the certificate in use became valid
 * @param notAfter when the certificate in use expires
 */
public record CertificateInUse(
    Instant since,
    String directory,
    Optional<String> rejectionReason,
    Instant notBefore,
    Instant notAfter) {
  /**
   * Returns the time by which all pods have the same certificate files as this pod. Other kubelets
   * may update their mounts up to 90 seconds later.
   */
  Instant propagationDeadline() {
    return since.plusSeconds(90);
  }

  /** Parses the certificate state lines in a text, ignoring all other lines. */
  public static List<CertificateInUse> parseAll(String text) {
    return ReleasedMessage.CERTIFICATE_STATE
        .findAll(text)
        .map(line -> new CertificateInUse(
            Timestamps.parse(line.group(1)).orElse(Instant.EPOCH),
            line.group(2),
            Optional.ofNullable(line.group(3)),
            Timestamps.parse(line.group(4)).orElse(Instant.EPOCH),
            Timestamps.parse(line.group(5)).orElse(Instant.EPOCH)))
        .toList();
  }
}
