package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.collect.ClusterCollector;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code status} addresses its commands only to pods that can run them. */
class PodCommandsTest {
  private static final Pattern EXEC_IN_SOURCE = Pattern.compile("\"exec \"|\\.buildCommandLine\\(");

  @Test
  void execCommandsAppearOnlyInPodCommandsClass() throws Exception {
    for (Path source : StatusSources.files()) {
      assertEquals(
          source.endsWith("PodCommands.java"),
          EXEC_IN_SOURCE.matcher(Files.readString(source)).find(),
          source::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unreachable: [kafka-0]",
        "changes: {Node/node-1: null}",
        "changes: {Node/node-1: {status: {conditions: [{type: Ready, status: Unknown}]}}}",
        "changes: {Pod/kafka-0: {metadata: {deletionTimestamp: '2026-12-20T18:46:00Z'}}}",
        "{at: [kafka-0], kafka: {state: {waiting: {reason: CrashLoopBackOff}}}}",
        "{at: [kafka-0], unreachable: [kafka-0],"
            + " kafka: {started: true, state: {running: {startedAt: '2026-12-20T18:35:00Z'}}}}"
      })
  void skipsPodThatCannotRunCommands(String state) throws Exception {
    PodCommands commands = commandsFor("smallest", state);

    assertEquals(Optional.empty(), commands.exec(commands.context().kafkaPods().get(0), "true"));
    String tool = commands.tool("kafka-topics", "", "--list");
    assertTrue(tool.startsWith("kubectl -n kafka exec kafka-1 "), tool);
  }

  @Test
  void namesNoPodIfTheOnlyBrokerIsDown() throws Exception {
    String tool = commandsFor("single", "unreachable: [dev-0]").tool("kafka-topics", "", "--list");

    assertFalse(tool.contains("dev-0"), tool);
  }

  private static PodCommands commandsFor(String bundle, String state) throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests(bundle);
    return new PodCommands(ClusterCollector.queryCluster(
        committed, new SimulatedKubernetes(committed, YamlNodes.parse(state)), answers -> {}));
  }
}
