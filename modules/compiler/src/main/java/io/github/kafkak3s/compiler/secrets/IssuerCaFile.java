package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.certificates.TlsIdentity;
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
record IssuerCaFile(PrivateDirectory directory) {
  /** Returns the certificates as PEM, or empty if the file does not exist. */
  Optional<String> readPem() throws IOException {
    Path file = directory.pathOf(ClusterSecrets.CA_CERTIFICATE_ENTRY);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    // Re-encode the certificates to drop any other content of the file, such as a private key.
    Optional<String> pem = normalizePem(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (pem.isEmpty()) {
      throw new IOException(
          ClusterSecrets.CA_CERTIFICATE_ENTRY + " does not contain PEM certificates. Delete it, and"
              + " fetch it again when cert-manager has issued the broker certificate");
    }
    return pem;
  }

  /**
   * Stores the CA certificate from the brokers' Secret in {@code ca.crt}. If the file already
   * contains this CA, it is left unchanged, because during a CA rotation it may also contain the
   * next CA.
   */
  void importFromBrokerSecret(String secret) throws IOException {
    Optional<String> fetched = SecretManifest.readValue(secret, ClusterSecrets.CA_CERTIFICATE_ENTRY)
        .flatMap(IssuerCaFile::normalizePem);
    if (fetched.isPresent() && !readPem().orElse("").contains(fetched.get())) {
      directory.replace(ClusterSecrets.CA_CERTIFICATE_ENTRY, fetched.get());
    }
  }

  /** Returns the certificates in a text as PEM, without any other content; empty if it has none. */
  static Optional<String> normalizePem(String text) {
    try {
      List<X509Certificate> certificates = TlsIdentity.parseCertificates(text);
      StringBuilder pem = new StringBuilder();
      for (X509Certificate certificate : certificates) {
        pem.append(TlsIdentity.toPem(certificate));
      }
      return certificates.isEmpty() ? Optional.empty() : Optional.of(pem.toString());
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }
}
