package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.CompiledBundles.lint;
import static io.github.kafkak3s.tasks.ImportedTree.summaryOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the import of values that the manifests of Kafka do not state themselves. */
class ImportUnstatedValuesTest {
  private static final String BROKER = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: loom, namespace: '%s'}
      spec:
        serviceName: loom
        selector: {matchLabels: {app: loom}}
        template:
          metadata: {labels: {app: loom}}
          spec:
            containers:
            - name: kafka
              image: apache/kafka:4.1.1
              command: [/opt/kafka/bin/kafka-server-start.sh, /mnt/unknown.properties]
      """;
  private static final String FLUX = """
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: to-%1$s, namespace: flux-system}
      spec: {path: ./apps/loom, targetNamespace: '%1$s', sourceRef: {kind: GitRepository, name: all}}
      """;
  private static final String ARGO_CD = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: loom, namespace: argocd}
      spec:
        source: {repoURL: 'https://example.org/all.git', path: apps/loom}
        destination: {namespace: '%s'}
      """;

  @TempDir
  private Path root;

  @ParameterizedTest
  @CsvSource({
    "flux, '', mill, mill",
    "flux, shed, mill, mill",
    "flux, shed, '', shed",
    "flux, shed, '${NAMESPACE}', shed",
    "argo, '', mill, mill",
    "argo, shed, mill, shed"
  })
  void keepsTheNamespaceInWhichTheWorkloadIsDeployed(
      String tool, String written, String target, String expected) throws IOException {
    ImportedTree tree = new ImportedTree(root)
        .write("apps/loom/kafka.yaml", BROKER.formatted(written))
        .write("clusters/loom.yaml", (tool.equals("flux") ? FLUX : ARGO_CD).formatted(target));

    assertEquals(expected, tree.read().namespace());
  }

  @Test
  void reportsThatStrimziResourcesAreDeployedToSeveralNamespaces() throws IOException {
    ImportedTree tree = new ImportedTree(root)
        .write(
            "apps/loom/kafka.yaml", ImportedTree.cluster(ImportedTree.SCRAM, ImportedTree.SIMPLE))
        .write("clusters/loom.yaml", FLUX.formatted("mill") + FLUX.formatted("shed"));

    assertEquals("mill", tree.read().namespace());
    assertTrue(summaryOf(tree.run()).contains("applies the manifests to mill, shed"));
  }

  @Test
  void reportsOtherChangesOfTheDeployer() throws IOException {
    ImportedTree tree = new ImportedTree(root)
        .write("apps/loom/kafka.yaml", BROKER.formatted(""))
        .write(
            "clusters/loom.yaml", FLUX.formatted("mill").replace("path:", "namePrefix: a-, path:"));

    assertTrue(summaryOf(tree.run()).contains("not imported: namePrefix of Kustomization to-mill"));
  }

  @Test
  void importedRetentionWithoutSizeLimitIsOnlyAnInfo() throws IOException {
    String imported =
        new ImportedTree(root).write("old.yaml", BROKER.formatted("mill")).run().kafkaYaml();
    Path file = Files.writeString(root.resolve("kafka.yaml"), imported);
    Findings findings = new Findings();

    LintReport report = lint(KafkaCompiler.compile(root, file, findings).orElseThrow(), findings);

    assertEquals(
        List.of(Severity.INFO),
        report.findings().stream()
            .filter(finding -> finding.rule().id().equals("KK6002"))
            .map(Finding::severity)
            .toList());
  }

  @Test
  void reportsUnknownValuesInsteadOfKafkasDefaults() throws IOException {
    String summary = summaryOf(
        new ImportedTree(root).write("kafka.yaml", BROKER.formatted("")).run());

    assertTrue(summary.contains("The manifests have no namespace"), summary);
    assertTrue(summary.contains("offsets.topic.replication.factor was unknown"), summary);
    assertTrue(summary.contains("controllers was unknown"), summary);
    assertFalse(summary.matches("(?s).*(factor|isr|replicas) was [0-9].*"), summary);
  }
}
