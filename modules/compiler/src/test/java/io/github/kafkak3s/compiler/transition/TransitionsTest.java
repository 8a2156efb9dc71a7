package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes to a committed bundle are rejected and which manual steps they need. */
class TransitionsTest {
  @TestFactory
  Stream<DynamicTest> reportsExpectedFindingsAndSteps() throws IOException {
    return TransitionCase.all().stream()
        .map(each -> dynamicTest(each.name(), () -> assertCaseOutput(each)));
  }

  private static void assertCaseOutput(TransitionCase change) throws IOException {
    Path output = Path.of("target/transitions").resolve(change.name()).toAbsolutePath();
    CaseFiles.replaceContents(output, java.util.Map.of());
    writeCommittedBundles(output, change);
    List<Bundle> after = change.compileAfterChange();
    Findings findings = new Findings();
    Planner planner = new Planner();
    BundleChanges changes = Transitions.compareBundles(
        CommittedBundles.of(output, "deploy"), after, Set.of(), findings, planner);
    String said = findings.sorted().stream()
            .map(finding -> finding + "\n  help: " + finding.help() + "\n")
            .collect(Collectors.joining())
        + changes.steps().values().stream()
            .flatMap(List::stream)
            .map(step -> "manual step for %s: %s\n  %s\n"
                .formatted(step.rule().id(), step.instruction(), step.command()))
            .collect(Collectors.joining())
        + changes.deleteCommands().values().stream()
            .map(command -> "If you deploy with kubectl apply, delete the removed objects with: "
                + command + "\n")
            .collect(Collectors.joining());
    change.assertExpectedOutput(said);
    List<Change> planned =
        planner.changesByDirectory().values().stream().flatMap(List::stream).toList();
    assertTrue(said.isEmpty() || !planned.isEmpty(), "a change with findings or steps has a plan");
    assertTrue(
        planned.stream().noneMatch(each -> each.subject() == Change.Subject.FILE),
        planned::toString);

    Set<String> all = Set.copyOf(TransitionRules.ids());
    assertEquals(
        List.of(), findingsFor(output, after, all), "every change can be accepted by rule id");
  }

  @Test
  void reportsCommittedFileWithMergeMarkers(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("cluster-id");
    writeCommittedBundles(output, change);
    Path configMap = output.resolve("kafka/kafka-configmap.yaml");
    Files.writeString(
        configMap, Files.readString(configMap).replace("data:\n", "<<<<<<< HEAD\ndata:\n"));
    List<Finding> refused = findingsFor(output, change.compileBeforeChange(), Set.of());
    assertFalse(refused.isEmpty());
    assertEquals("deploy/kafka/kafka-configmap.yaml", refused.get(0).location().file());
  }

  @Test
  void comparesWithBothSidesOfMergeConflict(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("cluster-id");
    writeCommittedBundles(output, change);
    Path configMap = output.resolve("kafka/kafka-configmap.yaml");
    String text = Files.readString(configMap);
    String id = "Kw9wtwHfvLxO-10ea_EaKQ";
    String line = text.lines().filter(each -> each.contains(id)).findFirst().orElseThrow();
    Files.writeString(
        configMap,
        text.replace(
            line + "\n",
            "<<<<<<< HEAD\n%s\n=======\n%s\n>>>>>>> other\n"
                .formatted(line, line.replace(id, "aQvSInm6DzND4U0195N7DA"))));
    List<Bundle> next = change.compileBeforeChange();
    List<Finding> refused = findingsFor(output, next, Set.of());
    assertEquals(
        List.of(TransitionRules.CLUSTER_ID_CHANGE),
        refused.stream().map(Finding::rule).toList());
    assertEquals(List.of(), findingsFor(output, next, Set.of("KK9502")));
  }

  @Test
  void reportsPvcTemplateWithoutSpecAtItsLine(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("other-class");
    writeCommittedBundles(output, change);
    Path statefulSet = output.resolve("kafka/kafka-statefulset.yaml");
    String text = Files.readString(statefulSet);
    int claims = text.indexOf("volumeClaimTemplates:");
    String cut = text.substring(0, text.indexOf("      spec:\n", claims));
    Files.writeString(statefulSet, cut);
    Finding refused = findingsFor(output, change.compileAfterChange(), Set.of()).get(0);
    assertEquals(TransitionRules.STORAGE_SHRINK, refused.rule());
    assertEquals(
        cut.substring(0, claims).lines().count() + 1, refused.location().line());
  }

  @ParameterizedTest
  @ValueSource(strings = {"broker-pools-restart", "other-class"})
  @Tag("slow")
  void toleratesTruncatedStatefulSet(String name, @TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of(name);
    List<Bundle> next = change.compileAfterChange();
    writeCommittedBundles(output, change);
    Path file = listStatefulSetFiles(output).get(0);
    String text = Files.readString(file);
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
      Files.writeString(file, text.substring(0, end + 1));
      findingsFor(output, next, Set.of())
          .forEach(finding -> assertFalse(finding.message().isBlank()));
    }
  }

  @Test
  void treatsUncommittedClustersAsNew(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("becomes-an-environment");
    List<Bundle> after = change.compileAfterChange();
    Set<String> all = after.stream().map(Bundle::directory).collect(Collectors.toSet());
    assertEquals(all, newClusterDirectories(output, after));
    writeCommittedBundles(output, change);
    assertNotEquals(all, newClusterDirectories(output, after));
  }

  @Test
  void listsSecretsRequiredByNewCluster(@TempDir Path output) throws IOException {
    List<Bundle> bundles = TransitionCase.of("users").compileBeforeChange();
    BundleChanges changes = Transitions.compareBundles(
        CommittedBundles.of(output, "deploy"), bundles, Set.of(), new Findings());
    assertEquals(
        "create the required Secrets (kafka-tls, kafka-user-reports, kafka-user-shop), unless they already exist",
        changes.steps().get("kafka").get(0).instruction());
  }

  @Test
  void ignoresWhitespaceInVoterList(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("cluster-id");
    writeCommittedBundles(output, change);
    Path configMap = output.resolve("kafka/kafka-configmap.yaml");
    String text = Files.readString(configMap);
    String spaced = text.replaceAll("(?m)(quorum\\.voters=[^,\n]*),", "$1 , ");
    assertNotEquals(text, spaced);
    Files.writeString(configMap, spaced);
    assertEquals(List.of(), findingsFor(output, change.compileBeforeChange(), Set.of()));
  }

  @Test
  void addsStepToRemoveControllersFromDynamicQuorum(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("grows-to-five");
    for (Bundle bundle : change.compileAfterChange()) {
      CaseFiles.replaceContents(output.resolve(bundle.directory()), bundle.files());
    }
    List<ManualStep> steps = Transitions.compareBundles(
            CommittedBundles.of(output, "deploy"),
            change.compileRevert(),
            Set.of("KK9504", "KK9505"),
            new Findings())
        .steps()
        .get("kafka");
    String tool = "kubectl -n kafka exec kafka-0 -c kafka --"
        + " env KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server kafka-bootstrap:9092 ";
    assertEquals(
        "for id in 3 4; do " + tool
            + "remove-controller --controller-id $id --controller-directory-id $(" + tool
            + "describe --replication | awk \"\\$1 == $id {print \\$2}\"); done",
        steps.get(0).command());
    // Expect no step about restarting pods: with two of five voters removed, no other controller
    // may restart. Expect no step to unregister the removed brokers either, because the provisioner
    // does that.
    assertEquals(
        List.of(TransitionRules.QUORUM_CHANGE),
        steps.stream().map(ManualStep::rule).toList());
  }

  @Test
  void rejectsScaleDownThatLosesMajority(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("grows-to-three");
    for (Bundle bundle : change.compileAfterChange()) {
      CaseFiles.replaceContents(output.resolve(bundle.directory()), bundle.files());
    }
    Finding refused =
        findingsFor(output, change.compileRevert(), Set.of("KK9505")).get(0);
    assertEquals(TransitionRules.QUORUM_CHANGE, refused.rule());
    assertEquals(
        "keep at least 3 controllers. To continue anyway, run the generate goal with -Dkafka-k3s.accept=KK9504",
        refused.help());
  }

  /** After a reinstallation on existing volumes, kafka.yaml must adopt what the disks store. */
  @ParameterizedTest
  @CsvSource({
    "cluster-id, KK9502",
    "node-ids, KK9503",
    "voter-ids, KK9503",
    "log-dir, KK9506",
    "owner-of-records, KK9506"
  })
  void acceptsValueThatDisksAlreadyStore(String name, String rule, @TempDir Path output)
      throws IOException {
    TransitionCase change = TransitionCase.of(name);
    writeCommittedBundles(output, change);
    List<Bundle> after = change.compileAfterChange();
    String help = findingsFor(output, after, Set.of()).get(0).help();
    assertTrue(
        help.endsWith("In that case, run the generate goal with -Dkafka-k3s.accept=" + rule), help);
    assertEquals(List.of(), findingsFor(output, after, Set.of(rule)));
  }

  /** Deleting a PVC would lose its records, and deleting a Secret in use would break pods. */
  @Test
  void deleteCommandSkipsPvcsAndSecretsInUse(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("objects-removed");
    writeCommittedBundles(output, change);
    String command = Transitions.compareBundles(
            CommittedBundles.of(output, "deploy"),
            change.compileAfterChange(),
            Set.of(),
            new Findings())
        .deleteCommands()
        .get("kafka");
    assertTrue(command.contains("deployment/kafka-exporter"), command);
    assertTrue(command.endsWith("; kubectl -n tools delete configmap/backups"), command);
    assertFalse(command.contains("persistentvolumeclaim"), command);
    assertFalse(command.contains("secret"), command);
  }

  private static Set<String> newClusterDirectories(Path output, List<Bundle> bundles) {
    return Transitions.compareBundles(
            CommittedBundles.of(output, "deploy"), bundles, Set.of(), new Findings())
        .newClusterDirectories();
  }

  /**
   * The comparison must handle a StatefulSet with zero replicas, because that is how a stopped
   * cluster is committed.
   */
  @Test
  void toleratesCommittedStatefulSetWithZeroReplicas(@TempDir Path output) throws IOException {
    TransitionCase change = TransitionCase.of("grows-with-tls-at-once");
    writeCommittedBundles(output, change);
    Path set = output.resolve("kafka/kafka-statefulset.yaml");
    Files.writeString(
        set, Files.readString(set).replaceFirst("\\n  replicas: \\d+", "\n  replicas: 0"));
    Findings findings = new Findings();
    Transitions.compareBundles(
        CommittedBundles.of(output, "deploy"), change.compileAfterChange(), Set.of(), findings);
    assertFalse(findings.sorted().toString().contains("together with TLS"));
  }

  private static void writeCommittedBundles(Path output, TransitionCase change) throws IOException {
    for (Bundle bundle : change.compileBeforeChange()) {
      CaseFiles.replaceContents(output.resolve(bundle.directory()), bundle.files());
    }
  }

  private static List<Path> listStatefulSetFiles(Path output) throws IOException {
    try (Stream<Path> files = Files.walk(output)) {
      List<Path> found = files
          .filter(file -> file.toString().endsWith("statefulset.yaml"))
          .sorted()
          .toList();
      assertFalse(found.isEmpty());
      return found;
    }
  }

  private static List<Finding> findingsFor(
      Path output, List<Bundle> bundles, Set<String> accepted) {
    Findings findings = new Findings();
    Transitions.compareBundles(
        CommittedBundles.of(output, "deploy"), bundles, accepted, findings, new Planner());
    return findings.sorted();
  }
}
