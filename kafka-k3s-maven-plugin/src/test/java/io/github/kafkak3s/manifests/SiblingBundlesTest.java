package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.Manifests;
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
  private static final String PODS = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        template:
          metadata: {labels: {app: kafka}}
          spec: {containers: [{name: kafka, envFrom: [{configMapRef: {name: env}}]}]}
      """;
  private static final String POLICY = """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: all}
      spec: {podSelector: {}}
      """;
  private static final String CONFIG = objectYaml("ConfigMap", "env");

  private final FileSystem fileSystem = Jimfs.newFileSystem(Configuration.unix());
  private final Path root = fileSystem.getPath("/work");

  @AfterEach
  void close() throws IOException {
    fileSystem.close();
  }

  private static String objectYaml(String kind, String name) {
    return "apiVersion: v1\nkind: %s\nmetadata: {name: %s}\n".formatted(kind, name);
  }

  private void write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /**
   * Returns a map from each directory that defines pods to the files in other directories from
   * which objects are imported.
   */
  private Map<String, String> sharedFiles() {
    Map<String, String> sharedFiles = new TreeMap<>();
    for (ManifestSet set : Manifests.read(root, "k8s", new Findings())) {
      if (!set.workloads().isEmpty()) {
        sharedFiles.put(set.directory(), String.join(" ", set.sharedFiles().keySet()));
      }
    }
    return sharedFiles;
  }

  @Test
  void combinesPerKindDirectories() throws IOException {
    write("configmaps/a.yaml", CONFIG);
    write("policies/a.yaml", POLICY + "---\n" + objectYaml("ConfigMap", "other"));
    write("services/a.json", """
        {"apiVersion": "v1", "kind": "List", "items": [
          {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kafka"}}]}
        """);
    write("statefulsets/a.yaml", PODS);
    assertEquals(
        Map.of("k8s/statefulsets", "k8s/configmaps/a.yaml k8s/policies/a.yaml k8s/services/a.json"),
        sharedFiles());
    List<ManifestSet> sets = Manifests.read(root, "k8s", new Findings());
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
    write("bus/a.yaml", PODS);
    write("other/bus/a.yaml", PODS);
    write("teams/shop/kafka/a.yaml", PODS);
    write("clusters/exact.yaml", flux.formatted("./k8s/bus/"));
    write("clusters/parent.yaml", flux.formatted("./k8s/teams"));
    write("clusters/root.yaml", flux.formatted("./"));
    write("clusters/argo.yaml", """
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
        sharedFiles());
  }

  @Test
  void importsObjectsFromNearestDirectory() throws IOException {
    for (String name : List.of("dev", "prod")) {
      write(name + "/statefulsets/a.yaml", PODS);
      write(name + "/configmaps/a.yaml", CONFIG);
    }
    write("prod/policies/a.yaml", POLICY);
    write("shared/a.yaml", objectYaml("Service", "kafka"));
    assertEquals(
        Map.of(
            "k8s/dev/statefulsets", "k8s/dev/configmaps/a.yaml k8s/shared/a.yaml",
            "k8s/prod/statefulsets",
                "k8s/prod/configmaps/a.yaml k8s/prod/policies/a.yaml k8s/shared/a.yaml"),
        sharedFiles());
  }

  @Test
  void appliesParentDirectoryPolicyToSubdirectories() throws IOException {
    write("policy.yaml", POLICY);
    write("web.yaml", PODS.replace("kafka", "web").replace("env}", "web}"));
    write("kafka/a.yaml", PODS + "---\n" + CONFIG + "---\n" + objectYaml("Service", "kafka"));
    assertEquals(Map.of("k8s", "", "k8s/kafka", "k8s/policy.yaml"), sharedFiles());
  }

  @Test
  void importsOnlyMatchingObjectsThatBundleLacks() throws IOException {
    String whole = PODS + "---\n" + CONFIG + "---\n" + objectYaml("Service", "kafka");
    write("one/a.yaml", whole);
    write("two/a.yaml", whole.replace("{name: kafka}", "{name: kafka, namespace: two}"));
    write("policies/a.yaml", POLICY.replace("{name: all}", "{name: all, namespace: two}"));
    write("policies/one.yaml", POLICY.replace("{}}", "{matchLabels: {app: web}}}"));
    assertEquals("k8s/policies/a.yaml", sharedFiles().get("k8s/two"));
    assertEquals(2, sharedFiles().size());
  }
}
