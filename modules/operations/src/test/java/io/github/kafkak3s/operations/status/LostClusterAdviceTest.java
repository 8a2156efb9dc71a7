package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the advice after a disaster leads to the backups, and suits the tool that deploys the
 * cluster.
 */
class LostClusterAdviceTest {
  private static final String RESTORE_SECTION = "Restore a lost cluster";

  private static final String MISSING_SECRET = """
      {format: {state: {waiting: {reason: PodInitializing}}},
       events: [{reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "kafka-tls" not found'}]%s}""";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "changes: {Pod/*: null, StatefulSet/*: null, PersistentVolumeClaim/*: null}",
        "changes: {Namespace/kafka: {status: {phase: Terminating}, metadata: {deletionTimestamp: '2026-12-20T18:40:00Z'}}}",
        "{unscheduled: '0/3 nodes are available', changes: {Node/*: {status: {conditions: [{type: Ready, status: Unknown}]}}}}",
        "{unscheduled: '0/1 nodes are available', changes: {Node/*: null, Node/new: {kind: Node, metadata: {name: new}}}}",
        "{unscheduled: '0/3 nodes are available', changes: {PersistentVolumeClaim/*: {status: {phase: Lost}}}}",
        "{format: {state: {running: {startedAt: '2026-12-20T18:44:00Z'}}}, log: 'kafka-1 cannot form a new cluster: bootstrap is false.'}"
      })
  void firstProblemLeadsToRestoreOnlyIfThereAreBackups(String state) throws Exception {
    String help = firstHelp("with-backup", state);
    assertTrue(help.contains(RESTORE_SECTION), help);
    assertFalse(firstHelp("smallest", state).contains("backup"));
  }

  @Test
  void missingSecretsLeadToRestoreAndSavedCopyBeforeSecretsGoal() throws Exception {
    String help = firstHelp("with-backup", MISSING_SECRET.formatted(""));
    assertTrue(help.lines().findFirst().orElseThrow().contains(RESTORE_SECTION), help);
    assertTrue(help.matches("(?s).*saved copy.*kafka-k3s:secrets.*"), help);
  }

  @Test
  void doesNotMentionRestoreWhileBrokersRun() throws Exception {
    String help = firstHelp("with-backup", MISSING_SECRET.formatted(", at: [kafka-1]"));
    assertFalse(help.contains(RESTORE_SECTION), help);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {annotations: {argocd.argoproj.io/tracking-id: 'shop:/Namespace:kafka/kafka'}} | argocd app sync shop
      {labels: {kustomize.toolkit.fluxcd.io/name: shop}} | flux -n flux-system reconcile kustomization shop --with-source
      {} | kubectl apply -k deploy/kafka
      """)
  void deploysWithTheToolThatOwnsTheNamespace(String metadata, String command) throws Exception {
    String help = firstHelp(
        "smallest",
        "changes: {Pod/*: null, StatefulSet/*: null, Namespace/kafka: {metadata: %s}}"
            .formatted(metadata));
    assertEquals(command, help.substring(help.lastIndexOf("run ") + "run ".length()));
  }

  @Test
  void provisionerThatWaitsForTheRestoreIsNotAProblem() throws Exception {
    List<Problem> problems = new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests("with-backup"), YamlNodes.parse("""
        changes:
          Pod/kafka-provision-7d4f9c-x2x4k:
            status:
              conditions: []
              initContainerStatuses: [{name: provision, state: {running: {startedAt: '2026-12-20T18:00:00Z'}}}]
        """))
        .problems();
    assertTrue(problems.get(0).cause().contains("restore"), problems::toString);
    assertTrue(problems.stream().allMatch(each -> each.pods().isEmpty()), problems::toString);
  }

  private static String firstHelp(String bundle, String state) throws Exception {
    return new SimulatedKubernetes(
            SimulatedStates.loadCommittedManifests(bundle), YamlNodes.parse(state))
        .problems()
        .get(0)
        .help();
  }
}
