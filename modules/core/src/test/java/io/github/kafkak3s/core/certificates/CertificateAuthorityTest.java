package io.github.kafkak3s.core.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.CertificateAuthority.KeyType;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests issued certificates with the JDK's X.509 parser and PKIX validator. */
class CertificateAuthorityTest {
  private static final List<String> ADDRESSES = List.of("127.1.2.10", "0:0:0:0:0:0:0:1");

  private static void validateCertPath(
      TlsIdentity identity, CertificateAuthority trusted, Instant at)
      throws GeneralSecurityException {
    CertPath path = CertificateFactory.getInstance("X.509")
        .generateCertPath(List.of(identity.chain().get(0)));
    PKIXParameters parameters =
        new PKIXParameters(Set.of(new TrustAnchor(trusted.certificate(), null)));
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(at));
    CertPathValidator.getInstance("PKIX").validate(path, parameters);
  }

  @ParameterizedTest
  @EnumSource(KeyType.class)
  void certificateHasRequestedNamesAndValidatesOnlyAgainstItsCa(KeyType kind) throws Exception {
    Instant now = Instant.now();
    CertificateAuthority authority = CertificateAuthority.createForTests(kind);
    X500Principal subject = new X500Principal("CN=kafka-broker,O=Example");
    List<String> names =
        IntStream.range(0, 40).mapToObj(i -> "kafka-" + i + ".kafka.svc").toList();
    TlsIdentity identity = authority.issue(subject, names, ADDRESSES);
    X509Certificate certificate = identity.chain().get(0);

    validateCertPath(identity, authority, now);
    CertificateAuthority other = authority.createUnrelatedCaWithSameName();
    assertThrows(CertPathValidatorException.class, () -> validateCertPath(identity, other, now));

    assertEquals(subject, certificate.getSubjectX500Principal());
    assertEquals(3, certificate.getVersion());
    assertEquals(-1, certificate.getBasicConstraints());
    assertTrue(authority.certificate().getBasicConstraints() >= 0);
    Set<String> expected = new TreeSet<>();
    ADDRESSES.forEach(address -> expected.add("7 " + address));
    names.forEach(name -> expected.add("2 " + name));
    Set<String> actual = new TreeSet<>();
    certificate
        .getSubjectAlternativeNames()
        .forEach(each -> actual.add(each.get(0) + " " + each.get(1)));
    assertEquals(expected, actual);
  }

  @Test
  void certificatesFromTestCaAreValidForOneDay() throws Exception {
    Instant now = Instant.now();
    CertificateAuthority authority = CertificateAuthority.createForTests(KeyType.EC);
    X509Certificate certificate = authority
        .issue(new X500Principal("CN=a"), List.of("a"), List.of())
        .chain()
        .get(0);
    certificate.checkValidity(Date.from(now));
    certificate.checkValidity(Date.from(now.plus(Duration.ofHours(23))));
    assertThrows(
        CertificateExpiredException.class,
        () -> certificate.checkValidity(Date.from(now.plus(Duration.ofHours(25)))));
    assertThrows(
        CertificateNotYetValidException.class,
        () -> certificate.checkValidity(Date.from(now.minus(Duration.ofHours(2)))));
  }

  @Test
  void sanExtensionIsCriticalWhenSubjectIsEmpty() throws Exception {
    CertificateAuthority authority = CertificateAuthority.createForTests(KeyType.EC);
    TlsIdentity identity = authority.issue(new X500Principal(""), List.of("kafka"), List.of());
    X509Certificate certificate = identity.chain().get(0);
    validateCertPath(identity, authority, Instant.now());
    assertEquals("", certificate.getSubjectX500Principal().getName());
    assertEquals(Set.of("2.5.29.15", "2.5.29.17"), certificate.getCriticalExtensionOIDs());
  }

  @Test
  void serialNumbersAreUniqueAndPositive() throws Exception {
    CertificateAuthority authority = CertificateAuthority.createForTests(KeyType.EC);
    X500Principal subject = new X500Principal("CN=a");
    X509Certificate one = authority.issue(subject, List.of(), List.of()).chain().get(0);
    X509Certificate other =
        authority.issue(subject, List.of(), List.of()).chain().get(0);
    assertFalse(one.getSerialNumber().equals(other.getSerialNumber()));
    assertTrue(one.getSerialNumber().signum() > 0);
  }

  /**
   * OpenSSL with {@code -x509_strict}, and Python by default, reject certificates without the key
   * usage and key identifier extensions.
   */
  @ParameterizedTest
  @EnumSource(KeyType.class)
  void certificatesHaveKeyUsageAndKeyIdentifiers(KeyType kind) throws Exception {
    CertificateAuthority authority = CertificateAuthority.createForTests(kind);
    X500Principal name = new X500Principal("CN=a");
    X509Certificate own = authority.certificate();
    X509Certificate node =
        authority.issue(name, List.of("a"), List.of()).chain().get(0);
    X509Certificate user = authority.issue(name, List.of(), List.of()).chain().get(0);

    assertEquals(Set.of(5, 6), keyUsageBits(own));
    assertEquals(kind == KeyType.RSA ? Set.of(0, 2) : Set.of(0), keyUsageBits(node));
    String server = "1.3.6.1.5.5.7.3.1";
    String client = "1.3.6.1.5.5.7.3.2";
    assertEquals(List.of(server, client), node.getExtendedKeyUsage());
    assertEquals(List.of(client), user.getExtendedKeyUsage());
    for (X509Certificate each : List.of(own, node, user)) {
      String signer = HexFormat.of().formatHex(each.getExtensionValue("2.5.29.35"));
      String key = HexFormat.of().formatHex(own.getExtensionValue("2.5.29.14"));
      assertTrue(signer.endsWith(key.substring(8)), signer);
    }
  }

  private static Set<Integer> keyUsageBits(X509Certificate certificate) {
    boolean[] bits = certificate.getKeyUsage();
    return IntStream.range(0, bits.length).filter(i -> bits[i]).boxed().collect(Collectors.toSet());
  }

  @Test
  void certificatesNeverOutliveTheirCa() throws Exception {
    CertificateAuthority authority = CertificateAuthority.createForCluster("orders");
    X509Certificate node = authority
        .issue(new X500Principal("CN=orders"), List.of("a"), List.of())
        .chain()
        .get(0);
    Instant now = Instant.now();
    node.checkValidity(Date.from(now.plus(Duration.ofDays(3649))));
    // The CA expires after 2049, when certificate dates switch from UTCTime to GeneralizedTime
    // encoding.
    authority.certificate().checkValidity(Date.from(now.plus(Duration.ofDays(30 * 365 - 1))));

    CertificateAuthority ofTests = CertificateAuthority.createForTests(KeyType.RSA);
    TlsIdentity identity = ofTests.identity();
    CertificateAuthority read =
        CertificateAuthority.fromPem(identity.chainPem(), identity.keyPem(Optional.empty()));
    assertEquals(
        ofTests.certificate().getNotAfter(),
        read.issue(new X500Principal("CN=shop"), List.of(), List.of())
            .chain()
            .get(0)
            .getNotAfter());
  }

  @Test
  void rejectsKeyOfAnotherCa() throws Exception {
    String certificate =
        CertificateAuthority.createForTests(KeyType.EC).identity().chainPem();
    for (KeyType kind : KeyType.values()) {
      String key = CertificateAuthority.createForTests(kind).identity().keyPem(Optional.empty());
      assertThrows(
          GeneralSecurityException.class, () -> CertificateAuthority.fromPem(certificate, key));
    }
  }

  @Test
  void caReadFromPemIssuesValidCertificates() throws Exception {
    CertificateAuthority authority = CertificateAuthority.createForCluster("orders");
    TlsIdentity own = authority.identity();
    CertificateAuthority read =
        CertificateAuthority.fromPem(own.chainPem(), own.keyPem(Optional.empty()));
    assertEquals(authority.certificate(), read.certificate());
    TlsIdentity identity = read.issue(new X500Principal("CN=shop"), List.of(), List.of());
    validateCertPath(identity, authority, Instant.now().plus(Duration.ofDays(3000)));
  }
}
