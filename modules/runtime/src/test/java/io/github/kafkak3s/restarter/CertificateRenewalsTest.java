package io.github.kafkak3s.restarter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the restarts for renewed certificates. One TLS listener on loopback serves for all pods.
 */
class CertificateRenewalsTest {
  private static final String NOTHING = "nothing to do";
  private static final String READY = "new ready, new ready";
  private static final String HOST = "kafka.example.org";

  private final List<String> log = new ArrayList<>();
  private final AtomicInteger connections = new AtomicInteger();

  @TempDir
  private Path directory;

  private CertificateAuthority ca;
  private ServerSocket listener;
  private volatile SSLContext served;
  private CertificateRenewals renewals;
  private Instant now = Instant.now();
  private Instant expiry;

  @BeforeEach
  void startListener() throws Exception {
    ca = CertificateAuthority.createForCluster("kafka");
    TlsIdentity first = issue(ca, "CN=kafka", HOST);
    writeSecret(first, ca);
    serve(first);
    expiry = first.chain().get(0).getNotAfter().toInstant();
    listener = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    new Thread(this::acceptConnections).start();
    watch("");
  }

  @AfterEach
  void stopListener() throws IOException {
    listener.close();
  }

  @Test
  void connectsOnlyOnceToEachProcess() {
    assertEquals(NOTHING, next(READY, "a"));
    assertEquals(NOTHING, next(READY, "a"));
    assertEquals(2, connections.get());
  }

  @Test
  void evictsOnePodAtATimeAfterRenewal() throws Exception {
    assertEquals(NOTHING, next(READY, "a"));
    writeSecret(issue(ca, "CN=kafka", HOST), ca);

    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
    assertEquals(
        "Waiting for kafka-1, which is starting Kafka. Pods with an old certificate: kafka-0.",
        next("new starting, new ready", "a"));
  }

  @Test
  void findsRenewalThatPrecedesItsOwnStart() throws Exception {
    writeSecret(issue(ca, "CN=kafka", HOST), ca);

    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
  }

  @Test
  void leavesNewPodsAloneIfItsOwnVolumeIsBehind() throws Exception {
    assertEquals(NOTHING, next(READY, "a"));
    TlsIdentity renewed = issue(ca, "CN=kafka", HOST);
    serve(renewed);

    assertEquals(NOTHING, next(READY, "b"));
    writeSecret(renewed, ca);
    assertEquals(NOTHING, next(READY, "b"));
  }

  @Test
  void refusesCertificateThatWouldBreakTheCluster() throws Exception {
    CertificateAuthority other = CertificateAuthority.createForCluster("other");

    writeSecret(issue(other, "CN=kafka", HOST), other);
    assertRefused("would reject the other pods");
    writeSecret(issue(other, "CN=kafka", HOST), ca);
    assertRefused("ca.crt does not trust");
    writeSecret(issue(ca, "CN=shop", HOST), ca);
    assertRefused("another subject");
    writeSecret(issue(ca.withLifetime(Duration.ofSeconds(-5)), "CN=kafka", HOST), ca);
    assertRefused("is valid only from");
    Files.writeString(directory.resolve("tls.crt"), "");
    assertRefused("has no certificate");
  }

  @Test
  void acceptsNewCaWhileBothAreTrusted() throws Exception {
    CertificateAuthority other = CertificateAuthority.createForCluster("other");
    writeSecret(issue(other, "CN=kafka", HOST), ca, other);

    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
  }

  @Test
  void externalListenerNeedsOnlyItsHost() throws Exception {
    watch(" " + HOST);
    CertificateAuthority other = CertificateAuthority.createForCluster("public");

    writeSecret(issue(other, "CN=shop", "shop.example.org"));
    assertRefused("is not valid for " + HOST);
    writeSecret(issue(other, "CN=any", "*.example.org"));
    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
  }

  @Test
  void waitsForMissingSecretAndClosedPort() throws Exception {
    Files.delete(directory.resolve("tls.crt"));
    assertEquals(NOTHING, next(READY, "a"));

    writeSecret(issue(ca, "CN=kafka", HOST), ca);
    listener.close();
    assertEquals(NOTHING, next(READY, "a"));
    assertEquals(NOTHING, next(READY, "a"));
    assertEquals(2, log.size(), log::toString);
  }

  @Test
  void renewsBeforeExpiryAlthoughListenerSecretIsWrong() throws Exception {
    watchListenerSecret("kafka", issue(ca, "CN=kafka", "shop.example.org").chainPem());
    writeSecret(issue(ca, "CN=kafka", HOST), ca);

    now = expiry.minus(Duration.ofDays(4));
    assertRefused(
        "is not valid for " + HOST + ". Correct it before " + expiry.minus(Duration.ofDays(3)));
    now = expiry.minus(Duration.ofDays(2));
    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
  }

  @Test
  void renewsAtOnceIfOnlyAnotherPoolHasTheWrongSecret() throws Exception {
    watchListenerSecret("kafka-edge", "");
    assertRefused("has no certificate");

    writeSecret(issue(ca, "CN=kafka", HOST), ca);
    assertEquals("Evicted kafka-1 to load a renewed certificate.", next(READY, "a"));
  }

  @Test
  void neverRestartsPodThatCouldNotReturn() throws Exception {
    now = expiry.minus(Duration.ofHours(1));
    watchListenerSecret("kafka", "");
    writeSecret(issue(ca, "CN=kafka", HOST), ca);
    assertRefused("has no certificate");

    watchListenerSecret("kafka", issue(ca, "CN=kafka", HOST).chainPem());
    writeSecret(issue(ca, "CN=shop", HOST), ca);
    assertRefused("another subject");
  }

  /** Watches the Secret of an external listener, followed by the cluster's Secret. */
  private void watchListenerSecret(String statefulSet, String chain) throws IOException {
    Path secret = Files.createDirectories(directory.resolve("external"));
    Files.writeString(secret.resolve("tls.crt"), chain);
    String port = " " + listener.getLocalPort() + " ";
    renewals = new CertificateRenewals(
        WatchedSecret.parseAll(
            statefulSet + port + secret + " " + HOST + "\nkafka" + port + directory),
        log::add);
  }

  private void assertRefused(String reason) {
    String message = next(READY, "a");
    assertTrue(message.startsWith("Not restarting Kafka") && message.contains(reason), message);
  }

  private void watch(String host) {
    renewals = new CertificateRenewals(
        WatchedSecret.parseAll("kafka " + listener.getLocalPort() + " " + directory + host),
        log::add);
  }

  /**
   * Returns the next step for kafka-1 and kafka-0. Another generation stands for recreated pods.
   */
  private String next(String states, String generation) {
    List<KafkaPod> pods = new ArrayList<>();
    for (String state : states.split(", ", -1)) {
      String name = "kafka-" + (1 - pods.size());
      ObjectNode pod = (ObjectNode) ClusterObjects.pod(name, state);
      ((ObjectNode) pod.path("metadata")).put("uid", name + generation);
      ((ObjectNode) pod.path("status")).put("podIP", "127.0.0.1");
      pods.add(new KafkaPod(name, pod, ClusterObjects.statefulSet("kafka", 2), ClusterObjects.NOW));
    }
    return renewals.nextStep(pods, now).map(UpdateStep::message).orElse(NOTHING);
  }

  private static TlsIdentity issue(CertificateAuthority issuer, String subject, String host)
      throws GeneralSecurityException {
    return issuer.issue(new X500Principal(subject), List.of(host), List.of());
  }

  private void writeSecret(TlsIdentity identity, CertificateAuthority... trusted) throws Exception {
    StringBuilder cas = new StringBuilder();
    for (CertificateAuthority each : trusted) {
      cas.append(TlsIdentity.toPem(each.certificate()));
    }
    Files.writeString(directory.resolve("tls.crt"), identity.chainPem());
    Files.writeString(directory.resolve("ca.crt"), cas);
  }

  private void serve(TlsIdentity identity) throws Exception {
    char[] password = "password".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "kafka", identity.key(), password, identity.chain().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    served = context;
  }

  /** Requires a client certificate, like the listeners between Kafka nodes. */
  private void acceptConnections() {
    while (!listener.isClosed()) {
      try (Socket plain = listener.accept();
          SSLSocket socket =
              (SSLSocket) served.getSocketFactory().createSocket(plain, null, true)) {
        connections.incrementAndGet();
        socket.setNeedClientAuth(true);
        socket.startHandshake();
      } catch (IOException e) {
        // The restarter ends every handshake, and the test closes the listener.
      }
    }
  }
}
