package io.github.kafkak3s.restarter;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The public files of a TLS Secret, and the port on which the pods of one StatefulSet present its
 * certificate. The restarter's volume leaves out the private key.
 */
final class WatchedSecret {
  private final String statefulSet;
  private final int port;
  private final Path directory;
  private final Optional<String> externalHost;

  private WatchedSecret(
      String statefulSet, int port, Path directory, Optional<String> externalHost) {
    this.statefulSet = statefulSet;
    this.port = port;
    this.directory = directory;
    this.externalHost = externalHost;
  }

  /**
   * Parses lines of the form {@code <StatefulSet> <port> <directory> [<host>]}. The directory is
   * named after the Secret. Only the Secret of an external listener has a host.
   */
  static List<WatchedSecret> parseAll(String text) {
    List<WatchedSecret> secrets = new ArrayList<>();
    text.lines()
        .map(line -> line.split(" ", -1))
        .forEach(fields -> secrets.add(new WatchedSecret(
            fields[0],
            Integer.parseInt(fields[1]),
            Path.of(fields[2]),
            fields.length > 3 ? Optional.of(fields[3]) : Optional.empty())));
    return secrets;
  }

  String name() {
    return directory.getFileName().toString();
  }

  int port() {
    return port;
  }

  boolean isUsedBy(KafkaPod pod) {
    return pod.statefulSetName().equals(statefulSet);
  }

  /**
   * Returns whether Kafka starts and rejoins its cluster with this Secret, even if the certificate
   * is wrong. Kafka only has to parse the certificate of an external listener.
   */
  boolean affectsOnlyExternalClients() {
    try {
      readChain();
      return externalHost.isPresent();
    } catch (IOException | CertificateException e) {
      return false;
    }
  }

  boolean exists() {
    return Files.exists(directory.resolve("tls.crt"));
  }

  /** Returns the certificate, followed by its chain. */
  List<X509Certificate> readChain() throws IOException, CertificateException {
    return read("tls.crt");
  }

  /**
   * Checks that a pod still works with its clients and peers after it has loaded the Secret.
   *
   * @param served the chain that the pod presents now, as its peers do
   * @throws GeneralSecurityException with the reason as a clause, if the pod must not restart
   */
  void checkReplacementOf(List<X509Certificate> served, boolean hasPeers)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> chain = readChain();
    X509Certificate renewed = chain.get(0);
    try {
      renewed.checkValidity();
    } catch (CertificateException e) {
      throw new CertificateException(
          "its certificate is valid only from " + renewed.getNotBefore().toInstant() + " until "
              + renewed.getNotAfter().toInstant(),
          e);
    }
    if (externalHost.isPresent()) {
      if (covers(served.get(0), externalHost.get()) && !covers(renewed, externalHost.get())) {
        throw new CertificateException("its certificate is not valid for " + externalHost.get());
      }
      return;
    }
    if (!renewed.getSubjectX500Principal().equals(served.get(0).getSubjectX500Principal())) {
      throw new CertificateException(
          "its certificate has another subject, which super.users may lack");
    }
    if (!isTrusted(chain)) {
      throw new CertificateException("its ca.crt does not trust its certificate");
    }
    if (hasPeers && !isTrusted(served)) {
      throw new CertificateException(
          "a restarted pod would reject the other pods, whose certificate has expired or is from another CA. Delete all Kafka pods together");
    }
  }

  private boolean isTrusted(List<X509Certificate> chain)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate ca : read("ca.crt")) {
      store.setCertificateEntry("ca-" + store.size(), ca);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    try {
      ((X509TrustManager) factory.getTrustManagers()[0])
          .checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }

  private static boolean covers(X509Certificate certificate, String host)
      throws CertificateException {
    String wildcard = host.replaceFirst("^[^.]*", "*");
    return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
        .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
        .anyMatch(name -> name.equals(host) || name.equals(wildcard));
  }

  private List<X509Certificate> read(String file) throws IOException, CertificateException {
    List<X509Certificate> certificates = new ArrayList<>();
    try (InputStream pem = Files.newInputStream(directory.resolve(file))) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        certificates.add((X509Certificate) each);
      }
    }
    if (certificates.isEmpty()) {
      throw new CertificateException("its " + file + " has no certificate");
    }
    return certificates;
  }
}
