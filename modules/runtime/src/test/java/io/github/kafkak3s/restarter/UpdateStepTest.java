package io.github.kafkak3s.restarter;

import static io.github.kafkak3s.restarter.ClusterObjects.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the restarter's decisions. The pods are listed in restart order: kafka-2, -1 and -0. */
class UpdateStepTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      old ready, old ready, old ready                | evict kafka-2
      new ready, old ready, old ready                | evict kafka-1
      new ready 9, old ready, old ready              | wait
      new ready 10, old ready, old ready             | evict kafka-1
      old terminating, old ready, old ready          | wait
      missing, old ready, old ready                  | wait
      old ready, old ready, new unschedulable        | wait
      old ready, old ready, new lagging 9000         | wait
      new crashing 9000, old ready, old ready        | wait
      old ready, old ready, old lagging              | evict kafka-0
      old ready, old unreachable, old ready          | evict kafka-1
      old ready, old lagging 9000, old lagging 9000  | wait
      old ready, old starting, new crashing          | wait
      old ready, old ready, old unschedulable        | delete kafka-0
      old crashing, new ready, new ready             | delete kafka-2
      old crashing, old formatting, old crashing     | delete kafka-2 kafka-1 kafka-0
      """)
  void replacesPodOnlyIfNoOtherPodIsUnavailableOrItIsDown(String pods, String expected) {
    assertEquals(expected, describe(UpdateStep.next(pool("kafka", pods))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      old starting 300, old starting 300, old starting 300 | delete kafka-2 kafka-1 kafka-0
      new crashing 300, old starting 300, old starting 300 | delete kafka-1 kafka-0
      old starting 300, old starting 300, old starting 299 | wait
      old lagging 300, old lagging 300, old lagging 300    | delete kafka-2
      new lagging 30, old lagging 900, old lagging 900     | wait
      new lagging 300, old lagging 900, old lagging 900    | delete kafka-1
      new starting 900, old lagging 900, old lagging 900   | wait
      new unschedulable 900, old lagging 900, old lagging 900 | wait
      new lagging 900, new lagging 900, new lagging 900    | wait
      """)
  void deletesUnreadyPodsIfNoBrokerBecomesReady(String pods, String expected) {
    assertEquals(expected, describe(UpdateStep.next(pool("kafka", pods))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      old ready, old ready, old ready     | old ready                          | evict controllers-2
      new ready, new ready, new ready     | old ready, old ready               | evict kafka-1
      new ready, new ready, new lagging   | old ready, old ready               | wait
      old ready, old ready, old ready     | new ready, new starting            | wait
      old ready, old ready, old ready     | new unschedulable 900              | wait
      old ready, old ready, old ready     | old starting 900, old starting 900 | delete kafka-1 kafka-0
      """)
  void considersAllPools(String controllers, String brokers, String expected) {
    List<KafkaPod> pods = pool("controllers", controllers);
    pods.addAll(pool("kafka", brokers));

    assertEquals(expected, describe(UpdateStep.next(pods)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      missing           | does not exist
      new terminating   | is terminating
      new ready 3       | has been ready for less than 10 s
      new unschedulable | cannot be scheduled: 0/3 nodes are available
      new formatting    | has not finished its init container format
      new crashing      | is not running Kafka (CrashLoopBackOff)
      new starting      | is starting Kafka
      new lagging       | runs but is not in sync; kubectl describe pod kafka-0 shows the reason
      new unreachable   | is not ready although Kafka was; check the Kubernetes node worker-1
      """)
  void namesThePodItWaitsForAndTheReason(String pod, String reason) {
    assertEquals(
        "Waiting for kafka-0, which " + reason + ". Outdated pods: kafka-2, kafka-1.",
        UpdateStep.next(pool("kafka", "old ready, old ready, " + pod)).message());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      new crashing, proven old crashing 5, old ready                         | wait
      new restarting, proven old crashing 5, old ready                       | wait
      new lagging 900, proven old crashing 5, old ready                      | wait
      proven new crashing, proven old crashing 5, old ready                  | wait
      missing, proven old crashing 5, old ready                              | wait
      new crashing 900, proven old formatting 900, proven old lagging 900    | wait
      new crashing 900, proven old starting 900, proven old starting 900     | wait
      old crashing, proven old crashing 5, old ready                         | delete kafka-2
      old crashing, old crashing, proven new lagging                         | delete kafka-2 kafka-1
      proven old crashing, proven old crashing, proven new lagging           | delete kafka-2
      proven old crashing 5, proven old crashing 90, proven old crashing 5   | delete kafka-1
      new starting 300, proven old crashing 900, proven old crashing 900     | delete kafka-1
      """)
  void keepsPodThatHasBeenReadyWhileNewRevisionFails(String pods, String expected) {
    assertEquals(expected, describe(UpdateStep.next(pool("kafka", pods))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      restarted new ready 599, old ready, old ready             | wait
      restarted new ready 600, old ready, old ready             | evict kafka-1
      restarted new ready 90, proven old crashing 5, old ready  | wait
      restarted new ready 90, proven old lagging, old ready     | wait
      restarted new ready 90, old starting, old ready           | evict kafka-1
      restarted old ready 20, new ready, new ready              | evict kafka-2
      """)
  void distrustsUpdatedPodAfterItsRestart(String pods, String expected) {
    assertEquals(expected, describe(UpdateStep.next(pool("kafka", pods))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      new starting 900, proven old crashing 400, proven old lagging 400        | wait
      new lagging 900, proven old lagging 400, proven old lagging 400          | wait
      new starting 400, proven old crashing 900, proven old lagging 900        | delete kafka-1
      new unschedulable 900, proven old crashing 400, proven new lagging 400   | delete kafka-1
      new unschedulable 400, proven old crashing 900, proven old crashing 900  | wait
      old terminating 900, proven old crashing 400, proven old crashing 400    | delete kafka-1
      old terminating 100, proven old crashing 400, proven old crashing 400    | wait
      old terminating 900, proven old lagging 400, proven old lagging 400      | wait
      """)
  void withoutQuorumTriesOnlyRevisionThatHasNotFailed(String pods, String expected) {
    assertEquals(expected, describe(UpdateStep.next(pool("kafka", pods))));
  }

  @Test
  @Tag("slow")
  void isSafeInAllStatesOfThreePods() {
    Map<KafkaPod, String> states = new HashMap<>();
    List<KafkaPod> firsts = podInAllStates(states);
    List<KafkaPod> seconds = podInAllStates(states);
    List<KafkaPod> thirds = podInAllStates(states);
    for (KafkaPod first : firsts) {
      for (KafkaPod second : seconds) {
        thirds.forEach(third -> assertSafe(List.of(first, second, third), states));
      }
    }
  }

  /** Returns one pod in each state, and adds the descriptions to the given map. */
  private static List<KafkaPod> podInAllStates(Map<KafkaPod, String> states) {
    List<String> descriptions = new ArrayList<>(
        List.of("missing", "old terminating", "old terminating 900", "restarted new ready 90"));
    for (String format : List.of("old %s 1", "old %s 900", "new %s 1", "new %s 900")) {
      descriptions.addAll(List.of(format.formatted("ready"), format.formatted("unschedulable")));
      // The states formatting and unreachable differ from crashing and lagging only in the message.
      for (String state : List.of("crashing", "restarting", "starting", "lagging")) {
        descriptions.addAll(List.of(format.formatted(state), "proven " + format.formatted(state)));
      }
    }
    List<KafkaPod> pods = pool("kafka", String.join(", ", descriptions));
    pods.forEach(pod -> states.put(pod, descriptions.get(pods.indexOf(pod))));
    return pods;
  }

  private static void assertSafe(List<KafkaPod> pods, Map<KafkaPod, String> states) {
    String all = pods.stream().map(states::get).collect(Collectors.joining(", "));
    UpdateStep step = UpdateStep.next(pods);

    assertFalse(step.podsToDelete().stream().anyMatch(KafkaPod::isReady), all);
    assertTrue(step.podsToDelete().stream().allMatch(KafkaPod::isOutdated), all);
    step.podToEvict()
        .ifPresent(evicted -> assertTrue(
            pods.stream().allMatch(pod -> pod.equals(evicted) || pod.isAvailable()), all));
    if (all.contains("restarted new")) {
      assertFalse(step.podToEvict().filter(KafkaPod::hasBeenReady).isPresent(), all);
    }
    if (step.podsToDelete().stream().anyMatch(pod -> states.get(pod).startsWith("proven"))) {
      assertEquals(1, step.podsToDelete().size(), all);
      assertFalse(
          all.matches(".*(missing|terminating(?! 900)|restarted|new (crashing|restarting)).*"),
          all);
      assertTrue(!all.contains("new unschedulable") || all.contains("proven new"), all);
    }
  }

  private static String describe(UpdateStep step) {
    if (!step.podsToDelete().isEmpty()) {
      return step.podsToDelete().stream()
          .map(KafkaPod::name)
          .collect(Collectors.joining(" ", "delete ", ""));
    }
    return step.podToEvict().map(pod -> "evict " + pod.name()).orElse("wait");
  }
}
