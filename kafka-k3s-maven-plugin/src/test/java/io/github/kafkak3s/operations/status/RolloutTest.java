package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutTest {
  private static final String NOTHING = "{state: none, changes: {Pod/*: null}}";
  private static final String ONE = "{state: one, at: [kafka-1, kafka-2], kafka: {}}";
  private static final String OLD = "{state: old, changes: {StatefulSet/kafka: {status:"
      + " {updateRevision: b}}, Pod/kafka-0: {metadata: {labels: {controller-revision-hash: a}}}}}";
  private static final String ALL = "state: all";

  private final List<String> lines = new ArrayList<>();
  private final TestClock clock = new TestClock();

  /** A clock that advances only during pauses and simulated queries. */
  private static final class TestClock implements Rollout.Clock {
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
  private boolean isRolledOut(String bundle, Duration timeout, String... states) throws Exception {
    CommittedManifests committed = StatesTest.loadCommittedManifests(bundle);
    Iterator<String> next = List.of(states).iterator();
    String[] state = {""};
    return new Rollout(
            committed,
            () -> {
              clock.sleep(Duration.ofSeconds(15));
              state[0] = next.hasNext() ? next.next() : state[0];
              return state[0].isEmpty()
                  ? QueryResult.failure("connection refused")
                  : new StateCase(committed, YamlNodes.of(state[0])).namespaceObjects();
            },
            () ->
                new KafkaTools(committed, new StateCase(committed, YamlNodes.of(state[0]))).query(),
            lines::add,
            clock)
        .await(timeout);
  }

  @Test
  void waitsUntilAllPodsAreReadyAndUpdated() throws Exception {
    assertTrue(isRolledOut("smallest", Duration.ofMinutes(5), NOTHING, ONE, ONE, OLD, ALL));
    assertEquals(
        List.of(
            "Waiting for StatefulSet kafka (0 of 3 pods)",
            "Waiting for kafka-1 and kafka-2",
            "Waiting for kafka-0 (old revision)",
            "kafka/kafka: rolled out"),
        lines);
  }

  /** Covers an API server that is unavailable while its Kubernetes node restarts. */
  @Test
  void continuesWhileTheApiServerIsUnavailable() throws Exception {
    assertTrue(isRolledOut("smallest", Duration.ofMinutes(5), ONE, "", ALL));
    assertEquals(
        List.of(
            "Waiting for kafka-1 and kafka-2",
            "Waiting for the API server",
            "kafka/kafka: rolled out"),
        lines);
  }

  @Test
  void timeoutIncludesQueryTime() throws Exception {
    assertFalse(isRolledOut("smallest", Duration.ofSeconds(60), ONE));
    assertEquals(Instant.EPOCH.plusSeconds(55), clock.now());
  }

  @Test
  void statefulSetScaledToZeroIsNotRolledOut() throws Exception {
    String scaled = "{state: scaled, changes: {Pod/*: null, StatefulSet/kafka spec/replicas: 0}}";
    assertFalse(isRolledOut("smallest", Duration.ofSeconds(10), scaled));
    assertEquals(List.of("Waiting for StatefulSet kafka (0 of 3 pods)"), lines);
  }

  @Test
  void stoppedClusterCountsAsRolledOut() throws Exception {
    assertTrue(isRolledOut("stopped", Duration.ofSeconds(10), ALL));
  }

  @Test
  void waitsForTheProvisioningJob() throws Exception {
    String running = "{state: running, changes: {Job/*: {status: {conditions: []}}}}";
    assertTrue(isRolledOut("provisioning-job", Duration.ofMinutes(5), running, ALL));
    assertEquals(List.of("Waiting for Job kafka-provision-0", "kafka/kafka: rolled out"), lines);
  }

  @Test
  void waitsForTheProvisioningDeployment() throws Exception {
    String old = "{state: old, changes: {Deployment/*: {status: {updatedReplicas: 0}}}}";
    String running = "{state: running, changes: {Deployment/*: {status: {readyReplicas: 0}}}}";
    assertTrue(isRolledOut("provisioning-deployment", Duration.ofMinutes(5), old, running, ALL));
    assertEquals(
        List.of("Waiting for Deployment kafka-provision", "kafka/kafka: rolled out"), lines);
  }

  @Test
  void waitsUntilADrainingBrokerIsEmpty() throws Exception {
    String queued = "partitions: 'Topic: t Partition: 0 Leader: 100 Replicas: 100 Isr: 100'";
    assertTrue(isRolledOut(
        "broker-draining", Duration.ofMinutes(5), queued, "exec: container not found", ALL));
    assertEquals(
        List.of(
            "Waiting for partitions to move: 1 partition left",
            "Waiting for Kafka to list its partitions",
            "kafka/kafka: rolled out"),
        lines);
  }

  @Test
  void waitsUntilARemovedBrokerIsUnregistered() throws Exception {
    String registered = "options: 100 kafka-more-0 9091 null fenced broker";
    assertTrue(isRolledOut("broker-removed", Duration.ofMinutes(5), registered, ALL));
    assertEquals(
        List.of("Waiting for broker 100 to be unregistered", "kafka/kafka: rolled out"), lines);
  }

  /**
   * With three brokers and a replication factor of three, draining a broker cannot move any
   * replica, because there is no spare broker.
   */
  @Test
  void doesNotWaitForReplicasThatCannotMove() throws Exception {
    assertTrue(isRolledOut("controller-draining", Duration.ofSeconds(10), ALL));
  }

  /**
   * Waiting would be pointless, because a failed Job does not run again. The status report explains
   * the failure instead.
   */
  @Test
  void doesNotWaitForAFailedJob() throws Exception {
    String failed =
        "{state: failed, changes: {Job/*: {status: {conditions: [{type: Failed, status: 'True'}]}}}}";
    assertTrue(isRolledOut("provisioning-job", Duration.ofMinutes(5), failed));
  }
}
