package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests when {@code min.insync.replicas} is raised. The cluster has one broker, so a topic that is
 * declared with three replicas keeps waiting for them.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
@Tag("slow")
class ClusterChangesTest {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String OFFSETS_TOPIC = "__consumer_offsets";
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");

  private static PlaintextCluster cluster;
  private static Admin admin;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    cluster.startBroker(0).awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0);
    cluster.createTopic(OFFSETS_TOPIC, 0, Map.of("cleanup.policy", "compact"));
  }

  @BeforeEach
  void resetMinIsr() throws Exception {
    DynamicConfigs configs = new DynamicConfigs(admin);
    configs.set(ALL_BROKERS, MIN_ISR, "1");
    configs.set(DynamicConfigs.topicResource(OFFSETS_TOPIC), MIN_ISR, "1");
    cluster.awaitMetadataOnAllBrokers();
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @Test
  void postponesClusterDefaultWhileUndeclaredTopicsNeedReplicas() throws Exception {
    ClusterChanges changes = changesFor("replicate * replicas=3", "default " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(changes.compareAll(admin)));
    assertTrue(changes.hasPostponedConfigs());
    assertEquals(
        List.of("all brokers: min.insync.replicas=2 (was 1)"), applyPostponedConfigs(changes));
  }

  @Test
  void capsOnlyTheDeclaredTopicThatNeedsReplicas() throws Exception {
    cluster.createTopic("growing", 0, Map.of());
    cluster.createTopic("complete", 0, Map.of());
    ClusterChanges changes = changesFor(
        "topic growing replicas=3", "topic complete replicas=1", "default " + MIN_ISR + "=2");
    assertEquals(
        List.of(
            "all brokers: min.insync.replicas=2 (was 1)", "topic growing: min.insync.replicas=1"),
        apply(changes.compareAll(admin)));
    assertEquals(
        List.of("topic growing: min.insync.replicas removed (was 1)"),
        applyPostponedConfigs(changes));
  }

  @Test
  void postponesInternalTopicUntilItHasItsReplicasAndKeepsItsOtherOverrides() throws Exception {
    ClusterChanges changes =
        changesFor("replicate " + OFFSETS_TOPIC + " replicas=3 " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(changes.compareAll(admin)));
    assertTrue(changes.hasPostponedConfigs());
    applyPostponedConfigs(changes);
    assertEquals(
        Map.of("cleanup.policy", "compact", MIN_ISR, "2"), cluster.overridesOf(OFFSETS_TOPIC));
  }

  @Test
  void skipsInternalTopicThatKafkaHasNotCreatedYet() throws Exception {
    ClusterChanges changes =
        changesFor("replicate __transaction_state replicas=3 " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(changes.compareAll(admin)));
    assertFalse(changes.hasPostponedConfigs());
  }

  @Test
  void keepsUndeclaredClusterDefaults() throws Exception {
    new DynamicConfigs(admin).set(ALL_BROKERS, "log.retention.ms", "-1");
    cluster.awaitMetadataOnAllBrokers();
    assertEquals(
        List.of("all brokers: min.insync.replicas=2 (was 1)"),
        apply(changesFor("default " + MIN_ISR + "=2").compareAll(admin)));
  }

  private static ClusterChanges changesFor(String... lines) {
    DesiredState state = new DesiredState(List.of(lines));
    return new ClusterChanges(state, new PlacementGoals(state), new Properties(), null, null);
  }

  /** Compares and applies the configs as the provisioner does once all replicas exist. */
  private static List<String> applyPostponedConfigs(ClusterChanges changes) throws Exception {
    return apply(changes.compareConfigs(admin, Map.of()));
  }

  /** Applies the changes and returns their descriptions. */
  private static List<String> apply(ChangeSet changes) throws Exception {
    RecordedLog output = new RecordedLog();
    assertEquals(List.of(), changes.apply(output.log()));
    cluster.awaitMetadataOnAllBrokers();
    return output.lines();
  }
}
