package io.github.kafkak3s.node;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** Writes PEM files for the TLS listeners of test clusters. */
final class TlsFiles {
  private TlsFiles() {}

  /** Writes a keystore and a truststore, and returns a copy of the config that uses them. */
  static PropertiesLines configure(
      PropertiesLines config, Path directory, CertificateAuthority ca, TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    Path keystore = Files.writeString(
        directory.resolve("keystore.pem"), identity.keyPem(Optional.empty()) + identity.chainPem());
    return config
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.location", keystore.toString())
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.location", writeTruststore(directory, ca).toString());
  }

  static Path writeTruststore(Path directory, CertificateAuthority ca)
      throws GeneralSecurityException, IOException {
    return Files.writeString(
        directory.resolve("truststore.pem"), TlsIdentity.toPem(ca.certificate()));
  }
}
