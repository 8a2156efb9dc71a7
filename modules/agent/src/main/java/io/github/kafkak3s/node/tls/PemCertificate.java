package io.github.kafkak3s.node.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * A certificate chain with its private key and the trusted CAs, parsed by Kafka's own PEM reader.
 */
public final class PemCertificate {
  static final String KEYSTORE_LOCATION = "ssl.keystore.location";
  static final String TRUSTSTORE_LOCATION = "ssl.truststore.location";

  /** The config properties that contain the host names of Kafka nodes. */
  private static final List<String> HOST_PROPERTIES = List.of(
      "advertised.listeners", "controller.quorum.voters", "controller.quorum.bootstrap.servers");

  private final Map<String, Object> stores;
  private final X509Certificate[] chain;
  private final PrivateKey key;
  private final KeyStore authorities;
  private final int authorityCount;

  /**
   * The error from validating the chain against the trusted CAs when it was loaded, or empty if the
   * chain was valid.
   */
  private final Optional<String> trustError;

  /** Parses the contents of {@code tls.crt}, {@code tls.key} and {@code ca.crt}. */
  PemCertificate(String chain, String key, String authorities) throws GeneralSecurityException {
    stores = Map.of(
        "ssl.keystore.type", "PEM",
        "ssl.keystore.certificate.chain", new Password(chain),
        "ssl.keystore.key", new Password(key),
        "ssl.truststore.type", "PEM",
        "ssl.truststore.certificates", new Password(authorities));
    SslEngineFactory read;
    try {
      read = createEngineFactory(Map.of(
          "ssl.protocol",
          "TLS",
          "ssl.cipher.suites",
          List.of(),
          "ssl.enabled.protocols",
          List.of(),
          "ssl.client.auth",
          "none"));
    } catch (KafkaException e) {
      throw new GeneralSecurityException(
          key.contains("BEGIN PRIVATE KEY") ? rootCauseMessage(e) : "tls.key is not a PKCS#8 key",
          e);
    }
    String alias = read.keystore().aliases().nextElement();
    this.chain =
        Arrays.stream(read.keystore().getCertificateChain(alias)).toArray(X509Certificate[]::new);
    this.key = (PrivateKey) read.keystore().getKey(alias, null);
    this.authorities = read.truststore();
    this.authorityCount = this.authorities.size();
    this.trustError = findTrustError(this.chain, read.truststore());
  }

  /**
   * Returns Kafka's default SSL engine factory, configured with this certificate and the given
   * listener's other settings.
   */
  public SslEngineFactory createEngineFactory(Map<String, ?> options) {
    Map<String, Object> all = new HashMap<>(options);
    all.remove(KEYSTORE_LOCATION);
    all.remove(TRUSTSTORE_LOCATION);
    all.putAll(stores);
    SslEngineFactory engines = new DefaultSslEngineFactory();
    engines.configure(all);
    return engines;
  }

  /**
   * Throws if this certificate would break connections that work with the previous certificate.
   * Trust is checked only if the previous certificate was trusted, because an external listener may
   * use a different CA.
   */
  void checkCanReplace(PemCertificate previous, Map<String, ?> options)
      throws GeneralSecurityException {
    rejectIf(!keyMatchesCertificate(), "tls.key is not the key of tls.crt");
    Instant start = chain[0].getNotBefore().toInstant();
    Instant end = chain[0].getNotAfter().toInstant();
    rejectIf(Instant.now().isBefore(start), "tls.crt is not valid before " + start);
    rejectIf(Instant.now().isAfter(end), "tls.crt expired on " + end);
    rejectIf(
        trustError.isPresent() && previous.trustError.isEmpty(),
        "other nodes would reject tls.crt with this ca.crt (" + trustError.orElse("") + ")");
    List<String> superUsers = List.of(String.valueOf(options.get("super.users")).split(";"));
    rejectIf(
        superUsers.contains(previous.principalName()) && !superUsers.contains(principalName()),
        "its principal is " + principalName() + ", but super.users has "
            + previous.principalName());
    for (String option : HOST_PROPERTIES) {
      for (String host : String.valueOf(options.get(option)).split("[^\\w.-]+")) {
        rejectIf(
            previous.coversHost(host) && !coversHost(host), "tls.crt lacks the host name " + host);
      }
    }
  }

  /**
   * Returns whether this certificate would be rejected by clients that trust only the CAs of the
   * previous certificate.
   */
  boolean isUntrustedByCasOf(PemCertificate previous) {
    return previous.trustError.isEmpty()
        && findTrustError(chain, previous.authorities).isPresent();
  }

  private static void rejectIf(boolean condition, String reason) throws GeneralSecurityException {
    if (condition) {
      throw new GeneralSecurityException(reason);
    }
  }

  private boolean keyMatchesCertificate() {
    try {
      Signature signature =
          Signature.getInstance("SHA256with" + key.getAlgorithm().replace("EC", "ECDSA"));
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(chain[0].getPublicKey());
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // The private key and the certificate's public key differ in algorithm or size.
    }
  }

  private static Optional<String> findTrustError(X509Certificate[] chain, KeyStore authorities) {
    try {
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(authorities);
      X509TrustManager manager = (X509TrustManager) managers.getTrustManagers()[0];
      manager.checkClientTrusted(chain, "UNKNOWN");
      manager.checkServerTrusted(chain, "UNKNOWN");
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      return Optional.of(rootCauseMessage(e));
    }
  }

  private String principalName() {
    return "User:" + chain[0].getSubjectX500Principal().getName();
  }

  private boolean coversHost(String host) throws GeneralSecurityException {
    Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
    String wildcard = host.replaceFirst("^[^.]+\\.", "*.");
    return names != null
        && names.stream()
            .map(name -> name.get(1).toString())
            .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
  }

  private static String rootCauseMessage(Throwable e) {
    return e.getCause() == null
        ? String.valueOf(e.getMessage()).replaceAll("\\R", " ")
        : rootCauseMessage(e.getCause());
  }

  @Override
  public String toString() {
    return "serial number " + chain[0].getSerialNumber().toString(16) + " of "
        + chain[0].getIssuerX500Principal() + ", authorities in ca.crt: " + authorityCount
        + ", valid from "
        + chain[0].getNotBefore().toInstant() + " until "
        + chain[0].getNotAfter().toInstant();
  }
}
