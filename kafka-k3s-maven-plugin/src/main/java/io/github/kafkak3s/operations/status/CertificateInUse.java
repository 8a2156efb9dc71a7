package io.github.kafkak3s.operations.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The state of one certificate in a pod that reloads certificates, as written by
 * {@code node.CertificateFiles}.
 *
 * @param since when the pod loaded or rejected the mounted files
 * @param directory the mount path of the Secret
 * @param refusal why the pod rejected the mounted files; empty if it uses them
 * @param start when the certificate in use became valid
 * @param end when the certificate in use expires
 */
record CertificateInUse(
    Instant since, String directory, Optional<String> refusal, Instant start, Instant end) {
  private static final Pattern LINE = Pattern.compile("(?m)^(\\S+) .*?certificate in ([^\\s:]+)"
      + "(?: is refused: (.*)\\. New connections|:) .*, valid from (\\S+) until (\\S+)$");

  /**
   * Returns the time by which all pods have the same certificate files as this pod. Other kubelets
   * may update their mounts up to 90 seconds later.
   */
  Instant propagationDeadline() {
    return since.plusSeconds(90);
  }

  /** Parses the certificate state lines in a text, ignoring all other lines. */
  static List<CertificateInUse> parseAll(String text) {
    return LINE.matcher(text)
        .results()
        .map(line -> new CertificateInUse(
            Times.of(line.group(1)).orElse(Instant.EPOCH),
            line.group(2),
            Optional.ofNullable(line.group(3)),
            Times.of(line.group(4)).orElse(Instant.EPOCH),
            Times.of(line.group(5)).orElse(Instant.EPOCH)))
        .toList();
  }
}
