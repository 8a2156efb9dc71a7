package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.LineEdits;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the manifests that are generated when a running cluster scales up from one node to three,
 * and when it changes afterwards.
 */
class ScaledUpClusterTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: RELEASE
        bootstrap: FORMS
        nodePools:
          kafka: {replicas: NODES, storage: {size: 10Gi}}
      """;

  private Path project;

  @BeforeEach
  void createProjectDirectory() throws IOException {
    project =
        Files.createDirectories(Jimfs.newFileSystem(Configuration.unix()).getPath("/project"));
  }

  private Compilation compile(String text) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(
            new SourceFiles(project, file),
            CommittedBundles.of(project.resolve("deploy"), "deploy"),
            CompileOptions.NONE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    assertEquals(List.of(), findings.sorted());
    return compilation;
  }

  /** Compiles a kafka.yaml and writes the result as the committed bundle. */
  private Map<String, String> compileAndCommit(String text) throws IOException {
    Bundle bundle = compile(text).bundles().get(0);
    CaseFiles.replaceContents(project.resolve("deploy/kafka"), bundle.files());
    return bundle.files();
  }

  private List<String> rejectedRuleIds(String text) throws IOException {
    Findings findings = new Findings();
    Transitions.compareBundles(
        CommittedBundles.of(project.resolve("deploy"), "deploy"),
        compile(text).bundles(),
        Set.of(),
        findings);
    return findings.sorted().stream().map(finding -> finding.rule().id()).toList();
  }

  private static String yaml(String release, int nodes) {
    return KAFKA_YAML
        .replace("RELEASE", release)
        .replace("FORMS", Boolean.toString(nodes == 1))
        .replace("NODES", Integer.toString(nodes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.1.2", "4.3.1"})
  void diffFromNewClusterMatchesGoldenFile(String release) throws IOException {
    Map<String, String> fresh = compile(yaml(release, 3)).bundles().get(0).files();
    compileAndCommit(yaml(release, 1));
    Map<String, String> grown = compileAndCommit(yaml(release, 3));
    StringBuilder edits = new StringBuilder();
    grown.forEach((name, text) -> {
      if (fresh.containsKey(name) && !name.equals(Bundle.KUSTOMIZATION)) {
        List<String> lines = LineEdits.diff(fresh.get(name), text);
        if (!lines.isEmpty()) {
          edits
              .append("== ")
              .append(name)
              .append('\n')
              .append(String.join("\n", lines))
              .append('\n');
        }
      }
    });
    edits.append("== cluster.state\n").append(grown.get("kafka-provision-configmap.yaml"));
    GoldenFiles.assertFileMatches(
        CaseFiles.groupDirectory("growth").resolve(release + ".txt"), edits.toString());
  }

  /** Returns a kafka.yaml with dedicated controllers and brokers. */
  private static String dedicatedRolesYaml(int controllers, int brokers) {
    String pools = "controllers: {roles: [controller], firstNodeId: 0, replicas: " + controllers
        + ", storage: {size: 1Gi}}\n    brokers: {roles: [broker], firstNodeId: 100, replicas: "
        + brokers + ", storage: {size: 10Gi}}";
    return yaml("4.3.1", controllers).replaceFirst("kafka: \\{replicas.*", pools);
  }

  @Test
  void hasNoLintErrorsAndSurvivesTheLossOfAnyNode() throws IOException {
    assertScaledUpClusterSurvivesNodeLoss(yaml("4.3.1", 1), yaml("4.3.1", 3));
  }

  @Test
  void scalesUpDedicatedControllers() throws IOException {
    assertScaledUpClusterSurvivesNodeLoss(dedicatedRolesYaml(1, 3), dedicatedRolesYaml(3, 3));
  }

  /**
   * Kafka 3.9 needs its own test, because releases before 4.1 have no share groups and cannot add
   * controllers.
   */
  @Test
  void scalesUpBrokersOnKafka39() throws IOException {
    compileAndCommit(dedicatedRolesYaml(3, 1).replace("4.3.1", "3.9.2"));
    String state = compileAndCommit(dedicatedRolesYaml(3, 3).replace("4.3.1", "3.9.2"))
        .get("kafka-provision-configmap.yaml");
    assertTrue(state.contains("\n    replicate * replicas=3\n"), state);
    assertFalse(state.contains("__share_group_state"), state);
  }

  @Test
  void scalesUpDedicatedBrokers() throws IOException {
    assertScaledUpClusterSurvivesNodeLoss(
        dedicatedRolesYaml(3, 1).replace("bootstrap: false", "bootstrap: true"),
        dedicatedRolesYaml(3, 3));
    Map<String, String> grown = compileAndCommit(dedicatedRolesYaml(3, 3));
    String state = grown.get("kafka-provision-configmap.yaml");
    assertTrue(state.contains("\n    replicate * replicas=3\n"), state);
    assertFalse(state.contains("\n    controller "), state);
    assertEquals(grown, compileAndCommit(dedicatedRolesYaml(3, 3)));
  }

  private void assertScaledUpClusterSurvivesNodeLoss(String singleNodeYaml, String threeNodeYaml)
      throws IOException {
    compileAndCommit(singleNodeYaml);
    Compilation compilation = compile(threeNodeYaml);
    assertEquals(List.of(), rejectedRuleIds(threeNodeYaml));
    LintReport report = CompiledBundles.lint(compilation, new Findings());
    assertEquals(
        List.of(),
        report.findings().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .map(Finding::toString)
            .toList());
    ManifestSet set = ManifestSet.of(compilation.bundles().get(0), "deploy", new Findings());
    ManifestModel model = ManifestModel.of(
        set, LintContexts.of(compilation.files().get("kafka")), new OptionCatalogues());
    List<String> proof = ProofText.lines(Proof.of(model).get(0));
    assertTrue(
        proof.get(0).contains("(3 brokers, 3 controllers) survives the loss of any one node: "),
        proof::toString);
    assertTrue(
        proof.stream().noneMatch(line -> line.contains("only to new topics")), proof::toString);
  }

  @Test
  void regeneratingAfterScaleUpChangesNothing() throws IOException {
    compileAndCommit(yaml("4.3.1", 1));
    Map<String, String> grown = compileAndCommit(yaml("4.3.1", 3));
    assertEquals(grown, compileAndCommit(yaml("4.3.1", 3)));
    Map<String, String> upgraded = compileAndCommit(yaml("4.4.0", 3));
    assertTrue(upgraded.get("kafka-configmap.yaml").contains("quorum.bootstrap.servers"));
  }

  /** Regenerating after a file was deleted by accident must only restore that file. */
  @Test
  void missingConfigMapIsNotTreatedAsScaleUp() throws IOException {
    Map<String, String> all = compileAndCommit(yaml("4.3.1", 1));
    Files.delete(project.resolve("deploy/kafka/kafka-configmap.yaml"));
    assertEquals(all, compileAndCommit(yaml("4.3.1", 1)));
  }

  @Test
  void rejectsRemovingVoters() throws IOException {
    compileAndCommit(yaml("4.3.1", 1));
    compileAndCommit(yaml("4.3.1", 3));
    assertEquals(List.of(), rejectedRuleIds(yaml("4.3.1", 5)));
    assertTrue(rejectedRuleIds(yaml("4.3.1", 1)).contains("KK9504"));
    compileAndCommit(yaml("4.3.1", 5));
    assertTrue(rejectedRuleIds(yaml("4.3.1", 3)).contains("KK9504"));
    LintReport smaller = CompiledBundles.lint(compile(yaml("4.3.1", 1)), new Findings());
    assertEquals(
        0, smaller.counts().get(Severity.ERROR), () -> smaller.findings().toString());
  }

  /**
   * If a scale-up was never applied or was stopped early, the quorum is still static, so the
   * manifests must keep the static voter list.
   */
  @Test
  void keepsStaticVotersWhenScaleUpIsReverted() throws IOException {
    compileAndCommit(yaml("4.3.1", 1));
    compileAndCommit(yaml("4.3.1", 3));
    String options = compileAndCommit(yaml("4.3.1", 1)).get("kafka-configmap.yaml");
    assertTrue(options.contains("quorum.voters=0@kafka-0"), options);
    String again = compileAndCommit(yaml("4.3.1", 3)).get("kafka-configmap.yaml");
    assertTrue(
        again.contains("quorum.voters=0@kafka-0.kafka.kafka.svc.cluster.local:9093\n"), again);
  }

  @Test
  void formsANewQuorumInAnotherNamespace() throws IOException {
    compileAndCommit(yaml("4.3.1", 1));
    compileAndCommit(yaml("4.3.1", 3));
    String moved = yaml("4.3.1", 3).replace("{name: kafka}", "{name: kafka, namespace: other}");
    String options = compileAndCommit(moved).get("kafka-configmap.yaml");
    assertTrue(options.contains("quorum.voters=0@kafka-0.kafka.other.svc"), options);
    assertFalse(options.contains("quorum.bootstrap.servers"), options);
  }
}
