package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.core.certificates.Identity;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The public CA certificates of a cert-manager issuer, kept as {@code ca.crt} beside the Secrets.
 * Clients that have no certificate of their own get a copy, because cert-manager writes the CA only
 * to Secrets that also contain a private key.
 */
record IssuerAuthority(PrivateDirectory directory) {
  /** Returns the certificates as PEM, or empty if the file does not exist. */
  Optional<String> read() throws IOException {
    Path file = directory.file(ClusterSecrets.CA);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    // Re-encode the certificates to drop any other content of the file, such as a private key.
    Optional<String> pem = normalizePem(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (pem.isEmpty()) {
      throw new IOException(ClusterSecrets.CA + " does not contain PEM certificates. Delete it, and"
          + " fetch it again when cert-manager has issued the broker certificate");
    }
    return pem;
  }

  /**
   * Stores the CA certificate from the brokers' Secret in {@code ca.crt}. If the file already
   * contains this CA, it is left unchanged, because during a CA rotation it may also contain the
   * next CA.
   */
  void importFrom(String secret) throws IOException {
    Optional<String> fetched =
        SecretManifest.read(secret, ClusterSecrets.CA).flatMap(IssuerAuthority::normalizePem);
    if (fetched.isPresent() && !read().orElse("").contains(fetched.get())) {
      directory.replace(ClusterSecrets.CA, fetched.get());
    }
  }

  private static Optional<String> normalizePem(String text) {
    try {
      List<X509Certificate> certificates = Identity.parseCertificates(text);
      StringBuilder pem = new StringBuilder();
      for (X509Certificate certificate : certificates) {
        pem.append(Identity.toPem(certificate));
      }
      return certificates.isEmpty() ? Optional.empty() : Optional.of(pem.toString());
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }
}
