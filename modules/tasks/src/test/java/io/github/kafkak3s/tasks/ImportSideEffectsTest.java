package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the effects of an import on the namespace, the memory and the placement of pods. */
class ImportSideEffectsTest {
  @TempDir
  private Path directory;

  private static String cluster(String kafkaFields) {
    return ImportedTree.cluster("type: internal, tls: false", kafkaFields);
  }

  private ImportResult importManifests(String manifests) throws IOException {
    return new ImportedTree(directory).write("all.yaml", manifests).run();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "loom-prod", "shop", "''"})
  void leavesExistingNamespaceAlone(String namespace) throws IOException {
    ImportResult result =
        importManifests("{apiVersion: v1, kind: Namespace, metadata: {name: kafka}}\n"
            + cluster("").replace("labels:", "namespace: " + namespace + ", labels:"));

    assertEquals("{create: false}", ImportedTree.field(result, "namespace"));
    assertContains("The bundle has no Namespace", ImportedTree.summaryOf(result));
    assertContains("Objects that were not imported: Namespace", result.kafkaYaml());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      '' | memory limit of the brokers was not set and is now 1Gi
      resources: {requests: {memory: 3Gi}} | memory limit of the brokers was not set and is now 3Gi
      jvmOptions: {-Xmx: 2g} | memory limit of the brokers was not set and is now 4Gi
      resources: {limits: {memory: 1Gi}} | heap size of the brokers was not set and is now 512Mi
      """)
  void reportsNewMemorySettings(String fields, String difference) throws IOException {
    assertContains(difference, ImportedTree.summaryOf(importManifests(cluster(fields))));
  }

  @Test
  void doesNotReportUnchangedMemory() throws IOException {
    String summary = ImportedTree.summaryOf(
        importManifests(cluster("resources: {limits: {memory: 4096Mi}}, jvmOptions: {-Xmx: 1g}")));
    assertFalse(summary.contains("memory limit") || summary.contains("heap size"), summary);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 5, preferred, loom",
    "true, 3, required, other",
    "false, 3, required, loom",
    "false, 1, preferred, loom"
  })
  void reportsNewAntiAffinity(
      boolean isReported, int replicas, String strength, String avoidedCluster) throws IOException {
    String template =
        "template: {pod: {affinity: {podAntiAffinity: {%sDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {strimzi.io/cluster: %s}}}]}}}}"
            .formatted(strength, avoidedCluster);
    String summary = ImportedTree.summaryOf(
        importManifests(cluster(template).replace("replicas: 1", "replicas: " + replicas)));
    assertEquals(isReported, summary.contains("need " + replicas + " Kubernetes nodes"), summary);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KafkaTopic | partitions: 2 | ''
      KafkaTopic | config: {retention.ms: -1} | ''
      KafkaTopic | '' | partitions: 2
      KafkaUser | authentication: {type: tls} | ''
      """)
  void reportsResourceWithoutSpec(String kind, String inMetadata, String atTopLevel)
      throws IOException {
    ImportResult result = importManifests(cluster("")
        + "---\n{apiVersion: kafka.strimzi.io/v1, kind: %s, metadata: {name: yarn, labels: {strimzi.io/cluster: loom}, %s}, %s}"
            .formatted(kind, inMetadata, atTopLevel));
    assertContains(
        "yarn",
        result.differences().stream()
            .filter(each -> each.harm() == Harm.NOT_COMPARED || each.harm() == Harm.MISSING)
            .toList()
            .toString());
  }
}
