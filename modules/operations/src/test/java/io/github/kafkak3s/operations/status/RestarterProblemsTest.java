package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} on a cluster of two pools that the restarter updates. */
class RestarterProblemsTest {
  private static final String RESTARTER_POD = "kafka-restarter-7d4f9c-x2x4k";

  /** Only {@code kafka-1} has the old revision. */
  private static final String OUTDATED = """
      changes:
        StatefulSet/*: {status: {updateRevision: new}}
        Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
      """;

  private static final String JUST_STARTED =
      unreadyRestarter("state: {running: {startedAt: '2026-12-20T18:44:30Z'}}");

  private static CommittedManifests committed;

  @BeforeAll
  static void compileBundle() throws Exception {
    committed = SimulatedStates.loadCommittedManifests("restarter");
  }

  @Test
  void reportsNothingWhenAllPodsAreUpToDate() throws Exception {
    assertEquals(List.of(), problems());
  }

  @Test
  void unreadyRestarterIsNormalDuringAnUpdate() throws Exception {
    assertEquals(
        List.of("A rolling update is in progress"),
        problems(OUTDATED, JUST_STARTED).stream().map(Problem::cause).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {at: [kafka-0], unscheduled: '0/3 nodes are available: 1 node(s) were unschedulable.', changes: {Node/node-1: {spec: {unschedulable: true}}}} | WARNING | kafka-0, which is not scheduled
      {at: [kafka-more-0], kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}} | WARNING | kafka-more-0, which fails to start
      {at: [kafka-2], kafka: {started: true, state: {running: {startedAt: '2026-12-20T12:00:00Z'}}}, log: 'INFO Kafka Server started', events: [{reason: Unhealthy, message: 'Readiness probe failed: kafka-2 has fallen out of sync on 1 of 1 partitions'}]} | WARNING | kafka-2, which is not in sync
      {changes: {Pod/kafka-2: null}} | WARNING | kafka-2, which does not exist
      {at: [kafka-2], kafka: {state: {running: {startedAt: '2026-12-20T18:44:00Z'}}}} | INFO | kafka-2, which is starting
      """)
  void namesThePodThatTheUpdateWaitsFor(String state, Severity severity, String reason)
      throws Exception {
    List<Problem> problems = problems(state, OUTDATED, JUST_STARTED);
    Problem update = problems.stream()
        .filter(each -> each.cause().endsWith("waiting for " + reason))
        .findFirst()
        .orElseThrow(() -> new AssertionError(problems));
    assertEquals(severity, update.severity(), problems::toString);
    assertEquals(List.of("kafka-1"), update.pods());
    assertFalse(problems.toString().contains("delete pod"), problems::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}} | The restarter pod, which performs rolling updates, is not running
      image: kafka, state: {waiting: {reason: ErrImagePull, message: not found}} | The restarter pod, which performs rolling updates, is not running
      state: {running: {startedAt: '2026-12-20T18:30:00Z'}} | All Kafka pods are ready, but the restarter, which performs rolling updates, does not
      """)
  void brokenRestarterIsAnErrorWhilePodsAreOutdated(String container, String cause)
      throws Exception {
    assertOnlyProblem(Severity.ERROR, cause, problems(OUTDATED, unreadyRestarter(container)));
    assertOnlyProblem(Severity.WARNING, cause, problems(unreadyRestarter(container)));
  }

  @Test
  void quotesLogOfRestarterThatCannotReachTheApiServer() throws Exception {
    String line = "Cannot reach the Kubernetes API at https://10.43.0.1:443: connect timed out";
    List<Problem> problems = problems(
        "{at: [%s], log: '%s'}".formatted(RESTARTER_POD, line),
        OUTDATED,
        unreadyRestarter("state: {running: {startedAt: '2026-12-20T18:30:00Z'}}"));
    assertEquals(List.of(line), problems.get(0).evidence());
  }

  @Test
  void pauseAfterRestartOfUpdatedPodIsNotAFailureOfTheRestarter() throws Exception {
    String restarted = """
        changes:
          Pod/kafka-2:
            status:
              containerStatuses:
                - {name: kafka, ready: true, started: true, restartCount: 1, state: {running: {startedAt: '2026-12-20T18:40:00Z'}}}
        """;

    assertOnlyProblem(
        Severity.WARNING,
        "The rolling update is paused, because Kafka has restarted in the updated pod kafka-2",
        problems(
            OUTDATED,
            restarted,
            unreadyRestarter("state: {running: {startedAt: '2026-12-20T18:30:00Z'}}")));
  }

  @Test
  void reportsMissingRestarter() throws Exception {
    String missing =
        "changes: {Deployment/kafka-restarter: null, Pod/%s: null}".formatted(RESTARTER_POD);
    assertOnlyProblem(
        Severity.ERROR,
        "The restarter Deployment, which performs rolling updates, does not exist",
        problems(OUTDATED, missing));
  }

  private static void assertOnlyProblem(Severity severity, String cause, List<Problem> problems) {
    assertEquals(
        List.of(severity), problems.stream().map(Problem::severity).toList(), problems::toString);
    assertTrue(problems.get(0).cause().startsWith(cause), problems::toString);
  }

  private static String unreadyRestarter(String container) {
    return "changes: {Pod/%s: {status: {conditions: [], containerStatuses: [{name: restarter, ready: false, %s}]}}}"
        .formatted(RESTARTER_POD, container);
  }

  private static List<Problem> problems(String... states) throws Exception {
    return new SimulatedKubernetes(
            committed, Stream.of(states).map(YamlNodes::parse).toArray(YamlNode[]::new))
        .problems();
  }
}
