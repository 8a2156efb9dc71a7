package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.compileProject;
import static io.github.kafkak3s.compiler.ReleasedProjects.editKafkaYaml;
import static io.github.kafkak3s.compiler.ReleasedProjects.readCommittedBundles;
import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.plan.ConsolePlan;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlanReport;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.compiler.upgrade.OutdatedParts;
import io.github.kafkak3s.compiler.upgrade.UpgradeNotes;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

/** Upgrades the bundles of all releases, and tests the plans of upgrades and their reverts. */
class UpgradeTest {
  private static final ReleasedBundle ONE_PASS =
      new ReleasedBundle("unattended", Level.LIVE_READINESS);
  private static final ReleasedBundle FIRST_WATCHER =
      new ReleasedBundle("upgrade", Level.LIVE_READINESS);

  @TempDir
  private Path project;

  @TestFactory
  Stream<DynamicTest> upgradeRestartsNoKafkaPodAndIsComplete() throws IOException {
    return ReleasedBundle.sample()
        .map(each -> each.toDynamicTest(() -> assertCompleteUpgradeWithoutRestart(each)));
  }

  @Tag("slow")
  @TestFactory
  Stream<DynamicTest> upgradeOfOtherBundlesRestartsNoKafkaPodAndIsComplete() throws IOException {
    return ReleasedBundle.allExceptSample()
        .map(each -> each.toDynamicTest(() -> assertCompleteUpgradeWithoutRestart(each)));
  }

  private void assertCompleteUpgradeWithoutRestart(ReleasedBundle bundle) throws IOException {
    SortedMap<String, String> released = writeReleasedProject(bundle, project);

    Compilation upgraded = upgrade(UpgradeScope.PROGRAMS);

    String plan = planOf(upgraded);
    assertFalse(plan.contains("Deletes records"), plan);
    assertEquals(podTemplatesOf(released), podTemplatesOf(commit(upgraded)));
    Compilation checked = compileProject(project);
    assertEquals(filesOf(upgraded), filesOf(checked));
    assertEquals(filesOf(upgraded), filesOf(upgrade(UpgradeScope.PROGRAMS)));
    for (Cluster cluster : checked.clusters().values()) {
      assertEquals(
          List.of(), new OutdatedParts(cluster, checked.versionsOf(cluster)).withoutRestart());
      assertEquals(List.of(), new OutdatedParts(cluster, checked.versionsOf(cluster)).knownBugs());
    }
  }

  @ParameterizedTest
  @CsvSource({"topics-and-users, 1", "admission-policy, 5", "drill, 6", "backup, 8", "memory, 9"})
  void restartAdoptsTheNewestReachableDefaults(String name, int from) throws IOException {
    int to = from == 6 ? 7 : Level.values().length;
    writeReleasedProject(new ReleasedBundle(name, Level.ofNumber(from)), project);

    Map<String, String> upgraded = commit(upgrade(UpgradeScope.PROGRAMS_AND_PODS));

    Compilation checked = compileProject(project);
    assertEquals(upgraded, filesOf(checked));
    Cluster cluster = checked.clusters().values().iterator().next();
    assertEquals(to, checked.versionsOf(cluster).level().number());
    assertEquals(from, checked.versionsOf(cluster).initialLevel().number());
    assertEquals(
        from != 6,
        UpgradeNotes.limitations(cluster, checked.versionsOf(cluster)).isEmpty());
  }

  /** Defaults version 13 was released with a newer backup program, but no newer provisioner. */
  @Test
  void unchangedProvisionerKeepsItsVersionBesideNewerBackupProgram() throws IOException {
    writeReleasedProject(new ReleasedBundle("clock-safe-backups", Level.PARTIAL_FAILURES), project);

    OutputVersions versions =
        compileProject(project).versions().values().iterator().next();

    assertEquals(ProgramVersion.REMEMBERED_PEERS, versions.provisioner());
    assertEquals(ProgramVersion.PEER_CHECKS, versions.ofJars(BundledProgram.BACKUP));
  }

  @Test
  void plansUpgradeThatComesWithAnotherChange() throws IOException {
    writeReleasedProject(ONE_PASS, project);
    editKafkaYaml(
        project,
        text -> text.replace("partitions: 6", "partitions: 9").replace(", reads: [orders]", ""));

    assertPlan("with-other-change", planOf(compileProject(project)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"unattended", "upgrade"})
  void plansUpgradeAndItsRevert(String name) throws IOException {
    writeReleasedProject(new ReleasedBundle(name, Level.LIVE_READINESS), project);
    Compilation released = compileProject(project);
    Compilation upgraded = upgrade(UpgradeScope.PROGRAMS);
    String plan = planOf(upgraded);
    commit(upgraded);

    assertPlan(name + "-and-revert", plan + planOf(released));
  }

  @Test
  void planAnnouncesSpaceGuardButNoChangeOfAccessOrSegments() throws IOException {
    writeReleasedProject(new ReleasedBundle("partial-failures", Level.PARTIAL_FAILURES), project);
    Compilation released = compileProject(project);
    Compilation upgraded = upgrade(UpgradeScope.PROGRAMS_AND_PODS);
    String plan = planOf(upgraded);
    commit(upgraded);
    String revert = planOf(released);

    assertTrue(plan.contains(" rejects writes while disks are almost full"), plan);
    assertTrue(revert.contains("no longer rejects writes"), revert);
    for (String absent : List.of("authorizer.class.name", "\nAccess", "log.segment.bytes")) {
      assertFalse((plan + revert).contains(absent), plan + revert);
    }
  }

  @Test
  void upgradeProtectsDeclaredVolumes() throws IOException {
    writeReleasedProject(new ReleasedBundle("declared-volumes", Level.DNS_OUTAGES), project);

    assertPlan("declared-volumes", planOf(upgrade(UpgradeScope.PROGRAMS)));
  }

  @Test
  void planOfClusterWithoutAgentDoesNotNameTheAgentsJar() throws IOException {
    writeReleasedProject(new ReleasedBundle("stale-dns-answers", Level.UNATTENDED_KAFKA), project);

    assertPlan("stale-dns-answers", planOf(upgrade(UpgradeScope.PROGRAMS_AND_PODS)));
  }

  @Test
  void plansNewAdmissionPolicyByItsEffects() throws IOException {
    writeReleasedProject(new ReleasedBundle("admission-policy", Level.IN_SYNC_READINESS), project);

    assertPlan("admission-policy", planOf(upgrade(UpgradeScope.PROGRAMS)));
  }

  @Test
  void newProgramDoesNotHideEditsOfTheSameObjects() throws IOException {
    writeReleasedProject(FIRST_WATCHER, project);
    editKafkaYaml(project, text -> text.replace("secret: storage", "secret: other") + """
          patches:
            - target: {kind: CronJob, name: kafka-prune}
              patch: [{op: add, path: /spec/jobTemplate/spec/template/spec/containers/0/command/1, value: A=b}]
            - target: {kind: ConfigMap, name: kafka-provision-program}
              patch: [{op: add, path: /binaryData/other.jar, value: AAAA}]
            - target: {kind: Role, name: kafka-restarter}
              patch: [{op: add, path: /rules/-, value: {apiGroups: [""], resources: [secrets], verbs: ["*"]}}]
        """);

    assertPlan("with-patches", planOf(compileProject(project)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      upgrade    | Deployment, name: kafka-provision | /spec/template/spec/containers/0/readinessProbe/exec/command | ["true"] | readinessProbe.exec.command
      upgrade    | Job, name: kafka-provision        | /spec/template/spec/volumes/1 | {name: program, configMap: {name: other}} | volumes[program]
      unattended | Deployment, name: kafka-provision | /spec/progressDeadlineSeconds | 5 | progressDeadlineSeconds
      unattended | CronJob, name: kafka-prune        | /spec/jobTemplate/spec/activeDeadlineSeconds | 5 | activeDeadlineSeconds
      """)
  void listsPatchedFieldThatTheNewProgramChangesToo(
      String name, String target, String path, String value, String expected) throws IOException {
    writeReleasedProject(new ReleasedBundle(name, Level.LIVE_READINESS), project);
    assertFalse(planOf(upgrade(UpgradeScope.PROGRAMS)).contains(expected));

    addPatch(target, path, value);

    String plan = planOf(upgrade(UpgradeScope.PROGRAMS));
    assertTrue(plan.contains(expected), plan);
  }

  @Test
  void listsPatchedRuleOfNewAdmissionPolicy() throws IOException {
    writeReleasedProject(new ReleasedBundle("admission-policy", Level.IN_SYNC_READINESS), project);
    addPatch(
        "ValidatingAdmissionPolicy, name: kafka-k3s.kafka.kafka",
        "/spec/validations/0/expression",
        "'true'");

    String plan = planOf(upgrade(UpgradeScope.PROGRAMS));
    assertTrue(plan.contains("changes spec.validations"), plan);
  }

  @Test
  void patchesForTheFormerJarsStillApply() throws IOException {
    writeReleasedProject(FIRST_WATCHER, project);
    editKafkaYaml(project, text -> text + """
          patches:
            - target: {kind: ConfigMap, name: kafka-placement-program}
              patch: [{op: add, path: /metadata/labels/team, value: storage}]
            - target: {kind: ConfigMap, name: kafka-provision-program}
              patch: [{op: add, path: /metadata/labels/team, value: platform}]
            - target: {kind: Deployment, name: kafka-provision}
              patch: [{op: add, path: /spec/template/spec/volumes/1/configMap/defaultMode, value: 292}]
        """);

    Map<String, String> files = commit(upgrade(UpgradeScope.PROGRAMS));

    assertTrue(files.get("kafka/kafka-backup-program.2-configmap.yaml").contains("team: storage"));
    assertTrue(
        files.get("kafka/kafka-provision-program.2-configmap.yaml").contains("team: platform"));
    assertTrue(files.get("kafka/kafka-provision-deployment.yaml").contains("defaultMode: 292"));
    assertEquals(files, filesOf(compileProject(project)));
  }

  private void addPatch(String target, String path, String value) throws IOException {
    editKafkaYaml(
        project,
        text -> text
            + "  patches: [{target: {kind: %s}, patch: [{op: replace, path: %s, value: %s}]}]\n"
                .formatted(target, path, value));
  }

  private Compilation upgrade(UpgradeScope scope) {
    return compileProject(project, CompileOptions.upgrading(scope));
  }

  private Map<String, String> commit(Compilation compilation) throws IOException {
    Map<String, String> files = filesOf(compilation);
    CaseFiles.replaceContents(project.resolve("deploy"), files);
    return files;
  }

  private static Map<String, String> filesOf(Compilation compilation) {
    Map<String, String> files = GoldenBundles.outputFiles(compilation);
    files.remove("notes.txt");
    return files;
  }

  private static List<Object> podTemplatesOf(Map<String, String> files) {
    return files.keySet().stream()
        .filter(name -> name.endsWith("-statefulset.yaml"))
        .flatMap(name ->
            YamlReader.readAll(name, files.get(name), YamlLimits.MANIFESTS, new Findings())
                .stream())
        .map(set -> YamlTrees.toSortedTree(set.at("spec", "template")))
        .toList();
  }

  /** Returns the console plan of a change, which must not be a breaking change. */
  private String planOf(Compilation compilation) {
    Planner planner = new Planner(compilation.files());
    Findings findings = new Findings();
    Transitions.compareBundles(
        readCommittedBundles(project), compilation.bundles(), Set.of(), findings, planner);
    assertFalse(findings.hasErrors(), () -> findings.sorted().toString());
    List<Plan> plans = new ArrayList<>();
    planner
        .changesByDirectory()
        .forEach((directory, changes) -> plans.add(new Plan(directory, changes, List.of())));
    PlanReport report =
        new PlanReport("kafka.yaml", Optional.of("deploy"), plans, List.of(), Optional.empty());
    return ConsolePlan.format(report, "plan.md").stream()
        .map(line -> line.text() + "\n")
        .collect(Collectors.joining());
  }

  private static void assertPlan(String name, String plan) throws IOException {
    GoldenFiles.assertFileMatches(
        CaseFiles.groupDirectory("upgrade-plans").resolve(name + ".txt"),
        plan.replaceAll("-[0-9a-f]{10}\\b", "-<digest>"));
  }
}
