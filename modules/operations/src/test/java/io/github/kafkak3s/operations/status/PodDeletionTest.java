package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.status.collect.KubectlOutput;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ControllerPods;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no help message suggests deleting a pod that the cluster needs. */
class PodDeletionTest {
  private static final Pattern DISRUPTIVE_COMMAND_IN_SOURCE =
      Pattern.compile("(?i)delete pods? |delete[^\\n]* pod/"
          + "|rollout restart|set restart |restart (all pods|them)|and restart the pods");

  private static final Pattern DELETE_COMMAND_IN_HELP =
      Pattern.compile("delete pod ([a-z0-9][a-z0-9 -]*)");

  private final List<String> harmful = new ArrayList<>();
  private int commands;

  @Test
  void deleteAndRestartCommandsAppearOnlyInPodDeletionClass() throws Exception {
    for (Path source : StatusSources.files()) {
      if (!source.endsWith("PodDeletion.java")) {
        DISRUPTIVE_COMMAND_IN_SOURCE
            .matcher(Files.readString(source))
            .results()
            .forEach(found -> harmful.add(source.getFileName() + ": " + found.group()));
      }
    }
    assertEquals(List.of(), harmful);
  }

  @Test
  void helpForSavedStatesDeletesNoRequiredPod(@TempDir Path directory) throws Exception {
    for (String name : SavedStates.names()) {
      assertHelpDeletesNoRequiredPod(
          name, SavedStates.loadCommittedManifests(name, directory), SavedStates.savedOutput(name));
    }
    assertEquals(List.of(), harmful);
  }

  /**
   * Checks each simulated state twice: on its own, and during a rollout in which one pod is
   * starting with an old revision.
   */
  @Test
  @Tag("slow")
  void helpForSimulatedStatesDeletesNoRequiredPod() throws Exception {
    CommittedManifests smallest = SimulatedStates.loadCommittedManifests("smallest");
    int next = 0;
    for (YamlNode state : SimulatedStates.loadStates()) {
      String bundle = state.textAt("bundle");
      CommittedManifests committed =
          bundle.isEmpty() ? smallest : SimulatedStates.loadCommittedManifests(bundle);
      assertHelpDeletesNoRequiredPod(
          state.textAt("state"), committed, new SimulatedKubernetes(committed, state));
      YamlNode starting = YamlNodes.parse("""
          {at: [kafka-%1$s], kafka: {state: {running: {startedAt: '2026-12-20T18:44:00Z'}}},
           changes: {StatefulSet/*: {status: {updateRevision: new}},
                     Pod/*: {metadata: {labels: {controller-revision-hash: old}}}}}""".formatted(next++ % 3));
      if (bundle.isEmpty()) {
        assertHelpDeletesNoRequiredPod(
            state.textAt("state") + ", in a rollout",
            smallest,
            new SimulatedKubernetes(smallest, state, starting));
      }
    }
    assertEquals(List.of(), harmful);
    assertTrue(commands > 20, commands + " commands");
  }

  /**
   * Checks that the help messages are safe, given the pod states and the other problems. The check
   * deliberately does not use {@code PodDeletion}.
   */
  private void assertHelpDeletesNoRequiredPod(
      String name, CommittedManifests committed, ClusterQueries queries) throws Exception {
    List<Problem> problems =
        Status.queryAndDiagnose(committed, queries, line -> {}).problems();
    List<PodState> pods = committed.selectKafkaPods(
        KubectlOutput.parseNamespaceObjects(queries.pods()).pods());
    ControllerPods controllers = ControllerPods.of(committed, pods);
    List<String> starting = problems.stream()
        .filter(each -> each.isInfo() && each.cause().matches(".*(is starting|are terminating).*"))
        .flatMap(each -> each.pods().stream())
        .toList();
    for (Problem problem : problems) {
      List<String> deleted = DELETE_COMMAND_IN_HELP
          .matcher(problem.help())
          .results()
          .flatMap(found -> Stream.of(found.group(1).split(" ")))
          .toList();
      commands += deleted.isEmpty() ? 0 : 1;
      long left =
          controllers.ready().stream().filter(pod -> !deleted.contains(pod)).count();
      boolean costsMajority = left < controllers.ready().size()
          && left * 2 <= controllers.all().size()
          // Two cases are exempt: a single-node cluster, which has no alternative to losing its
          // quorum, and an expired certificate, which has already broken the quorum.
          && controllers.all().size() > 1
          && !problem.cause().contains("expired");
      if (costsMajority || deleted.stream().anyMatch(starting::contains)) {
        harmful.add(name + ": " + problem.help());
      }
    }
  }
}
