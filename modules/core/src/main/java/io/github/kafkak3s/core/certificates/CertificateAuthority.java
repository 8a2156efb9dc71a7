package io.github.kafkak3s.core.certificates;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** A certificate authority (CA) that issues server and client certificates. */
public final class CertificateAuthority {
  /** The key type. EC keys are much faster to generate, but some cipher suites require RSA. */
  public enum KeyType {
    /** P-256, signed with ECDSA and SHA-256. */
    EC(256, "SHA256withECDSA"),
    /** 2048 bits, signed with RSA and SHA-256. */
    RSA(2048, "SHA256withRSA");

    private final int bits;
    private final String signature;

    KeyType(int bits, String signature) {
      this.bits = bits;
      this.signature = signature;
    }

    /** Returns the JCA name of the signature algorithm. */
    String signatureAlgorithm() {
      return signature;
    }

    private KeyPair generateKeyPair() throws GeneralSecurityException {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(name());
      generator.initialize(bits);
      return generator.generateKeyPair();
    }
  }

  private static final X500Principal TEST_CA = new X500Principal("CN=kafka-k3s test CA");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration CA_LIFETIME = Duration.ofDays(30 * 365);
  private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(10 * 365);

  private final KeyType kind;
  private final PrivateKey key;
  private final X509Certificate certificate;

  /** The lifetime of the certificates that this CA issues. */
  private final Duration lifetime;

  private CertificateAuthority(
      KeyType kind, PrivateKey key, X509Certificate certificate, Duration lifetime) {
    this.kind = kind;
    this.key = key;
    this.certificate = certificate;
    this.lifetime = lifetime;
  }

  private static CertificateAuthority create(
      KeyType kind, X500Principal name, Duration caLifetime, Duration certificateLifetime)
      throws GeneralSecurityException {
    KeyPair pair = kind.generateKeyPair();
    X509Certificate certificate = new UnsignedCertificate(
            kind, name, pair.getPublic(), Instant.now().plus(caLifetime))
        .selfSign(pair.getPrivate());
    return new CertificateAuthority(kind, pair.getPrivate(), certificate, certificateLifetime);
  }

  /** Creates a CA for a test run. The CA and its certificates are valid for one day. */
  public static CertificateAuthority createForTests(KeyType kind) throws GeneralSecurityException {
    return create(kind, TEST_CA, DAY, DAY);
  }

  /**
   * Creates a CA for local brokers that keep their credentials, with the lifetimes of a cluster's
   * CA.
   */
  public static CertificateAuthority createForDevelopment(KeyType kind)
      throws GeneralSecurityException {
    return create(kind, TEST_CA, CA_LIFETIME, CERTIFICATE_LIFETIME);
  }

  /** Creates a CA for a cluster. The CA is valid for 30 years, and its certificates for 10. */
  public static CertificateAuthority createForCluster(String cluster)
      throws GeneralSecurityException {
    X500Principal name = new X500Principal("CN=" + cluster + " CA");
    return create(KeyType.EC, name, CA_LIFETIME, CERTIFICATE_LIFETIME);
  }

  /**
   * Reads an existing CA.
   *
   * @param certificate the CA certificate in PEM
   * @param key the unencrypted private key in PEM (PKCS #8)
   * @throws GeneralSecurityException if either is invalid, or the key does not match the
   *     certificate
   */
  public static CertificateAuthority fromPem(String certificate, String key)
      throws GeneralSecurityException {
    X509Certificate parsed = (X509Certificate) CertificateFactory.getInstance("X.509")
        .generateCertificate(
            new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)));
    if (parsed.getBasicConstraints() < 0) {
      throw new GeneralSecurityException("its certificate is not a CA certificate");
    }
    String algorithm = parsed.getPublicKey().getAlgorithm();
    KeyType kind = Arrays.stream(KeyType.values())
        .filter(each -> each.name().equals(algorithm))
        .findFirst()
        .orElseThrow(() -> new GeneralSecurityException("its key is neither EC nor RSA"));
    if (!key.strip().startsWith("-----BEGIN PRIVATE KEY-----")) {
      throw new GeneralSecurityException("its key is not an unencrypted PKCS #8 key");
    }
    byte[] encoded = Base64.getMimeDecoder().decode(key.replaceAll("-----[A-Z ]+-----", ""));
    PrivateKey privateKey =
        KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    CertificateAuthority authority =
        new CertificateAuthority(kind, privateKey, parsed, CERTIFICATE_LIFETIME);
    // Check that the key matches the CA certificate by issuing a trial certificate and verifying
    // its signature.
    TlsIdentity trial = authority.issue(parsed.getSubjectX500Principal(), List.of(), List.of());
    trial.chain().get(0).verify(parsed.getPublicKey());
    return authority;
  }

  /**
   * Returns the CA's own key and certificate. Anyone with the key can impersonate any principal.
   */
  public TlsIdentity identity() {
    return new TlsIdentity(key, List.of(certificate));
  }

  /** Returns the CA certificate, which clients and brokers trust. */
  public X509Certificate certificate() {
    return certificate;
  }

  /** Returns a copy that issues certificates with the given lifetime. */
  public CertificateAuthority withLifetime(Duration certificateLifetime) {
    return new CertificateAuthority(kind, key, certificate, certificateLifetime);
  }

  /** Creates an unrelated CA with the same name and key type, to test that it is not trusted. */
  public CertificateAuthority createUnrelatedCaWithSameName() throws GeneralSecurityException {
    return create(kind, certificate.getSubjectX500Principal(), lifetime, lifetime);
  }

  /**
   * Generates a key and issues a client certificate for it. If host names or addresses are given,
   * the certificate is also valid for servers. It never expires later than the CA.
   *
   * @param subject the subject name; may be empty if there are host names or addresses
   * @param names the host names to include as subject alternative names (SANs)
   * @param addresses the IP addresses to include as SANs
   */
  public TlsIdentity issue(
      X500Principal subject, Collection<String> names, Collection<String> addresses)
      throws GeneralSecurityException {
    Instant wanted = Instant.now().plus(lifetime);
    Instant caExpiry = certificate.getNotAfter().toInstant();
    Instant notAfter = wanted.isBefore(caExpiry) ? wanted : caExpiry;
    KeyPair pair = kind.generateKeyPair();
    X509Certificate issued = new UnsignedCertificate(kind, subject, pair.getPublic(), notAfter)
        .signWith(identity(), names, addresses);
    return new TlsIdentity(pair.getPrivate(), List.of(issued, certificate));
  }
}
