package io.github.kafkak3s.core.certificates;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The contents of a certificate that is not signed yet. Bouncy Castle encodes the certificate (RFC
 * 5280); the JDK's own providers compute the signature.
 *
 * @param kind the key type of both the subject and the issuer
 * @param subject the subject name; may be empty if the certificate has host names or addresses
 * @param key the subject's public key
 * @param notAfter the expiry time
 */
record UnsignedCertificate(
    CertificateAuthority.KeyType kind, X500Principal subject, PublicKey key, Instant notAfter) {
  private static final int SERIAL_BITS = 126;

  /** Certificates are backdated by this duration to allow for clock skew between machines. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  /** Returns a self-signed CA certificate. */
  X509Certificate selfSign(PrivateKey privateKey) throws GeneralSecurityException {
    List<Extension> extensions = List.of(
        createExtension(Extension.basicConstraints, true, new BasicConstraints(true)),
        createExtension(
            Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    return sign(subject, computeKeyId(key), privateKey, extensions);
  }

  /**
   * Returns a client certificate. If it has host names or IP addresses, it is also a server
   * certificate.
   *
   * @param ca the key and certificate of the issuer
   */
  X509Certificate signWith(TlsIdentity ca, Collection<String> names, Collection<String> addresses)
      throws GeneralSecurityException {
    int usage = switch (kind) {
      case EC -> KeyUsage.digitalSignature;
      case RSA -> KeyUsage.digitalSignature | KeyUsage.keyEncipherment;
    };
    boolean isServer = !names.isEmpty() || !addresses.isEmpty();
    KeyPurposeId[] purposes = isServer
        ? new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}
        : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
    List<Extension> extensions = new ArrayList<>();
    extensions.add(createExtension(Extension.keyUsage, true, new KeyUsage(usage)));
    extensions.add(
        createExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes)));
    if (isServer) {
      // If the subject is empty, the SAN extension must be critical (RFC 5280, 4.2.1.6).
      boolean isCritical = subject.getName().isEmpty();
      extensions.add(createExtension(
          Extension.subjectAlternativeName, isCritical, alternativeNames(names, addresses)));
    }
    X509Certificate issuer = ca.chain().get(0);
    return sign(issuer.getSubjectX500Principal(), keyIdOf(issuer), ca.key(), extensions);
  }

  private X509Certificate sign(
      X500Principal issuer,
      SubjectKeyIdentifier issuerKeyId,
      PrivateKey issuerKey,
      List<Extension> extensions)
      throws GeneralSecurityException {
    X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
        X500Name.getInstance(issuer.getEncoded()),
        new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE),
        Date.from(Instant.now().minus(CLOCK_SKEW)),
        Date.from(notAfter),
        Locale.ROOT,
        X500Name.getInstance(subject.getEncoded()),
        SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    try {
      for (Extension extension : extensions) {
        builder.addExtension(extension);
      }
      builder.addExtension(Extension.subjectKeyIdentifier, false, computeKeyId(key));
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new AuthorityKeyIdentifier(issuerKeyId.getKeyIdentifier()));
      return new JcaX509CertificateConverter()
          .getCertificate(builder.build(
              new JcaContentSignerBuilder(kind.signatureAlgorithm()).build(issuerKey)));
    } catch (IOException | OperatorCreationException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  private static GeneralNames alternativeNames(
      Collection<String> names, Collection<String> addresses) throws GeneralSecurityException {
    List<GeneralName> all = new ArrayList<>();
    for (String name : names) {
      all.add(new GeneralName(GeneralName.dNSName, name));
    }
    for (String address : addresses) {
      try {
        byte[] bytes = InetAddress.getByName(address).getAddress();
        all.add(new GeneralName(GeneralName.iPAddress, new DEROctetString(bytes)));
      } catch (UnknownHostException e) {
        throw new GeneralSecurityException(address + " is not an IP address", e);
      }
    }
    return new GeneralNames(all.toArray(GeneralName[]::new));
  }

  /**
   * Returns the subject key identifier from a CA certificate. The identifier is computed only if
   * the certificate has none, because the tool that created the CA may have computed it
   * differently.
   */
  private static SubjectKeyIdentifier keyIdOf(X509Certificate ca) throws GeneralSecurityException {
    SubjectKeyIdentifier declared =
        SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(ca).getExtensions());
    return declared == null ? computeKeyId(ca.getPublicKey()) : declared;
  }

  private static SubjectKeyIdentifier computeKeyId(PublicKey key) throws GeneralSecurityException {
    return new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
  }

  private static Extension createExtension(
      ASN1ObjectIdentifier id, boolean isCritical, ASN1Encodable value)
      throws GeneralSecurityException {
    try {
      return Extension.create(id, isCritical, value);
    } catch (IOException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }
}
