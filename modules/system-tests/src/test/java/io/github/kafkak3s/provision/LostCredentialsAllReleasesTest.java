package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the provisioner against a Kafka bug: a node that replays the deletion of a credential can
 * lose all credentials, and a controller then exits at the next deletion.
 */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class LostCredentialsAllReleasesTest {
  private static final int USER_PORT = 9095;
  private static final int INTACT_BROKER = 3;
  private static final int RESTARTED_BROKER = 4;
  private static final String SNAPSHOT_INTERVAL = "metadata.log.max.snapshot.interval.ms";

  /**
   * The users in the order in which Kafka replays them. Deleting the first user triggers the bug.
   */
  private final List<String> users = List.copyOf(IntStream.range(0, 102)
      .mapToObj(i -> "user-" + i)
      .collect(Collectors.toCollection(HashSet::new)));

  private final Locale originalLocale = Locale.getDefault();
  private final List<BareNode> nodes = new ArrayList<>();
  private final Map<String, String> tls = new TreeMap<>();
  private BareNodes kafka;
  private Admin admin;
  private WatchingPod pod;

  @BeforeEach
  void startCluster() throws Exception {
    // Kafka's SCRAM client formats numbers with the default locale.
    Locale.setDefault(Locale.ROOT);
    kafka = BareNodes.of(SampleBundles.RELEASE);
    createCertificate();
    for (int id = 0; id <= RESTARTED_BROKER; id++) {
      PropertiesLines config =
          id < INTACT_BROKER ? kafka.controllerConfig(id, 0, 1, 2) : brokerConfig(id);
      nodes.add(kafka
          .createNode(
              id,
              config
                  .with("controller.quorum.fetch.timeout.ms", "10000")
                  .with(
                      "authorizer.class.name",
                      "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                  .with("super.users", "User:ANONYMOUS"))
          .format()
          .start());
    }
    nodes.get(INTACT_BROKER).awaitPort(USER_PORT);
    nodes.get(RESTARTED_BROKER).awaitPort(USER_PORT);
    Properties client =
        clientOptions("SSL", kafka.address(INTACT_BROKER) + ":" + BareNodes.CLIENT_PORT);
    admin = Admin.create(client);
    Path file = kafka.workingDirectory().resolve("client.properties");
    try (Writer writer = Files.newBufferedWriter(file)) {
      client.store(writer, null);
    }
    pod = new WatchingPod(
        kafka.workingDirectory(), file, userAddress(INTACT_BROKER), Duration.ofMinutes(1));
    for (String user : users) {
      pod.writePassword(user, "password of " + user);
    }
    declareAllExceptFirst(0);
    pod.start();
    pod.run().awaitLine(Provision.APPLIED_MESSAGE);
  }

  @AfterEach
  void stopCluster() throws IOException {
    Locale.setDefault(originalLocale);
    try {
      pod.close();
      admin.close();
    } finally {
      kafka.close();
    }
  }

  @Test
  void avoidsLossOfCredentialsAndRepairsItAfterManualDeletion() throws Exception {
    revokeFirst(1);
    BareNode standby =
        nodes.get((admin.describeMetadataQuorum().quorumInfo().get().leaderId() + 1) % 3);
    standby
        .stop()
        .configure(standby.options().with(SNAPSHOT_INTERVAL, "2000"))
        .start()
        .awaitLog("Successfully wrote");
    standby
        .stop()
        .configure(standby.options().with(SNAPSHOT_INTERVAL, "3600000"))
        .start()
        .awaitLog("Kafka Server started");
    revokeFirst(2);
    List<String> declared = users.subList(2, users.size());

    pod.stopContainer();
    restartBroker();
    assertTrue(canAuthenticate(declared.get(0), RESTARTED_BROKER));
    assertFalse(canAuthenticate(users.get(0), RESTARTED_BROKER));
    assertTrue(nodes.stream().allMatch(BareNode::isRunning));

    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion(users.get(0), ScramMechanism.SCRAM_SHA_512)))
        .all()
        .get();
    pod.start();
    Instant restart = Instant.now();
    restartBroker();
    for (String user : declared) {
      pod.run().awaitLine("restore the password of user " + user);
    }
    System.out.println("Time from the restart until all passwords are back: "
        + Duration.between(restart, Instant.now()).toSeconds() + " s");
    for (String user : declared) {
      assertTrue(
          canAuthenticate(user, INTACT_BROKER) && canAuthenticate(user, RESTARTED_BROKER), user);
    }
    assertFalse(canAuthenticate(users.get(1), RESTARTED_BROKER));
    assertTrue(nodes.stream().allMatch(BareNode::isRunning));
  }

  private void restartBroker() throws Exception {
    nodes.get(RESTARTED_BROKER).stop().start().awaitPort(USER_PORT);
  }

  private void revokeFirst(int count) throws Exception {
    declareAllExceptFirst(count);
    pod.run().awaitLine("revoke the password of user " + users.get(count - 1));
  }

  private void declareAllExceptFirst(int count) throws IOException {
    pod.writeState(
        "undeclared revoke",
        users.stream().skip(count).map(user -> "user " + user).collect(Collectors.joining("\n")));
  }

  private boolean canAuthenticate(String user, int broker) throws InterruptedException {
    Properties options = clientOptions("SASL_SSL", userAddress(broker));
    options.put("sasl.mechanism", "SCRAM-SHA-512");
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"password of %s\";"
            .formatted(user, user));
    try (Admin client = Admin.create(options)) {
      client.describeCluster().clusterId().get();
      return true;
    } catch (ExecutionException e) {
      assertInstanceOf(SaslAuthenticationException.class, e.getCause());
      return false;
    }
  }

  private Properties clientOptions(String protocol, String address) {
    Properties options = new Properties();
    options.putAll(tls);
    options.put("security.protocol", protocol);
    options.put("bootstrap.servers", address);
    return options;
  }

  private String userAddress(int broker) {
    return kafka.address(broker) + ":" + USER_PORT;
  }

  private PropertiesLines brokerConfig(int id) {
    String listeners = kafka.formatListener("SSL", id) + ",SASL_SSL://" + userAddress(id);
    PropertiesLines config = kafka
        .brokerConfig(id, 0, 1, 2)
        .with("listeners", listeners)
        .with("advertised.listeners", listeners)
        .with("listener.security.protocol.map", "SSL:SSL,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "SSL")
        .with("sasl.enabled.mechanisms", "SCRAM-SHA-512")
        .with(
            "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required;");
    for (Map.Entry<String, String> option : tls.entrySet()) {
      config = config.with(option.getKey(), option.getValue());
    }
    return config;
  }

  private void createCertificate() throws Exception {
    String file = kafka.workingDirectory().resolve("tls.p12").toString();
    Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-keyalg",
            "EC",
            "-dname",
            "CN=kafka",
            "-keystore",
            file,
            "-storepass",
            "testing",
            "-ext",
            "san=ip:" + kafka.address(INTACT_BROKER) + ",ip:" + kafka.address(RESTARTED_BROKER))
        .start();
    assertEquals(0, keytool.waitFor());
    for (String store : List.of("keystore", "truststore")) {
      tls.put("ssl." + store + ".location", file);
      tls.put("ssl." + store + ".password", "testing");
    }
  }
}
