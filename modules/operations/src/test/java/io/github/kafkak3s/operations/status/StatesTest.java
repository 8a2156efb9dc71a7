package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.SimulatedStates.loadCommittedManifests;
import static io.github.kafkak3s.operations.status.SimulatedStates.loadStates;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the {@code status} messages for simulated healthy and broken clusters. */
class StatesTest {
  private static final String STARTING =
      "{at: [%1$s], kafka: {state: {running: {startedAt: '2026-12-20T18:44:00Z'}}}}";
  private static final String PULLING_IMAGE =
      "{at: [%1$s], format: {state: {waiting: {reason: PodInitializing}}},"
          + " events: [{reason: Pulling, time: '2026-12-20T18:44:00Z', message: Pulling}]}";
  private static final String TERMINATING =
      "{changes: {Pod/%1$s: {metadata: {deletionTimestamp: '2026-12-20T18:46:00Z'}}}}";
  private static final String CATCHING_UP =
      "{at: [%1$s], kafka: {started: true, state: {running: {startedAt: '2026-12-20T18:35:00Z'}}},"
          + " log: '[2026-12-20 18:36:04,444] INFO Kafka Server started',"
          + " events: [{reason: Unhealthy, time: '2026-12-20T18:44:50Z',"
          + " message: 'Readiness probe failed: %1$s copies 6 of 56 partitions'}]}";

  @Test
  void messagesMatchGoldenFile() throws Exception {
    Path cases = CaseFiles.groupDirectory("status");
    StringBuilder messages = new StringBuilder();
    for (YamlNode state : loadStates()) {
      String bundle = state.textAt("bundle");
      messages
          .append(new SimulatedKubernetes(
                  loadCommittedManifests(bundle.isEmpty() ? "smallest" : bundle), state)
              .statusMessages())
          .append('\n');
    }
    // Normalize the content hash in the names of provisioning Jobs and recovery CronJobs.
    String text = messages
        .toString()
        .replaceAll("-provision-[0-9a-f]+", "-provision-0")
        .replaceAll("-recover-[0-9a-f]+", "-recover");
    GoldenFiles.assertFileMatches(cases.resolve("messages.txt"), text);
  }

  /** Each error must still be reported while another pod is in a transient state. */
  @Test
  @Tag("slow")
  void transientStatesDoNotHideErrors() throws Exception {
    CommittedManifests committed = loadCommittedManifests("smallest");
    List<String> hidden = new ArrayList<>();
    int next = 0;
    for (YamlNode state : loadStates()) {
      String affected = YamlTrees.toSortedTree(state.at("at") == null ? state : state.at("at"))
          .toString();
      Optional<String> pod = Stream.of("kafka-0", "kafka-1", "kafka-2")
          .filter(name -> !affected.contains(name))
          .findFirst();
      if (!state.textAt("bundle").isEmpty() || affected.contains("Pod/*=null") || pod.isEmpty()) {
        continue;
      }
      List<String> candidates = transientStatesFor(state.textAt("state"));
      YamlNode info =
          YamlNodes.parse(candidates.get(next++ % candidates.size()).formatted(pod.get()));
      List<Problem> together = new SimulatedKubernetes(committed, state, info).problems();
      new SimulatedKubernetes(committed, state)
          .problems().stream()
              .filter(each -> !each.isInfo() && !each.cause().startsWith("Outage: "))
              .filter(each -> together.stream()
                  .noneMatch(found -> found.isAsSevereAs(each.severity())
                      && (found.cause().equals(each.cause())
                          || found.rule().equals("KK5014") && each.rule().equals("KK5014")
                          || allOtherPodsHaveProblems(found.pods(), each.pods(), pod.get()))))
              .map(each -> state.textAt("state") + ": " + each + " (" + together + ")")
              .forEach(hidden::add);
    }
    assertTrue(next > 50);
    assertEquals("", String.join("\n", hidden));
  }

  /** Returns the transient states of another pod that leave the symptoms of a state visible. */
  private static List<String> transientStatesFor(String stateName) {
    return switch (stateName) {
      // Elections are normal while a Kafka node starts.
      case "elections that time out on busy nodes" ->
        List.of(PULLING_IMAGE, TERMINATING, CATCHING_UP);
      // One controller is already down, so stopping another one leaves the quorum without a leader.
      case "full disk while the nodes are busy",
          "node down with the only replica of a partition",
          "broker that Kafka waits for is down after a power cut" -> List.of(STARTING, CATCHING_UP);
      default -> List.of(STARTING, PULLING_IMAGE, TERMINATING, CATCHING_UP);
    };
  }

  private static boolean allOtherPodsHaveProblems(
      List<String> podsWithProblems, List<String> pods, String except) {
    List<String> others = pods.stream().filter(pod -> !pod.equals(except)).toList();
    return !others.isEmpty() && podsWithProblems.containsAll(others);
  }

  /** Ensures that {@code failOn=error} catches every outage. */
  @Test
  void reportsEveryOutageAsError() throws Exception {
    Pattern outage = Pattern.compile(
        "clients cannot write(?!, because the cluster is stop)|only clients that are already connected");
    for (String state : Files.readString(CaseFiles.groupDirectory("status").resolve("messages.txt"))
        .split("\n\n")) {
      assertTrue(!outage.matcher(state).find() || state.contains("\nerror: "), state);
    }
  }

  /** Events and logs remain for an hour after recovery, and must not be reported as problems. */
  @Test
  @Tag("slow")
  void ignoresOldEventsAndLogsAfterRecovery() throws Exception {
    List<String> outlived = new ArrayList<>();
    for (YamlNode state : loadStates()) {
      String bundle = state.textAt("bundle");
      SimulatedKubernetes after = SimulatedKubernetes.recoveredFrom(
          loadCommittedManifests(bundle.isEmpty() ? "smallest" : bundle), state);
      after.problems().stream()
          // Exclude the problems that persist after recovery: lost records, and the problems of the
          // committed manifests.
          .filter(each -> !each.cause().contains("bootstrap is still true"))
          .filter(
              each -> !each.rule().equals("KK3503") && !each.cause().contains("cannot be drained"))
          .filter(each -> !each.rule().equals("KK2119"))
          .filter(each -> !each.cause().contains("dropped committed records"))
          .map(each -> state.textAt("state") + ": " + each.cause())
          .forEach(outlived::add);
    }
    assertEquals(List.of(), outlived);
  }
}
