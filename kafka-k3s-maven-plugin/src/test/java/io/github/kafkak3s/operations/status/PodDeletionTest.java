package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no help message suggests deleting a pod that the cluster needs. */
class PodDeletionTest {
  private static final Pattern IN_SOURCE = Pattern.compile("(?i)delete pods? |delete[^\\n]* pod/"
      + "|rollout restart|set restart |restart (all pods|them)|and restart the pods|\\{pods}");

  private static final Pattern IN_HELP = Pattern.compile("delete pod ([a-z0-9][a-z0-9 -]*)");

  private final List<String> harmful = new ArrayList<>();
  private int commands;

  @Test
  void onlyPodDeletionBuildsDeleteAndRestartCommands() throws Exception {
    for (String directory : List.of("java", "resources")) {
      try (Stream<Path> sources =
          Files.list(Path.of("src/main", directory, "io/github/kafkak3s/operations/status"))) {
        for (Path source :
            sources.filter(each -> !each.endsWith("PodDeletion.java")).toList()) {
          IN_SOURCE
              .matcher(Files.readString(source))
              .results()
              .forEach(found -> harmful.add(source.getFileName() + ": " + found.group()));
        }
      }
    }
    assertEquals(List.of(), harmful);
  }

  @Test
  void helpForSavedStatesDeletesNoRequiredPod(@TempDir Path directory) throws Exception {
    for (String name : SavedStatesTest.names()) {
      check(name, SavedStatesTest.committed(name, directory), SavedStatesTest.answers(name));
    }
    assertEquals(List.of(), harmful);
  }

  /**
   * Checks each simulated state twice: on its own, and during a rollout in which one pod is
   * starting with an old revision.
   */
  @Test
  void helpForSimulatedStatesDeletesNoRequiredPod() throws Exception {
    CommittedManifests smallest = StatesTest.loadCommittedManifests("smallest");
    int next = 0;
    for (YamlNode state : StatesTest.states()) {
      String bundle = state.textAt("bundle");
      CommittedManifests committed =
          bundle.isEmpty() ? smallest : StatesTest.loadCommittedManifests(bundle);
      check(state.textAt("state"), committed, new StateCase(committed, state));
      YamlNode starting = YamlNodes.of("""
          {at: [kafka-%1$s], kafka: {state: {running: {startedAt: '2026-12-20T18:44:00Z'}}},
           changes: {StatefulSet/*: {status: {updateRevision: new}},
                     Pod/*: {metadata: {labels: {controller-revision-hash: old}}}}}""".formatted(next++ % 3));
      if (bundle.isEmpty()) {
        check(
            state.textAt("state") + ", in a rollout",
            smallest,
            new StateCase(smallest, state, starting));
      }
    }
    assertEquals(List.of(), harmful);
    assertTrue(commands > 20, commands + " commands");
  }

  /**
   * Checks that the help messages are safe, given the pod states and the other problems. The check
   * deliberately does not use {@code PodDeletion}.
   */
  private void check(String name, CommittedManifests committed, ClusterQueries queries)
      throws Exception {
    List<Problem> problems = Status.of(committed, queries, line -> {}).problems();
    List<PodState> pods =
        committed.selectKafkaPods(StatusContext.read(queries.namespaceObjects()).pods());
    Controllers controllers = Controllers.of(committed, pods);
    List<String> starting = problems.stream()
        .filter(each -> each.isInfo() && each.cause().matches(".*(is starting|are terminating).*"))
        .flatMap(each -> each.pods().stream())
        .toList();
    for (Problem problem : problems) {
      List<String> deleted = IN_HELP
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
