package io.github.kafkak3s.core.certificates;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;

/**
 * A private key and its certificate chain, convertible to the formats that Kafka reads.
 *
 * @param key the private key
 * @param chain the key's certificate, followed by the CA certificate
 */
public record TlsIdentity(PrivateKey key, List<X509Certificate> chain) {
  /**
   * The algorithm for encrypting private keys. Kafka looks up the cipher by the name in the PEM
   * file, and only this algorithm works on every JDK.
   */
  private static final String KEY_ENCRYPTION_ALGORITHM = "PBEWithSHA1AndDESede";

  private static final int SALT_BYTES = 8;
  private static final int ITERATIONS = 10_000;
  private static final String PKCS12 = "PKCS12";

  /** Returns the key in PEM (PKCS #8), encrypted if a password is given. */
  public String keyPem(Optional<String> password) throws GeneralSecurityException {
    return password.isEmpty()
        ? toPem("PRIVATE KEY", key.getEncoded())
        : toPem("ENCRYPTED PRIVATE KEY", encryptKey(password.get()));
  }

  private byte[] encryptKey(String password) throws GeneralSecurityException {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    Cipher cipher = Cipher.getInstance(KEY_ENCRYPTION_ALGORITHM);
    cipher.init(
        Cipher.ENCRYPT_MODE,
        SecretKeyFactory.getInstance(KEY_ENCRYPTION_ALGORITHM)
            .generateSecret(new PBEKeySpec(password.toCharArray())),
        new PBEParameterSpec(salt, ITERATIONS));
    try {
      return new EncryptedPrivateKeyInfo(cipher.getParameters(), cipher.doFinal(key.getEncoded()))
          .getEncoded();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the certificate chain in PEM. */
  public String chainPem() throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : chain) {
      text.append(toPem(certificate));
    }
    return text.toString();
  }

  /** Returns the {@code ssl.keystore.*} properties of a client with this identity. */
  public Map<String, String> keystoreProperties() throws GeneralSecurityException {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("ssl.keystore.type", "PEM");
    options.put("ssl.keystore.certificate.chain", chainPem());
    options.put("ssl.keystore.key", keyPem(Optional.empty()));
    return options;
  }

  /** Returns the {@code ssl.truststore.*} properties of a client that trusts the given CA. */
  public static Map<String, String> truststoreProperties(X509Certificate authority)
      throws GeneralSecurityException {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("ssl.truststore.type", "PEM");
    options.put("ssl.truststore.certificates", toPem(authority));
    return options;
  }

  /** Returns a PKCS #12 keystore. The password protects both the keystore and the key. */
  public byte[] toPkcs12Keystore(String password) throws GeneralSecurityException {
    KeyStore store = emptyStore();
    store.setKeyEntry("key", key, password.toCharArray(), chain.toArray(Certificate[]::new));
    return serializeKeystore(store, password);
  }

  /** Returns a PKCS #12 truststore that contains the given CA certificate. */
  public static byte[] toPkcs12Truststore(X509Certificate authority, String password)
      throws GeneralSecurityException {
    KeyStore store = emptyStore();
    store.setCertificateEntry("ca", authority);
    return serializeKeystore(store, password);
  }

  /** Parses all certificates in a PEM text. */
  public static List<X509Certificate> parseCertificates(String pem)
      throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }

  /** Returns a certificate in PEM. */
  public static String toPem(X509Certificate certificate) throws GeneralSecurityException {
    return toPem("CERTIFICATE", certificate.getEncoded());
  }

  private static String toPem(String type, byte[] content) {
    byte[] newline = {'\n'};
    return "-----BEGIN " + type + "-----\n"
        + Base64.getMimeEncoder(64, newline).encodeToString(content)
        + "\n-----END " + type + "-----\n";
  }

  private static KeyStore emptyStore() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(PKCS12);
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return store;
  }

  private static byte[] serializeKeystore(KeyStore store, String password)
      throws GeneralSecurityException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      store.store(out, password.toCharArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
