package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.PlacementException;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.placement.ReplicaMover;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.program.placement.ReplicaPlacement;
import io.github.kafkak3s.program.state.DesiredState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Places and moves replicas on three brokers in the racks a, a and b. */
@Requires(Requirement.LINUX)
@Tag("slow")
class ReplicaPlacementTest {
  private static final String CORDON = "cordoned.log.dirs";
  private static final String THROTTLE_RATE = "follower.replication.throttled.rate";

  private static PlaintextCluster cluster;
  private static Admin admin;
  private static DynamicConfigs configs;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    configs = new DynamicConfigs(admin);
    BareNode first = cluster.startBroker(0, config -> config.with("broker.rack", "a"));
    cluster.startBroker(1, config -> config.with("broker.rack", "a"));
    cluster.startBroker(2, config -> config.with("broker.rack", "b"));
    first.awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0, 1, 2);
  }

  @AfterEach
  void deleteTopicsAndCordon() throws Exception {
    configs.delete(DynamicConfigs.brokerResource(1), CORDON);
    admin.deleteTopics(admin.listTopics().names().get()).all().get();
    cluster.awaitMetadataOnAllBrokers();
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @Test
  void spreadsRestoredPartitionsOverRacksAndLeavesNoThrottle() throws Exception {
    cluster.createPartitionsOn(0, "restored", 6);
    placement(Set.of()).place(factors("restored", 6, 2));
    List<List<Integer>> replicas = cluster.replicasOf("restored");
    assertTrue(replicas.stream().allMatch(each -> each.contains(2)), replicas::toString);
    assertEquals(Map.of(0, 3, 1, 3, 2, 6), ClusterLayout.read(admin).replicaCounts());
    assertNoThrottle("restored");

    // A call that resumes an interrupted call removes its throttles, and moves nothing.
    configs.set(DynamicConfigs.brokerResource(2), THROTTLE_RATE, "1");
    configs.set(
        DynamicConfigs.topicResource("restored"), "follower.replication.throttled.replicas", "0:2");
    cluster.awaitMetadataOnAllBrokers();
    placement(Set.of()).place(factors("restored", 6, 2));
    assertEquals(replicas, cluster.replicasOf("restored"));
    assertNoThrottle("restored");
  }

  @Test
  void placesOtherPartitionsBeforeItReportsTooFewBrokers() throws Exception {
    cluster.createPartitionsOn(0, "single", 4);
    cluster.createPartitionsOn(0, "triple", 1);
    Map<TopicPartition, Integer> factors = factors("single", 4, 1);
    factors.putAll(factors("triple", 1, 3));
    PlacementException failure =
        assertThrows(PlacementException.class, () -> placement(Set.of(0)).place(factors));
    assertEquals(
        "Too few brokers are available for the replicas of triple-0. Add a broker, or lower"
            + " replicationFactor.",
        failure.getMessage());
    assertEquals(
        List.of(List.of(1), List.of(2), List.of(1), List.of(2)), cluster.replicasOf("single"));
    assertNoThrottle("single");
  }

  @Test
  void moverMakesOtherMovesAndReportsMoveThatKafkaKeepsRejecting() throws Exception {
    cluster.createPartitionsOn(1, "orders", 2);
    DesiredState state = new DesiredState(List.of("topic orders replicas=2"));
    ReplicaMover mover =
        new ReplicaMover(state, new PlacementGoals(state), new RecordedLog().log());
    Admin spoiling = adminThatMovesToUnknownBroker(new TopicPartition("orders", 0));
    Polling.until("the mover is blocked", () -> mover.runRound(spoiling) == Progress.BLOCKED);
    String reasons = String.join("\n", mover.blockingReasons());
    assertTrue(reasons.matches("Kafka rejected the move of orders-0: .*broker 99.*"), reasons);
    assertEquals(
        List.of(1, 2), cluster.replicasOf("orders").stream().map(List::size).toList());
  }

  @Test
  void moverNamesCordonedBrokerAndFinishesOnceCordonIsRemoved(@TempDir Path directory)
      throws Exception {
    cluster.createPartitionsOn(1, "kept", 1);
    cluster.createPartitionsOn(0, "blocked", 1);
    configs.set(DynamicConfigs.brokerResource(1), CORDON, "*");
    cluster.awaitMetadataOnAllBrokers();
    String topics = "topic kept replicas=3\ntopic blocked replicas=3\n";
    List<String> lines = runMover(directory, topics).awaitExit(1);
    assertTrue(
        lines.containsAll(List.of(
            "broker 1 is cordoned, and gets no new replicas",
            "Only a cordoned broker could take a replica of blocked-0. Remove its"
                + " cordoned.log.dirs setting, or add a broker.")),
        lines::toString);
    assertEquals(3, cluster.replicasOf("kept").get(0).size());

    configs.delete(DynamicConfigs.brokerResource(1), CORDON);
    cluster.awaitMetadataOnAllBrokers();
    runMover(directory, topics).awaitExit(0);
    assertEquals(3, cluster.replicasOf("blocked").get(0).size());
  }

  /** Returns a client that spoils every reassignment of a partition, so that Kafka rejects it. */
  private static Admin adminThatMovesToUnknownBroker(TopicPartition partition) {
    return (Admin) Proxy.newProxyInstance(
        Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
          if (method.getName().equals("alterPartitionReassignments")) {
            Map<Object, Object> moves = new HashMap<>((Map<?, ?>) arguments[0]);
            moves.replace(partition, Optional.of(new NewPartitionReassignment(List.of(1, 99))));
            arguments[0] = moves;
          }
          return method.invoke(admin, arguments);
        });
  }

  /** Runs the provisioner with the client of the brokers' Kafka release, as in a pod. */
  private static ProvisionerRun runMover(Path directory, String state) throws IOException {
    return ProvisionerRun.asProcess(
        TestKafkaJars.of(SampleBundles.RELEASE),
        List.of(
            Files.writeString(directory.resolve("cluster.state"), state).toString(),
            Files.writeString(
                    directory.resolve("client.properties"),
                    "bootstrap.servers=" + cluster.addressOf(0))
                .toString()),
        directory.resolve("output"),
        directory.resolve("errors"));
  }

  private static ReplicaPlacement placement(Set<Integer> leaving) {
    return new ReplicaPlacement(admin, leaving, OptionalLong.empty(), line -> {}, Duration.ZERO);
  }

  private static Map<TopicPartition, Integer> factors(String topic, int partitions, int factor) {
    return IntStream.range(0, partitions)
        .boxed()
        .collect(Collectors.toMap(id -> new TopicPartition(topic, id), id -> factor));
  }

  private static void assertNoThrottle(String topic) throws Exception {
    assertEquals(Map.of(), cluster.overridesOf(topic));
    for (Map.Entry<ConfigResource, Map<String, String>> broker :
        configs.fetchBrokerOverrides(List.of(0, 1, 2)).entrySet()) {
      assertFalse(broker.getValue().containsKey(THROTTLE_RATE), broker::toString);
    }
  }
}
