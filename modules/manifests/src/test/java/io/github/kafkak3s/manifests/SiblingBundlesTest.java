package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which objects from sibling directories are added to a bundle. */
class SiblingBundlesTest {
  private static final String WORKLOAD_YAML = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        template:
          metadata: {labels: {app: kafka}}
          spec: {containers: [{name: kafka, envFrom: [{configMapRef: {name: env}}]}]}
      """;
  private static final String NETWORK_POLICY_YAML = """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: all}
      spec: {podSelector: {}}
      """;
  private static final String CONFIG_MAP_YAML = objectYaml("ConfigMap", "env");

  private final FileSystem fileSystem = Jimfs.newFileSystem(Configuration.unix());
  private final Path root = fileSystem.getPath("/work");

  @AfterEach
  void closeFileSystem() throws IOException {
    fileSystem.close();
  }

  private static String objectYaml(String kind, String name) {
    return "apiVersion: v1\nkind: %s\nmetadata: {name: %s}\n".formatted(kind, name);
  }

  private void writeFile(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /**
   * Returns a map from each directory that defines pods to the files in other directories from
   * which objects are imported.
   */
  private Map<String, String> importedFilesByDirectory() {
    Map<String, String> sharedFiles = new TreeMap<>();
    for (ManifestSet set : ManifestReader.readBundles(root, "k8s", new Findings())) {
      if (!set.workloads().isEmpty()) {
        sharedFiles.put(set.directory(), String.join(" ", set.importedFiles().keySet()));
      }
    }
    return sharedFiles;
  }

  @Test
  void combinesDirectoriesSplitByObjectKind() throws IOException {
    writeFile("configmaps/a.yaml", CONFIG_MAP_YAML);
    writeFile("policies/a.yaml", NETWORK_POLICY_YAML + "---\n" + objectYaml("ConfigMap", "other"));
    writeFile("services/a.json", """
        {"apiVersion": "v1", "kind": "List", "items": [
          {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kafka"}}]}
        """);
    writeFile("statefulsets/a.yaml", WORKLOAD_YAML);
    assertEquals(
        Map.of("k8s/statefulsets", "k8s/configmaps/a.yaml k8s/policies/a.yaml k8s/services/a.json"),
        importedFilesByDirectory());
    List<ManifestSet> sets = ManifestReader.readBundles(root, "k8s", new Findings());
    assertEquals(
        List.of("StatefulSet kafka", "ConfigMap env", "Service kafka", "NetworkPolicy all"),
        sets.get(3).objects().stream().map(K8sObject::displayName).toList());
  }

  @Test
  void importsFluxAndArgoCdObjectsThatApplyTheDirectory() throws IOException {
    String flux = """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: kafka}
        spec: {sourceRef: {name: git}, path: %s}
        """;
    writeFile("bus/a.yaml", WORKLOAD_YAML);
    writeFile("other/bus/a.yaml", WORKLOAD_YAML);
    writeFile("teams/shop/kafka/a.yaml", WORKLOAD_YAML);
    writeFile("clusters/exact.yaml", flux.formatted("./k8s/bus/"));
    writeFile("clusters/parent.yaml", flux.formatted("./k8s/teams"));
    writeFile("clusters/root.yaml", flux.formatted("./"));
    writeFile("clusters/argo.yaml", """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: kafka}
        spec: {source: {repoURL: git, path: module/k8s/other/bus}}
        """);
    assertEquals(
        Map.of(
            "k8s/bus", "k8s/clusters/exact.yaml",
            "k8s/other/bus", "k8s/clusters/argo.yaml",
            "k8s/teams/shop/kafka", "k8s/clusters/parent.yaml"),
        importedFilesByDirectory());
  }

  @Test
  void importsObjectsFromNearestDirectory() throws IOException {
    for (String name : List.of("dev", "prod")) {
      writeFile(name + "/statefulsets/a.yaml", WORKLOAD_YAML);
      writeFile(name + "/configmaps/a.yaml", CONFIG_MAP_YAML);
    }
    writeFile("prod/policies/a.yaml", NETWORK_POLICY_YAML);
    writeFile("shared/a.yaml", objectYaml("Service", "kafka"));
    assertEquals(
        Map.of(
            "k8s/dev/statefulsets", "k8s/dev/configmaps/a.yaml k8s/shared/a.yaml",
            "k8s/prod/statefulsets",
                "k8s/prod/configmaps/a.yaml k8s/prod/policies/a.yaml k8s/shared/a.yaml"),
        importedFilesByDirectory());
  }

  @Test
  void appliesParentDirectoryPolicyToSubdirectories() throws IOException {
    writeFile("policy.yaml", NETWORK_POLICY_YAML);
    writeFile("web.yaml", WORKLOAD_YAML.replace("kafka", "web").replace("env}", "web}"));
    writeFile(
        "kafka/a.yaml",
        WORKLOAD_YAML + "---\n" + CONFIG_MAP_YAML + "---\n" + objectYaml("Service", "kafka"));
    assertEquals(Map.of("k8s", "", "k8s/kafka", "k8s/policy.yaml"), importedFilesByDirectory());
  }

  @Test
  void importsOnlyMatchingObjectsThatBundleLacks() throws IOException {
    String whole =
        WORKLOAD_YAML + "---\n" + CONFIG_MAP_YAML + "---\n" + objectYaml("Service", "kafka");
    writeFile("one/a.yaml", whole);
    writeFile("two/a.yaml", whole.replace("{name: kafka}", "{name: kafka, namespace: two}"));
    writeFile(
        "policies/a.yaml",
        NETWORK_POLICY_YAML.replace("{name: all}", "{name: all, namespace: two}"));
    writeFile(
        "policies/one.yaml", NETWORK_POLICY_YAML.replace("{}}", "{matchLabels: {app: web}}}"));
    assertEquals("k8s/policies/a.yaml", importedFilesByDirectory().get("k8s/two"));
    assertEquals(2, importedFilesByDirectory().size());
  }
}
