package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.program.state.DesiredState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests when {@code min.insync.replicas} is raised. The cluster has one broker, so a topic that is
 * declared with three replicas keeps waiting for them.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class ClusterDefaultsTest {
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
    List<String> state = List.of("replicate * replicas=3", "default " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(state));

    assertEquals(
        List.of("all brokers: min.insync.replicas=2 (was 1)"), applyPostponedConfigs(state));
  }

  @Test
  void capsOnlyTheDeclaredTopicThatNeedsReplicas() throws Exception {
    cluster.createTopic("growing", 0, Map.of());
    cluster.createTopic("complete", 0, Map.of());
    List<String> state = List.of(
        "topic growing replicas=3", "topic complete replicas=1", "default " + MIN_ISR + "=2");
    assertEquals(
        List.of(
            "all brokers: min.insync.replicas=2 (was 1)", "topic growing: min.insync.replicas=1"),
        apply(state));
    assertEquals(
        List.of("topic growing: min.insync.replicas removed (was 1)"),
        applyPostponedConfigs(state));
  }

  @Test
  void postponesInternalTopicUntilItHasItsReplicasAndKeepsItsOtherOverrides() throws Exception {
    List<String> state = List.of("replicate " + OFFSETS_TOPIC + " replicas=3 " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(state));

    applyPostponedConfigs(state);
    assertEquals(
        Map.of("cleanup.policy", "compact", MIN_ISR, "2"), cluster.overridesOf(OFFSETS_TOPIC));
  }

  @Test
  void skipsInternalTopicThatKafkaHasNotCreatedYet() throws Exception {
    List<String> state = List.of("replicate __transaction_state replicas=3 " + MIN_ISR + "=2");
    assertEquals(List.of(), apply(state));
  }

  @Test
  void keepsUndeclaredClusterDefaults() throws Exception {
    new DynamicConfigs(admin).set(ALL_BROKERS, "log.retention.ms", "-1");
    cluster.awaitMetadataOnAllBrokers();
    assertEquals(
        List.of("all brokers: min.insync.replicas=2 (was 1)"),
        apply(List.of("default " + MIN_ISR + "=2")));
  }

  /** Applies a state in which the single existing replica is all that the topics need. */
  private static List<String> applyPostponedConfigs(List<String> state) throws Exception {
    return apply(
        state.stream().map(line -> line.replace("replicas=3", "replicas=1")).toList());
  }

  /** Runs a pass and returns the descriptions of its changes. */
  private static List<String> apply(List<String> state) throws Exception {
    RecordedLog output = new RecordedLog();
    assertEquals(List.of(), cluster.runPass(new DesiredState(state), output.log()));
    cluster.awaitMetadataOnAllBrokers();
    return output.lines();
  }
}
