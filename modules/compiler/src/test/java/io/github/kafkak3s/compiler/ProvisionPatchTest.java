package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that patches for the former Job and the former pod apply to the current provisioner. */
class ProvisionPatchTest {
  private static final String TOLERATION_PATCH =
      "{op: add, path: /spec/template/spec/tolerations, value: [{key: dedicated, operator: Exists}]}";
  private static final String MEMORY_LIMIT_PATCH =
      "{op: replace, path: /spec/template/spec/containers/0/resources/limits/memory, value: 512Mi}";
  private static final String ANNOTATIONS_PATCH =
      "{op: add, path: /spec/template/metadata/annotations, value: {team: shop}}";
  private static final String BACKOFF_LIMIT_PATCH =
      "{op: replace, path: /spec/backoffLimit, value: 3}";

  @TempDir
  private Path base;

  private final Findings findings = new Findings();

  private Map<String, String> compile(String kind, String topics, String... operations)
      throws IOException {
    Path file = base.resolve("kafka.yaml");
    Files.writeString(file, """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: jp}
        spec:
          version: 4.3.1
          nodePools: {jp: {replicas: 3, storage: {size: 10Gi}}}
          topics: {%s}
          patches:
            - target: {kind: %s, name: jp-provision}
              patch: [%s]
        """.formatted(topics, kind, String.join(", ", operations)));
    Optional<Compilation> compiled = KafkaCompiler.compile(
        new SourceFiles(base, file),
        CommittedBundles.of(base.resolve("deploy"), "deploy"),
        CompileOptions.NONE,
        findings);
    return compiled
        .map(all -> all.bundles().get(0))
        .map(Bundle::files)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  private void commit(Map<String, String> files) throws IOException {
    Path directory = Files.createDirectories(base.resolve("deploy/jp"));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
  }

  /**
   * Commits a bundle with a provisioning Job, as an older plugin version would have generated it.
   */
  private void commitBundleWithJob() throws IOException {
    String topics = "a: {partitions: 3}";
    String set = compile("Job", topics, TOLERATION_PATCH).get("jp-statefulset.yaml");
    String older = set.replaceFirst("kafka-k3s/defaults: \"\\d+\"", "kafka-k3s/defaults: \"3\"");
    commit(Map.of("jp-statefulset.yaml", older));
    // Use a patch that cannot be applied to the Deployment, so that the bundle keeps the Job.
    commit(compile("Deployment", topics, TOLERATION_PATCH, "{op: remove, path: /spec/none}"));
    Map<String, String> kept = compile("Job", topics, TOLERATION_PATCH);
    assertTrue(kept.get("jp-provision-job.yaml").contains("key: dedicated"), kept::toString);
  }

  @Test
  void appliesJobPatchToDeploymentOfNewCluster() throws IOException {
    String deployment = compile(
            "Job", "a: {partitions: 3}", TOLERATION_PATCH, MEMORY_LIMIT_PATCH, ANNOTATIONS_PATCH)
        .get("jp-provision-deployment.yaml");
    assertTrue(deployment.contains("key: dedicated"), deployment);
    assertTrue(deployment.contains("memory: 512Mi"), deployment);
    assertTrue(deployment.contains("team: shop"), deployment);
    // The pod template needs the config checksum, because otherwise a topic change would not be
    // applied.
    assertTrue(deployment.contains("config-sha256"), deployment);
    assertEquals(List.of(), findings.sorted());
  }

  @Test
  void appliesPatchOfFormerInitContainerAndMoverToSingleContainer() throws IOException {
    String heap = "[{name: KAFKA_OPTS, value: -Xmx256m}]";
    YamlNode pod = patchPod(
        add("initContainers/0/env", heap),
        add("initContainers/0/resources/limits/memory", "512Mi"),
        add("containers/1/env", heap),
        add("containers/1/resources/limits/memory", "512Mi"));
    assertEquals(List.of(), namesOf(pod, "initContainers"));
    assertEquals(List.of("provision"), namesOf(pod, "containers"));
    assertEquals("512Mi", memoryLimitOf(pod));
    assertEquals(List.of("KAFKA_OPTS"), namesOf(pod.itemsAt("containers").get(0), "env"));
  }

  @Test
  void heapPatchOfManualKeepsOtherVariables() throws IOException {
    YamlNode pod =
        patchPod(Files.readAllLines(CaseFiles.repositoryRoot().resolve("docs/topics.md")).stream()
            .dropWhile(line -> !line.endsWith("If the provisioner runs out of memory"))
            .takeWhile(line -> !line.equals("```"))
            .filter(line -> line.contains("{op:"))
            .map(line -> line.substring(line.indexOf('{')))
            .toArray(String[]::new));
    assertEquals("512Mi", memoryLimitOf(pod));
    assertEquals(
        List.of("KAFKA_JMX_OPTS", "KAFKA_OPTS"),
        namesOf(pod.itemsAt("containers").get(0), "env"));
  }

  /** A limit that is too low for the JVM was meant for the former idle container. */
  @ParameterizedTest
  @CsvSource({"containers/0, 1Gi, 1Gi", "containers/1, 1Gi, 1Gi", "containers/0, 64Mi, 256Mi"})
  void patchesMemoryLimit(String container, String patched, String expected) throws IOException {
    assertEquals(
        expected, memoryLimitOf(patchPod(add(container + "/resources/limits/memory", patched))));
  }

  @Test
  void keepsContainersThatPatchesAddToFormerPod() throws IOException {
    YamlNode pod = patchPod(
        add("initContainers/0", "{name: wait, image: 'busybox:1'}"),
        add("containers/-", "{name: proxy, image: 'busybox:1'}"),
        add("containers/2/workingDir", "/tmp"),
        add("initContainers/1/resources/limits/memory", "1Gi"));
    assertEquals(List.of("wait"), namesOf(pod, "initContainers"));
    assertEquals(List.of("provision", "proxy"), namesOf(pod, "containers"));
    assertEquals("1Gi", memoryLimitOf(pod));
  }

  @Test
  void keepsProvisionerWhenPatchRemovesFormerIdleContainer() throws IOException {
    YamlNode pod = patchPod("{op: remove, path: /spec/template/spec/containers/0}");
    assertEquals(List.of("provision"), namesOf(pod, "containers"));
  }

  private YamlNode patchPod(String... operations) throws IOException {
    String text = compile("Deployment", "a: {}", operations).get("jp-provision-deployment.yaml");
    assertEquals(List.of(), findings.sorted());
    return YamlReader.readSingleDocument("", text, YamlLimits.MANIFESTS, findings)
        .orElseThrow()
        .at("spec", "template", "spec");
  }

  private static String add(String path, String value) {
    return "{op: add, path: /spec/template/spec/" + path + ", value: " + value + "}";
  }

  private static List<String> namesOf(YamlNode parent, String list) {
    return parent.itemsAt(list).stream().map(item -> item.textAt("name")).toList();
  }

  private static String memoryLimitOf(YamlNode pod) {
    return pod.itemsAt("containers").get(0).textAt("resources", "limits", "memory");
  }

  @Test
  void warnsAboutJobOnlyFields() throws IOException {
    compile("Job", "a: {partitions: 3}", TOLERATION_PATCH, BACKOFF_LIMIT_PATCH);
    assertEquals(
        List.of("this patch operation is ignored. It targets the Job jp-provision, which the plugin"
            + " now generates as a Deployment, and the path /spec/backoffLimit does not apply"
            + " to that Deployment"),
        findings.sorted().stream().map(Finding::message).toList());
  }

  @Test
  void replacesCommittedJobWithDeploymentOnNextChange() throws IOException {
    commitBundleWithJob();
    Map<String, String> files = compile(
        "Job", "a: {partitions: 3}, b: {partitions: 1}", TOLERATION_PATCH, BACKOFF_LIMIT_PATCH);
    assertFalse(files.containsKey("jp-provision-job.yaml"));
    assertTrue(files.get("jp-provision-deployment.yaml").contains("key: dedicated"));
  }

  @Test
  void appliesDeploymentPatchToCommittedJob() throws IOException {
    commitBundleWithJob();
    String replicas = "{op: add, path: /spec/minReadySeconds, value: 1}";
    Map<String, String> files = compile("Deployment", "a: {partitions: 3}", TOLERATION_PATCH);
    assertTrue(files.get("jp-provision-job.yaml").contains("key: dedicated"));
    files = compile("Deployment", "a: {partitions: 6}", TOLERATION_PATCH, replicas);
    assertTrue(files.get("jp-provision-deployment.yaml").contains("minReadySeconds: 1"));
  }
}
