package io.github.kafkak3s.provision;

import static io.github.kafkak3s.provision.PlaintextCluster.awaitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.provision.ReplicaMover.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Places and moves replicas on three brokers in the racks a, a and b. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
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
    for (int id = 0; id < 3; id++) {
      String rack = id < 2 ? "a" : "b";
      cluster.startBroker(id, config -> config.with("broker.rack", rack));
    }
    cluster.awaitBrokers(0, 1, 2);
  }

  @AfterEach
  void deleteTopicsAndCordon() throws Exception {
    setCordonOfBroker1(false);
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

  /** The client in the test JVM is too old to see the cordon, so Kafka has to reject the move. */
  @Test
  void moverReportsMoveThatKafkaKeepsRejecting() throws Exception {
    cluster.createPartitionsOn(1, "blocked", 1);
    setCordonOfBroker1(true);
    DesiredState state = new DesiredState(List.of("topic blocked replicas=2"));
    ReplicaMover mover =
        new ReplicaMover(state, new PlacementGoals(state), new RecordedLog().log());
    awaitUntil("the mover is blocked", () -> mover.runRound(admin) == Progress.BLOCKED);
    String reasons = String.join("\n", mover.blockingReasons());
    assertTrue(reasons.matches("Kafka rejected the move of blocked-0: .*cordoned.*"), reasons);
  }

  @Test
  void moverNamesCordonedBrokerAndFinishesOnceThatBrokerIsDrained(@TempDir Path directory)
      throws Exception {
    cluster.createPartitionsOn(1, "blocked", 1);
    cluster.createPartitionsOn(0, "free", 1);
    setCordonOfBroker1(true);
    String topics = "topic blocked replicas=2\ntopic free replicas=2\n";
    List<String> lines = runMover(directory, topics).awaitExit(1);
    assertTrue(
        lines.containsAll(List.of(
            "Broker 1 is cordoned, so its partitions cannot move and it gets no new replicas.",
            "A cordoned broker blocks the replicas of blocked-0. Add that broker to drain, or"
                + " remove its cordoned.log.dirs setting.")),
        lines::toString);
    assertEquals(Set.of(0, 2), Set.copyOf(cluster.replicasOf("free").get(0)));

    runMover(directory, topics + "drain 1\n").awaitExit(0);
    assertEquals(Set.of(0, 2), Set.copyOf(cluster.replicasOf("blocked").get(0)));
  }

  /** Sets the cordon, and waits until the broker's heartbeat has reported it to the controller. */
  private static void setCordonOfBroker1(boolean isCordoned) throws Exception {
    configs.alter(
        DynamicConfigs.brokerResource(1),
        Collections.singletonMap(CORDON, isCordoned ? "*" : null));
    awaitUntil("the controller knows the cordon", () -> rejectsNewReplicaOnBroker1() == isCordoned);
  }

  private static boolean rejectsNewReplicaOnBroker1() throws InterruptedException {
    try {
      admin
          .createTopics(
              List.of(new NewTopic("probe", Map.of(0, List.of(1)))),
              new CreateTopicsOptions().validateOnly(true))
          .all()
          .get();
      return false;
    } catch (ExecutionException e) {
      return true;
    }
  }

  /** Runs the provisioner with the client of the brokers' Kafka release, as in a pod. */
  private static ProvisionerRun runMover(Path directory, String state) throws IOException {
    return ProvisionerRun.asProcess(
        LocalBundles.jars(SampleBundles.RELEASE),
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
