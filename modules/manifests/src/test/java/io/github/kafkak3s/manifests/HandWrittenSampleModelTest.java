package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.Voters;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the model of the five hand-written example manifests in {@code lint/hand-written}. */
class HandWrittenSampleModelTest {
  private final ManifestModel seed = TestModels.fromDirectory("lint/hand-written/manifests");
  private final List<KafkaNode> nodes = seed.nodes();

  @Test
  void findsOneClusterWithThreePods() {
    assertEquals(1, seed.clusters().size());
    assertEquals(
        List.of("kafka-0", "kafka-1", "kafka-2"),
        nodes.stream().map(KafkaNode::podName).toList());
    assertEquals(List.of(), seed.unresolvedConstructs());
    assertEquals(KafkaReleases.newest(), seed.clusters().get(0).oldestRelease());
  }

  @Test
  void everyPodHasTheSameNodeId() {
    for (KafkaNode node : nodes) {
      assertEquals(Optional.of(1), node.nodeId());
      assertEquals(
          "kafka-statefulset.yaml:44",
          formatLocation(node.nodeIdProperty().orElseThrow().definitionLocation()));
      assertEquals(
          "kafka-statefulset.yaml:45",
          formatLocation(node.nodeIdProperty().orElseThrow().valueLocation()));
    }
    assertEquals(Optional.of(Set.of(1)), seed.clusters().get(0).brokerIds());
  }

  @Test
  void readsVotersFromEnvironment() {
    Voters voters = seed.clusters().get(0).voters().orElseThrow();
    assertEquals(
        List.of(
            new Voter(1, "kafka-0.kafka", 9093),
            new Voter(2, "kafka-1.kafka", 9093),
            new Voter(3, "kafka-2.kafka", 9093)),
        voters.voters());
    assertEquals(
        "kafka-statefulset.yaml:46", formatLocation(voters.property().definitionLocation()));
    assertEquals("kafka-statefulset.yaml:47", formatLocation(voters.property().valueLocation()));
  }

  @Test
  void infersRolesFromVotersAndListeners() {
    for (KafkaNode node : nodes) {
      assertEquals(Set.of(Role.BROKER, Role.CONTROLLER), node.roles());
    }
  }

  @Test
  void detectsUnreadPropertiesFile() {
    KafkaNode node = nodes.get(0);
    assertEquals(KafkaStartMethod.Mechanism.IMAGE, node.startMethod().mechanism());
    assertEquals(Optional.empty(), node.propertiesFileInUse());
    assertEquals(1, node.unreadFiles().size());
    ConfigFile file = node.unreadFiles().get(0);
    assertEquals("/etc/kafka/server.properties", file.path());
    assertEquals("kafka-configmap.yaml:7", formatLocation(file.keyLocation()));
    assertEquals(16, file.properties().orElseThrow().entries().size());
    assertEquals(
        "kafka-configmap.yaml:23",
        formatLocation(file.properties()
            .orElseThrow()
            .byName()
            .get("transaction.state.log.min.isr")
            .location()));
  }

  @Test
  void declaredConfigDiffersFromEffectiveConfig() {
    KafkaNode node = nodes.get(2);
    assertTrue(node.declaredConfig().isComplete());
    assertEquals(Optional.of("3"), node.declaredConfig().value("default.replication.factor"));
    assertEquals(Optional.of("1"), node.effectiveConfig().value("default.replication.factor"));
    assertEquals(Optional.of("2"), node.declaredConfig().value("min.insync.replicas"));
    assertEquals(Optional.of("1"), node.effectiveConfig().value("min.insync.replicas"));
    assertEquals(
        Optional.of(true), node.effectiveConfig().booleanValue("auto.create.topics.enable"));
    assertEquals(
        Optional.of("PLAINTEXT://kafka-2:9092"),
        node.declaredConfig().value("advertised.listeners"));
    NodeProperty advertised =
        node.declaredConfig().findExplicit("advertised.listeners").orElseThrow();
    assertEquals("kafka-configmap.yaml:10", formatLocation(advertised.keyLocation()));
    assertEquals("PLAINTEXT://${HOSTNAME}:9092", advertised.rawValue());
    assertTrue(node.declaredConfig().isDefinitelyUnset("process.roles"));
    assertTrue(node.effectiveConfig().isDefinitelyUnset("listeners"));
    assertEquals(
        "kafka-configmap.yaml:8",
        formatLocation(node.declaredConfig().locationForMissingProperty()));
    assertEquals(
        "kafka-statefulset.yaml:43",
        formatLocation(node.effectiveConfig().locationForMissingProperty()));
  }

  @Test
  void logDirectoryIsAtVolumeRoot() {
    LogDirectory data = nodes.get(0).logDirectories().get(0);
    assertEquals("/var/lib/kafka/data", data.path());
    assertEquals(LogDirectory.Kind.CLAIM_TEMPLATE, data.kind());
    assertTrue(data.isVolumeRoot());
    assertEquals(Optional.empty(), data.storageClass());
    assertEquals("10Gi", data.size().orElseThrow().toCanonicalForm());
    assertEquals("kafka-configmap.yaml:14", formatLocation(data.property().keyLocation()));
  }

  @Test
  void detectsMissingFormatStep() {
    assertEquals(FormatCommand.Formatter.NOTHING, nodes.get(0).formatCommand().formatter());
  }

  @Test
  void readsListenersAndSecurityProtocols() {
    List<NodeListener> listeners = nodes.get(0).listeners();
    assertEquals(
        List.of("PLAINTEXT", "CONTROLLER"),
        listeners.stream().map(NodeListener::name).toList());
    assertEquals(Optional.of(SecurityProtocol.PLAINTEXT), listeners.get(1).protocol());
    assertTrue(listeners.get(1).isController());
    assertEquals("kafka-0", listeners.get(0).advertisedAddress().orElseThrow().host());
  }

  @Test
  void podsAreSelectedByOneHeadlessService() {
    List<Service> services = seed.servicesOf(nodes.get(0).workload());
    assertEquals(1, services.size());
    assertTrue(services.get(0).isHeadless());
    assertEquals(List.of(), seed.budgetsOf(nodes.get(0).workload()));
    assertEquals(List.of(), seed.policiesOf(nodes.get(0).workload()));
  }

  private static String formatLocation(SourceLocation location) {
    return location.file() + ":" + location.line();
  }
}
