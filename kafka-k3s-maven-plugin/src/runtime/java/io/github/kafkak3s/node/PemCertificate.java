package io.github.kafkak3s.node;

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
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** A certificate with its key, and the authorities that are trusted, as Kafka reads them. */
final class PemCertificate {
  static final String KEYS = "ssl.keystore.location";
  static final String TRUST = "ssl.truststore.location";

  /** The options with the host names by which others reach a node. */
  private static final List<String> HOSTS = List.of(
      "advertised.listeners", "controller.quorum.voters", "controller.quorum.bootstrap.servers");

  private final Map<String, Object> stores;
  private final X509Certificate[] chain;
  private final PrivateKey key;
  private final int authorities;

  /** Why nodes with the same files would have rejected it when it was read; else empty. */
  private final String distrust;

  /** Reads the texts of {@code tls.crt}, {@code tls.key} and {@code ca.crt}. */
  PemCertificate(String chain, String key, String authorities) throws GeneralSecurityException {
    stores = Map.of(
        "ssl.keystore.type", "PEM",
        "ssl.keystore.certificate.chain", new Password(chain),
        "ssl.keystore.key", new Password(key),
        "ssl.truststore.type", "PEM",
        "ssl.truststore.certificates", new Password(authorities));
    SslEngineFactory read;
    try {
      read = engines(Map.of(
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
          key.contains("BEGIN PRIVATE KEY") ? deepest(e) : "tls.key is not a PKCS#8 key", e);
    }
    String alias = read.keystore().aliases().nextElement();
    this.chain =
        Arrays.stream(read.keystore().getCertificateChain(alias)).toArray(X509Certificate[]::new);
    this.key = (PrivateKey) read.keystore().getKey(alias, null);
    this.authorities = read.truststore().size();
    this.distrust = distrust(this.chain, read.truststore());
  }

  /** Returns Kafka's own engines for it, with the other options of a listener. */
  SslEngineFactory engines(Map<String, ?> options) {
    Map<String, Object> all = new HashMap<>(options);
    all.remove(KEYS);
    all.remove(TRUST);
    all.putAll(stores);
    SslEngineFactory engines = new DefaultSslEngineFactory();
    engines.configure(all);
    return engines;
  }

  /**
   * Throws where connections would fail that worked with the last one. That need not have been
   * trusted when it was read: an external listener may have an authority of its own.
   */
  void checkAsSuccessorOf(PemCertificate last, Map<String, ?> options)
      throws GeneralSecurityException {
    refuseIf(!hasItsKey(), "tls.key is not the key of tls.crt");
    Instant start = chain[0].getNotBefore().toInstant();
    Instant end = chain[0].getNotAfter().toInstant();
    refuseIf(Instant.now().isBefore(start), "tls.crt is not valid before " + start);
    refuseIf(Instant.now().isAfter(end), "tls.crt expired on " + end);
    refuseIf(
        !distrust.isEmpty() && last.distrust.isEmpty(),
        "other nodes would reject tls.crt with this ca.crt (" + distrust + ")");
    List<String> superUsers = List.of(String.valueOf(options.get("super.users")).split(";"));
    refuseIf(
        superUsers.contains(last.user()) && !superUsers.contains(user()),
        "its principal is " + user() + ", but super.users has " + last.user());
    for (String option : HOSTS) {
      for (String host : String.valueOf(options.get(option)).split("[^\\w.-]+")) {
        refuseIf(last.isFor(host) && !isFor(host), "tls.crt lacks the host name " + host);
      }
    }
  }

  private static void refuseIf(boolean isWrong, String reason) throws GeneralSecurityException {
    if (isWrong) {
      throw new GeneralSecurityException(reason);
    }
  }

  private boolean hasItsKey() {
    try {
      Signature signature =
          Signature.getInstance("SHA256with" + key.getAlgorithm().replace("EC", "ECDSA"));
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(chain[0].getPublicKey());
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // The keys are of two kinds or sizes.
    }
  }

  private static String distrust(X509Certificate[] chain, KeyStore authorities) {
    try {
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(authorities);
      X509TrustManager manager = (X509TrustManager) managers.getTrustManagers()[0];
      manager.checkClientTrusted(chain, "UNKNOWN");
      manager.checkServerTrusted(chain, "UNKNOWN");
      return "";
    } catch (GeneralSecurityException e) {
      return deepest(e);
    }
  }

  private String user() {
    return "User:" + chain[0].getSubjectX500Principal().getName();
  }

  private boolean isFor(String host) throws GeneralSecurityException {
    Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
    String wildcard = host.replaceFirst("^[^.]+\\.", "*.");
    return names != null
        && names.stream()
            .map(name -> name.get(1).toString())
            .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
  }

  private static String deepest(Throwable e) {
    return e.getCause() == null
        ? String.valueOf(e.getMessage()).replaceAll("\\R", " ")
        : deepest(e.getCause());
  }

  @Override
  public String toString() {
    return "serial number " + chain[0].getSerialNumber().toString(16) + " of "
        + chain[0].getIssuerX500Principal() + ", authorities in ca.crt: " + authorities
        + ", valid from "
        + chain[0].getNotBefore().toInstant() + " until "
        + chain[0].getNotAfter().toInstant();
  }
}
