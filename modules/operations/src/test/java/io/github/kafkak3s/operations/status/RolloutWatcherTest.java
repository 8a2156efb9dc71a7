package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.KafkaTools;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutWatcherTest {
  private static final String NO_PODS_STATE = "{state: none, changes: {Pod/*: null}}";
  private static final String ONE_POD_READY_STATE =
      "{state: one, at: [kafka-1, kafka-2], kafka: {}}";
  private static final String OLD_REVISION_STATE =
      "{state: old, changes: {StatefulSet/kafka: {status:"
          + " {updateRevision: b}}, Pod/kafka-0: {metadata: {labels: {controller-revision-hash: a}}}}}";
  private static final String ALL_READY_STATE = "state: all";

  private final List<String> lines = new ArrayList<>();
  private final TestClock clock = new TestClock();

  /** A clock that advances only during pauses and simulated queries. */
  private static final class TestClock implements RolloutWatcher.Clock {
    private Instant now = Instant.EPOCH;

    @Override
    public Instant now() {
      return now;
    }

    @Override
    public void sleep(Duration duration) {
      now = now.plus(duration);
    }
  }

  /**
   * Waits for a simulated cluster that moves to the next state on each query and stays in the last
   * state.
   */
  private boolean awaitSimulatedRollout(String bundle, Duration timeout, String... states)
      throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests(bundle);
    Iterator<String> next = List.of(states).iterator();
    String[] state = {""};
    return new RolloutWatcher(
            committed,
            () -> {
              clock.sleep(Duration.ofSeconds(15));
              state[0] = next.hasNext() ? next.next() : state[0];
              return state[0].isEmpty()
                  ? QueryResult.failure("connection refused")
                  : new SimulatedKubernetes(committed, YamlNodes.parse(state[0]))
                      .namespaceObjects();
            },
            () -> new KafkaTools(
                    committed, new SimulatedKubernetes(committed, YamlNodes.parse(state[0])))
                .queryKafkaState(),
            live -> Optional.empty(),
            lines::add,
            clock)
        .awaitCompletion(timeout);
  }

  @Test
  void waitsUntilAllPodsAreReadyAndUpdated() throws Exception {
    assertTrue(awaitSimulatedRollout(
        "smallest",
        Duration.ofMinutes(5),
        NO_PODS_STATE,
        ONE_POD_READY_STATE,
        ONE_POD_READY_STATE,
        OLD_REVISION_STATE,
        ALL_READY_STATE));
    assertEquals(
        List.of(
            "Waiting for StatefulSet kafka (0 of 3 pods)",
            "Waiting for kafka-1 and kafka-2",
            "Waiting for kafka-0 (old revision)",
            "The rollout of kafka/kafka is complete"),
        lines);
  }

  /** Covers an API server that is unavailable while its Kubernetes node restarts. */
  @Test
  void continuesWhileTheApiServerIsUnavailable() throws Exception {
    assertTrue(awaitSimulatedRollout(
        "smallest", Duration.ofMinutes(5), ONE_POD_READY_STATE, "", ALL_READY_STATE));
    assertEquals(
        List.of(
            "Waiting for kafka-1 and kafka-2",
            "Waiting for the API server",
            "The rollout of kafka/kafka is complete"),
        lines);
  }

  @Test
  void timeoutIncludesQueryTime() throws Exception {
    assertFalse(awaitSimulatedRollout("smallest", Duration.ofSeconds(60), ONE_POD_READY_STATE));
    assertEquals(Instant.EPOCH.plusSeconds(55), clock.now());
  }

  @Test
  void statefulSetScaledToZeroIsNotRolledOut() throws Exception {
    String scaled = "{state: scaled, changes: {Pod/*: null, StatefulSet/kafka spec/replicas: 0}}";
    assertFalse(awaitSimulatedRollout("smallest", Duration.ofSeconds(10), scaled));
    assertEquals(List.of("Waiting for StatefulSet kafka (0 of 3 pods)"), lines);
  }

  @Test
  void stoppedClusterCountsAsRolledOut() throws Exception {
    assertTrue(awaitSimulatedRollout("stopped", Duration.ofSeconds(10), ALL_READY_STATE));
  }

  @Test
  void waitsForTheProvisioningJob() throws Exception {
    String running = "{state: running, changes: {Job/*: {status: {conditions: []}}}}";
    assertTrue(
        awaitSimulatedRollout("provisioning-job", Duration.ofMinutes(5), running, ALL_READY_STATE));
    assertEquals(
        List.of("Waiting for Job kafka-provision-0", "The rollout of kafka/kafka is complete"),
        lines);
  }

  @Test
  void waitsForTheProvisioningDeployment() throws Exception {
    String old = "{state: old, changes: {Deployment/*: {status: {updatedReplicas: 0}}}}";
    String running = "{state: running, changes: {Deployment/*: {status: {readyReplicas: 0}}}}";
    assertTrue(awaitSimulatedRollout(
        "provisioning-deployment", Duration.ofMinutes(5), old, running, ALL_READY_STATE));
    assertEquals(
        List.of("Waiting for Deployment kafka-provision", "The rollout of kafka/kafka is complete"),
        lines);
  }

  @Test
  void waitsUntilADrainingBrokerIsEmpty() throws Exception {
    String queued = "partitions: 'Topic: t Partition: 0 Leader: 100 Replicas: 100 Isr: 100'";
    assertTrue(awaitSimulatedRollout(
        "broker-draining",
        Duration.ofMinutes(5),
        queued,
        "exec: container not found",
        ALL_READY_STATE));
    assertEquals(
        List.of(
            "Waiting for partitions to move (1 partition left)",
            "Waiting for Kafka to list its partitions",
            "The rollout of kafka/kafka is complete"),
        lines);
  }

  @Test
  void waitsUntilARemovedBrokerIsUnregistered() throws Exception {
    String registered = "options: 100 kafka-more-0 9091 null fenced broker";
    assertTrue(awaitSimulatedRollout(
        "broker-removed", Duration.ofMinutes(5), registered, ALL_READY_STATE));
    assertEquals(
        List.of(
            "Waiting for broker 100 to be unregistered", "The rollout of kafka/kafka is complete"),
        lines);
  }

  /**
   * With three brokers and a replication factor of three, draining a broker cannot move any
   * replica, because there is no spare broker.
   */
  @Test
  void doesNotWaitForReplicasThatCannotMove() throws Exception {
    assertTrue(
        awaitSimulatedRollout("controller-draining", Duration.ofSeconds(10), ALL_READY_STATE));
  }

  /**
   * Waiting would be pointless, because a failed Job does not run again. The status report explains
   * the failure instead.
   */
  @Test
  void doesNotWaitForAFailedJob() throws Exception {
    String failed =
        "{state: failed, changes: {Job/*: {status: {conditions: [{type: Failed, status: 'True'}]}}}}";
    assertTrue(awaitSimulatedRollout("provisioning-job", Duration.ofMinutes(5), failed));
  }
}
