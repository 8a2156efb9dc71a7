package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.access.ManualChanges;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.sequences.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/**
 * Lockouts, reverts and pauses on a shared broker. Each commit gets a new pod. The first release
 * with a memory deploys the earlier commits, unless the system property
 * {@code kafka-k3s.incidents.current} is true.
 */
final class IncidentCases {
  private static final String NOT_AUTHORIZED = "TopicAuthorizationException";
  private static final String NOT_AUTHENTICATED = "SaslAuthenticationException";
  private static final String PAUSED = "corrections paused";
  private static final String LEAKED = "leaked";

  private final LocalCluster cluster;
  private final Path base;
  private final WatchCases.ClientFactory clients;
  private WatchingPod pod;
  private UserClient superUser;
  private Admin admin;

  IncidentCases(LocalCluster cluster, Path base, WatchCases.ClientFactory clients) {
    this.cluster = cluster;
    this.base = base;
    this.clients = clients;
  }

  Stream<DynamicTest> cases() {
    return Stream.of(
        withEmptyMemory("keeps an open connection locked out", this::keepsOpenConnectionLockedOut),
        withEmptyMemory("never restores a password that was reset", this::keepsPasswordReset),
        withEmptyMemory(
            "reports a hold whose topic is no longer declared", this::reportsAbandonedHold),
        withEmptyMemory("does not repeat a deletion after a revert", this::keepsReceipts),
        withEmptyMemory("holds a reverted increase", this::holdsRevertedIncrease),
        withEmptyMemory(
            "holds a deletion that arrives with the upgrade", this::holdsDeletionWithoutMemory),
        withEmptyMemory("keeps emergency changes while paused", this::keepsEmergencyChanges),
        withEmptyMemory("takes over if its clock was behind", this::takesOverWithEarlierStart));
  }

  private DynamicTest withEmptyMemory(String name, Executable test) {
    return dynamicTest(name, () -> {
      String listener = cluster.preferredClientListener();
      Path properties = cluster.writeClientProperties(listener);
      pod = new WatchingPod(
          base, properties, cluster.bootstrapServers().get(listener), Duration.ofMillis(20));
      superUser = UserClient.of(properties);
      admin = Admin.create(superUser.options());
      try {
        Memory memory = Memory.read(admin);
        Stream.of(Fact.values()).forEach(fact -> memory.retain(fact, Set.of()));
        memory.save();
        test.execute();
      } finally {
        pod.close();
        admin.close();
      }
    });
  }

  private void keepsOpenConnectionLockedOut() throws Exception {
    pod.writePassword("thief", LEAKED);
    deployEarlier("user thief", "allow thief write topic watched", "allow thief write topic other");
    Properties config = clients.create("thief", LEAKED).options();
    config.put("enable.idempotence", "false");
    try (var producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      Executable write =
          () -> producer.send(new ProducerRecord<>(WatchingPod.TOPIC, "one")).get();
      assertDoesNotThrow(write);
      new ManualChanges(admin, "thief").deny();

      deploy("user thief", "allow thief write topic watched");
      pod.writePassword("thief", "new");

      pod.run().awaitLine("set the password of user thief");
      pod.awaitItems("thief manual-deny");
      assertInstanceOf(
          TopicAuthorizationException.class,
          assertThrows(ExecutionException.class, write).getCause());
    }
  }

  private void keepsPasswordReset() throws Exception {
    pod.writePassword("reset", LEAKED);
    deployEarlier("user reset");
    new ManualChanges(admin, "reset").setPassword("by hand");
    pod.awaitItems("reset manual-password");

    deploy("user reset absent");
    deploy("user reset");

    pod.awaitItems("reset manual-password");
    assertEquals(NOT_AUTHENTICATED, clients.create("reset", LEAKED).produce("watched", "one"));
  }

  private void reportsAbandonedHold() throws Exception {
    admin.createTopics(List.of(new NewTopic("adopted", 1, (short) 1))).all().get();
    assertEquals(UserClient.SUCCESS, superUser.produce("adopted", "one"));
    deployEarlier(
        "topic adopted cleanup.policy=compact", "topic archive retention.ms=-1 retention.bytes=-1");
    pod.awaitItems("adopted keeps-less");

    deploy();
    pod.awaitItems("adopted abandoned-hold");

    new DynamicConfigs(admin)
        .set(DynamicConfigs.topicResource("adopted"), "retention.ms", "90000000");
    pod.awaitItems();
  }

  private void keepsReceipts() throws Exception {
    String[] deleting = {
      "topic emptied absent guarded",
      "topic lowered retention.ms=70000000",
      "replaces lowered time=-1 id=0123456789abcdef guarded"
    };
    String[] keeping = {"topic emptied", "topic lowered retention.ms=-1"};
    deployEarlier(keeping);
    deployEarlier(deleting);
    pod.awaitItems();
    deploy(keeping);
    assertEquals(UserClient.SUCCESS, superUser.produce("lowered", "one"));

    deploy(deleting);
    pod.awaitItems("emptied topic-reappeared", "lowered keeps-less");
    assertEquals(Map.of("retention.ms", "-1"), overridesOf("lowered"));

    deploy("topic emptied absent guarded id=fedcba9876543210");
    assertFalse(admin.listTopics().names().get().contains("emptied"));
  }

  /** A revert generates the lower value without a request. */
  private void holdsRevertedIncrease() throws Exception {
    deployEarlier("topic raised retention.ms=70000000");
    assertEquals(UserClient.SUCCESS, superUser.produce("raised", "one"));
    deployEarlier("topic raised retention.ms=90000000");
    pod.awaitItems();

    deploy("topic raised retention.ms=70000000");

    pod.awaitItems("raised keeps-less");
    assertEquals(Map.of("retention.ms", "90000000"), overridesOf("raised"));
  }

  private void holdsDeletionWithoutMemory() throws Exception {
    admin.createTopics(List.of(new NewTopic("bundled", 1, (short) 1))).all().get();
    assertEquals(UserClient.SUCCESS, superUser.produce("bundled", "one"));

    deploy("topic bundled absent guarded id=1111111111111111");
    pod.awaitItems("bundled topic-reappeared");

    deploy("topic bundled absent guarded id=2222222222222222");
    assertFalse(admin.listTopics().names().get().contains("bundled"));
  }

  private void keepsEmergencyChanges() throws Exception {
    String users = "user wide\nallow wide write topic wa*\nuser erased";
    pod.writePassword("wide", LEAKED);
    pod.writePassword("erased", LEAKED);
    deployEarlier(users, "topic wages retention.ms=90000000");
    deploy(PAUSED, users, "topic wages retention.ms=90000000");
    new ManualChanges(admin, "wide").narrow("wa", "watched");
    new ManualChanges(admin, "erased").deletePassword();
    new DynamicConfigs(admin).set(DynamicConfigs.topicResource("wages"), "retention.bytes", "5000");

    deploy(PAUSED, users, "topic wages retention.ms=1000", "replaces wages time=90000000 id=1");

    pod.awaitItems("wide paused", "erased paused", "wages paused");
    assertEquals(UserClient.SUCCESS, clients.create("wide", LEAKED).produce("watched", "one"));
    assertEquals(NOT_AUTHORIZED, clients.create("wide", LEAKED).produce("wages", "one"));
    assertEquals(NOT_AUTHENTICATED, clients.create("erased", LEAKED).produce("watched", "one"));
    assertEquals(
        Map.of("retention.ms", "90000000", "retention.bytes", "5000"), overridesOf("wages"));
  }

  private void takesOverWithEarlierStart() throws Exception {
    deployEarlier();
    replacePod("topic takeover");
    Files.writeString(pod.resolve("first-start"), "1");

    pod.start();

    pod.awaitItems();
    pod.run().awaitLine("create topic takeover");
  }

  private void deployEarlier(String... lines) throws Exception {
    replacePod(lines);
    pod.start(
        Boolean.getBoolean("kafka-k3s.incidents.current")
            ? Provision.class
            : loadReleasedProvisioner());
  }

  private Class<?> loadReleasedProvisioner() throws Exception {
    Path jars = Files.createTempDirectory(base, "released-");
    Path fixture =
        CaseFiles.repositoryRoot().resolve("modules/compiler/src/test/resources/released/memory");
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files
          .filter(each -> each.getFileName().toString().contains("provision-program"))
          .toList()) {
        YamlNode map = YamlReader.readSingleDocument(
                "", Files.readString(file), YamlLimits.MANIFESTS, new Findings())
            .orElseThrow();
        for (YamlMap.Entry jar : map.entriesAt("binaryData")) {
          Files.write(
              jars.resolve(jar.name()),
              Base64.getMimeDecoder().decode(map.textAt("binaryData", jar.name())));
        }
      }
    }
    return Program.loaderOf(List.of(jars.resolve("provision.jar")))
        .loadClass(Provision.class.getName());
  }

  private void deploy(String... lines) throws Exception {
    replacePod(lines);
    pod.start();
  }

  private void replacePod(String... lines) throws Exception {
    if (pod.run() != null) {
      pod.stopContainer();
    }
    pod = pod.copy();
    pod.writeState(lines);
  }

  private Map<String, String> overridesOf(String topic) throws Exception {
    ConfigResource resource = DynamicConfigs.topicResource(topic);
    return new DynamicConfigs(admin).fetchOverrides(List.of(resource)).get(resource);
  }
}
