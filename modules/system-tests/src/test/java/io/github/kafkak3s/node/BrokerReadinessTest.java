package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link LocalReplicaSyncCheck} and {@link ReadinessAgent} against a real broker.
 *
 * <p>Broker 1 is stopped, so its replicas never catch up. Its checks query broker 0 instead, which
 * serves the same metadata. {@link RollingUpdateTest} covers a broker that catches up.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per pod")
@Tag("slow")
class BrokerReadinessTest {
  private static final Optional<String> READY = Optional.empty();
  private static final List<Integer> BOTH_BROKERS = List.of(0, 1);

  private static DegradedCluster cluster;
  private static CertificateAuthority ca;

  private final List<LocalReplicaSyncCheck> checks = new ArrayList<>();

  @TempDir
  Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new DegradedCluster();
    ca = CertificateAuthority.createForCluster("kafka");
    TlsIdentity identity = ca.issue(
        new X500Principal("CN=kafka"), List.of(), List.of(cluster.nodes().address(0)));
    PropertiesLines tls = TlsFiles.configure(
        new PropertiesLines(List.of()), cluster.nodes().workingDirectory(), ca, identity);
    cluster.start(config -> new PropertiesLines(
            Stream.concat(config.lines().stream(), tls.lines().stream()).toList())
        .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL")
        .with("listeners", config.get("listeners") + "," + tlsListener())
        .with("advertised.listeners", config.get("advertised.listeners") + "," + tlsListener()));
    cluster.createTopics(List.of(
        new NewTopic("orders-v2", Map.of(0, BOTH_BROKERS, 1, BOTH_BROKERS)),
        new NewTopic("leaderless", Map.of(0, List.of(1))),
        new NewTopic("local", Map.of(0, List.of(0))),
        new NewTopic("deleted", Map.of(0, BOTH_BROKERS)),
        new NewTopic("moved", Map.of(0, BOTH_BROKERS))));
    cluster.stopSecondBroker();
  }

  private static String tlsListener() {
    return "SSL://" + cluster.nodes().address(0) + ":9094";
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @AfterEach
  void closeChecks() {
    checks.forEach(LocalReplicaSyncCheck::close);
  }

  /** Until Kafka opens its port, an empty disk does not mean that the broker has no replicas. */
  @Test
  void isNotReadyWhilePortIsClosed() throws IOException {
    PropertiesLines config =
        brokerConfig(1).with("advertised.listeners", "PLAINTEXT://" + cluster.address(1));
    assertEquals(Optional.of(""), newCheck(config).reasonNotReady());
  }

  @Test
  void isReadyIfDiskHasNoReplicas() throws IOException {
    PropertiesLines config = brokerConfig(
        1, "__cluster_metadata-0", "lost+found", "orders-v2-0.4f1c9e-delete", "orders-v2");
    assertEquals(READY, newCheck(config).reasonNotReady());
  }

  @Test
  void isReadyIfOnlyOtherBrokersAreOutOfSync() throws IOException {
    PropertiesLines config = brokerConfig(0, "orders-v2-0", "orders-v2-1");
    assertEquals(READY, newCheck(config).reasonNotReady());
  }

  @Test
  void countsOutOfSyncReplicasOnEveryDisk() throws IOException {
    PropertiesLines config = brokerConfig(1, "local-0");
    Path secondDisk = createDisk("second-disk", "orders-v2-0", "orders-v2-1");
    LocalReplicaSyncCheck check =
        newCheck(config.with("log.dirs", config.get("log.dirs") + "," + secondDisk));
    assertEquals(Optional.of("kafka-1 copies 2 of 3 partitions"), check.reasonNotReady());
    assertEquals(Optional.of("kafka-1 copies 2 of 3 partitions"), check.reasonNotReady());
  }

  @Test
  void waitsForPartitionWithoutLeader() throws IOException {
    assertEquals(
        Optional.of("kafka-1 copies 1 of 1 partitions"),
        newCheck(brokerConfig(1, "leaderless-0")).reasonNotReady());
  }

  @Test
  void becomesReadyWhenOutOfSyncTopicIsDeleted() throws Exception {
    LocalReplicaSyncCheck check = newCheck(brokerConfig(1, "deleted-0"));
    assertEquals(Optional.of("kafka-1 copies 1 of 1 partitions"), check.reasonNotReady());
    cluster.admin().deleteTopics(List.of("deleted")).all().get();
    Polling.until(check::reasonNotReady, READY::equals);
  }

  @Test
  void findsOutOfSyncReplicaBeyondFirstRequest() throws IOException {
    createDisk(
        "disk", IntStream.range(0, 500).mapToObj(i -> "gone" + i + "-0").toArray(String[]::new));
    assertEquals(
        Optional.of("kafka-1 copies 2 of 502 partitions"),
        newCheck(brokerConfig(1, "orders-v2-0", "orders-v2-1")).reasonNotReady());
  }

  @Test
  void isNotReadyUntilEveryDiskCanBeListed() throws IOException {
    PropertiesLines config = brokerConfig(0, "local-0");
    LocalReplicaSyncCheck check = newCheck(
        config.with("log.dirs", config.get("log.dirs") + "," + directory.resolve("second-disk")));
    String reason = check.reasonNotReady().orElseThrow();
    assertTrue(reason.startsWith("the replicas of kafka-0 are unknown: "), reason);
    createDisk("second-disk");
    assertEquals(READY, check.reasonNotReady());
  }

  @Test
  void reloadsTruststoreAfterFailedTlsHandshake() throws Exception {
    Path truststore = TlsFiles.writeTruststore(directory, ca.createUnrelatedCaWithSameName());
    LocalReplicaSyncCheck check = newCheck(brokerConfig(0, "local-0")
        .with("inter.broker.listener.name", "SSL")
        .with("advertised.listeners", tlsListener())
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.location", truststore.toString()));
    String reason = check.reasonNotReady().orElseThrow();
    assertTrue(reason.matches("kafka-0 does not respond: .*SslAuthenticationException.*"), reason);
    TlsFiles.writeTruststore(directory, ca);
    assertEquals(READY, check.reasonNotReady());
  }

  @Test
  void agentReplacesStaleStatusAndReportsReadyOnceReplicaIsMovedAway() throws Exception {
    Path status = Files.writeString(directory.resolve("status"), "in sync\n");
    ReadinessAgent.premain(writeConfig(brokerConfig(1, "moved-0")) + "," + status);
    assertNotEquals("in sync\n", Files.readString(status));
    Polling.until(() -> Files.readString(status), "kafka-1 copies 1 of 1 partitions\n"::equals);
    cluster.reassign("moved", List.of(0));
    Polling.until(() -> Files.readString(status), "in sync\n"::equals);
  }

  /** Returns the config of a broker whose disk has the given directories. */
  private PropertiesLines brokerConfig(int id, String... directories) throws IOException {
    return new PropertiesLines(List.of(
        "node.id=" + id,
        "log.dirs=" + createDisk("disk", directories),
        "inter.broker.listener.name=PLAINTEXT",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL",
        "advertised.listeners=PLAINTEXT://" + cluster.address(0)));
  }

  private Path createDisk(String name, String... directories) throws IOException {
    Path disk = Files.createDirectories(directory.resolve(name));
    for (String each : directories) {
      Files.createDirectory(disk.resolve(each));
    }
    return disk;
  }

  private Path writeConfig(PropertiesLines config) throws IOException {
    return Files.write(
        directory.resolve("kafka-" + config.get("node.id") + ".properties"), config.lines());
  }

  private LocalReplicaSyncCheck newCheck(PropertiesLines config) throws IOException {
    LocalReplicaSyncCheck check =
        new LocalReplicaSyncCheck(new NodeProperties(writeConfig(config)));
    checks.add(check);
    return check;
  }
}
