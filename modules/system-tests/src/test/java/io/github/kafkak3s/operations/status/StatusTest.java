package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.collect.KafkaTools;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.KafkaState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code status} goal against real brokers, with a stub script in place of kubectl. */
@Requires(Requirement.LINUX)
@Tag("slow")
class StatusTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
        topics: {orders: {partitions: 3}}
      """;

  @TempDir
  private Path directory;

  private StatusFixture fixture;

  @BeforeEach
  void createFixture() {
    fixture = new StatusFixture(directory);
  }

  @Test
  void queriesKafkaWithSingleJvm() throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(SampleBundles.RELEASE, KAFKA_YAML)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      fixture.installFakeKubectl(cluster);
      List<String> lines = new ArrayList<>();
      Status.queryAndDiagnose(
          fixture.committedManifests(cluster), fixture.fakeKubectl(), lines::add);
      String text = String.join("\n", lines);
      assertTrue(text.contains("clients can write"), text);
      assertTrue(text.contains("quorum: leader kafka-0, 1 voter"), text);
      assertTrue(text.contains("partitions: 3, all in sync"), text);
      assertTrue(text.contains("disk used"), text);
      List<String> started = Files.readAllLines(directory.resolve("bin/started"));
      assertEquals(1, started.size(), started::toString);
      String program = started.get(0).replaceFirst(".* ", "");
      assertFalse(Files.exists(Path.of(program)), program);
    }
  }

  @Test
  void adoptedTopicsAndUsersChangeNothing() throws Exception {
    String secured = KAFKA_YAML.replace(
        "topics: {orders: {partitions: 3}}",
        "tls: {secret: kafka-tls}\n  authentication: scram-sha-512");
    String declarations = """
      topics:
        ledger: {partitions: 2, config: {retention.ms: 86400000, cleanup.policy: "compact,delete"}}
        orders: {config: {min.insync.replicas: 1, min.cleanable.dirty.ratio: "0.10"}}
      users:
        admin: {superUser: true}
        shop:
          reads: [orders, "led*"]
          streams: totals
          quotas: {producer_byte_rate: 10485760}
          acls: [{type: deny, operations: [read], resource: topic, name: ledger, host: 10.0.0.1}]
      """.indent(2);
    try (GeneratedCluster cluster =
        GeneratedCluster.of(SampleBundles.RELEASE, secured + declarations)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      fixture.installFakeKubectl(cluster);
      KafkaState before = inspect(cluster);
      assertEquals(MetadataVersions.featureLevelsOf("4.3"), before.featureLevels());
      assertEquals(
          DeclaredState.of(fixture.committedManifests(cluster)).users().byPrincipal(),
          before.users().orElseThrow());

      cluster.switchKafkaYaml(secured);
      Status status = Status.queryAndDiagnose(
          fixture.committedManifests(cluster), new SavedKubectlOutput(directory), line -> {});
      cluster.switchKafkaYaml(secured + status.adoption().write().orElseThrow());
      cluster.runProvisioner();

      DeclaredState adopted = DeclaredState.of(fixture.committedManifests(cluster));
      assertEquals(Set.of("ledger", "orders"), adopted.topics().keySet());
      assertEquals(before.users().orElseThrow(), adopted.users().byPrincipal());
      KafkaState after = inspect(cluster);
      assertEquals(before.topics(), after.topics());
      assertEquals(before.users(), after.users());
    }
  }

  /** Runs the inspect program with the broker's certificate, and saves its output. */
  private KafkaState inspect(GeneratedCluster cluster) throws IOException {
    ToolPod pod =
        ToolPod.of(fixture.committedManifests(cluster).brokers().get(0)).orElseThrow();
    String options =
        pod.options().replace("/etc/kafka-", cluster.machine().directory() + "/etc/kafka-");
    QueryResult result = fixture
        .fakeKubectl()
        .queryKafkaState(new ToolPod(pod.pod(), pod.container(), pod.tool(), options));
    Files.writeString(directory.resolve("quorum.txt"), result.text());
    return KafkaTools.parse(result, Map.of());
  }

  /** When kubectl exits, the program in the pod loses its stdin and must exit too. */
  @Test
  void inspectorExitsWhenStdinCloses() throws Exception {
    try (BareNodeEnvironment machine =
        BareNodeEnvironment.of(SampleBundles.RELEASE, List.of("kafka-0"))) {
      Path jar = directory.resolve("program.jar");
      Files.copy(Kubectl.class.getResourceAsStream("/io/github/kafkak3s/inspect/inspect.jar"), jar);
      fixture.createFakeImage(machine);
      Process program = new ProcessBuilder(
              directory.resolve("bin/java").toString(),
              "-cp",
              jar + ":" + directory.resolve("kafka/libs") + "/*",
              "io.github.kafkak3s.inspect.Inspect",
              jar.toString())
          .redirectErrorStream(true)
          .start();
      program
          .getOutputStream()
          .write("bootstrap.servers=kafka-0:9092\ndefault.api.timeout.ms=600000\n\n"
              .getBytes(StandardCharsets.UTF_8));
      program.getOutputStream().flush();
      while (Files.exists(jar) && program.isAlive()) {
        TimeUnit.MILLISECONDS.sleep(100);
      }
      program.getOutputStream().close();
      String output = program.inputReader().lines().collect(Collectors.joining("\n"));
      assertEquals(3, program.waitFor(), output);
    }
  }
}
