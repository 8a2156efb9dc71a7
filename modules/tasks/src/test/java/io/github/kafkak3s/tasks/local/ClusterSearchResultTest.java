package io.github.kafkak3s.tasks.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.tasks.ProjectPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which clusters are found in a manifest directory, and how other content is reported. */
class ClusterSearchResultTest {
  private static final String SAMPLE_BUNDLE_DIRECTORY =
      "../lint/src/test/resources/lint/bases/environment";
  private static final String NO_CLUSTER_MESSAGE_SUFFIX =
      "\nNothing was started. A pod counts as Kafka if its image is apache/kafka,"
          + " confluentinc/cp-kafka or bitnami/kafka, or if a command or script in the manifests"
          + " calls kafka-server-start.sh. Render Helm charts first with helm template."
          + " Pods that an operator creates cannot be rehearsed, because they are not in"
          + " the manifests.";

  @TempDir
  Path root;

  private ClusterSearchResult findClusters() {
    return ClusterSearchResult.search(
        new ProjectPaths(root, root), root.resolve("k8s"), Optional.empty());
  }

  private void writeManifest(String name, String... lines) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, List.of(lines));
  }

  private void copyBundleTo(String directory) throws IOException {
    Path from = Path.of(System.getProperty("basedir"), SAMPLE_BUNDLE_DIRECTORY);
    Files.createDirectories(root.resolve(directory));
    List<Path> files;
    try (var listed = Files.list(from)) {
      files = listed.filter(each -> each.toString().endsWith(".yaml")).toList();
    }
    for (Path each : files) {
      Files.copy(each, root.resolve(directory).resolve(each.getFileName()));
    }
  }

  private void writeWorkload(String file, String image) throws IOException {
    writeManifest(
        file,
        "apiVersion: apps/v1",
        "kind: Deployment",
        "metadata: {name: web}",
        "spec:",
        "  template:",
        "    spec:",
        "      containers:",
        "      - {name: main, image: " + image + ", command: [/opt/start]}");
  }

  @Test
  void findsAllClustersAndListsSkippedDirectories() throws Exception {
    copyBundleTo("k8s/one");
    copyBundleTo("k8s/two");
    writeWorkload("k8s/web/web.yaml", "nginx:1.27");
    ClusterSearchResult found = findClusters();
    assertEquals(
        List.of("k8s/one", "k8s/two"),
        found.clusters().stream().map(RunnableCluster::directory).toList());
    assertEquals(
        Optional.of("Skipped these directories, which have no Kafka pods: k8s/web"),
        found.skippedDirectoriesMessage());
  }

  @Test
  void listsWorkloadsWhenDirectoryHasNoKafka() throws Exception {
    writeWorkload("k8s/web.yaml", "nginx:1.27");
    writeWorkload("k8s/own/kafka.yaml", "registry.example/team/kafka:1");
    writeManifest(
        "k8s/strimzi/kafka.yaml",
        "apiVersion: kafka.strimzi.io/v1",
        "kind: Kafka",
        "metadata: {name: orders}");
    assertEquals(
        "k8s has no pod that runs Kafka, in 3 files:"
            + "\n  k8s/web.yaml:8:9: container main of Deployment web, image nginx:1.27, command"
            + " /opt/start\n  k8s/own/kafka.yaml:8:9: container main of Deployment web, image"
            + " registry.example/team/kafka:1, command /opt/start"
            + "\n  k8s/strimzi/kafka.yaml:1:1: cannot interpret what is generated from Kafka orders"
            + " (kafka.strimzi.io)"
            + NO_CLUSTER_MESSAGE_SUFFIX,
        findClusters().noClusterMessage());
  }

  @Test
  void reportsKafkaYamlPassedAsManifest() throws Exception {
    writeManifest(
        "k8s/kafka.yaml",
        "apiVersion: kafka-k3s/v1",
        "kind: KafkaCluster",
        "metadata: {name: orders}");
    String said = findClusters().noClusterMessage();
    assertTrue(
        said.contains("k8s/kafka.yaml:1:1: this is a kafka.yaml, not a manifest. Rehearse it"
            + " with -Dkafka-k3s.file instead of -Dkafka-k3s.manifests"),
        said);
  }

  @Test
  void reportsDirectoryWithoutFilesOrWorkloads() throws Exception {
    Files.createDirectories(root.resolve("k8s"));
    assertEquals(
        "k8s has no manifests, because no file in it is named *.yaml, *.yml or *.json",
        findClusters().noClusterMessage());
    writeManifest(
        "k8s/service.yaml",
        "apiVersion: v1",
        "kind: Service",
        "metadata: {name: kafka}",
        "spec: {ports: [{port: 9092}]}");
    assertEquals(
        "k8s has no pod that runs Kafka, in 1 file without any workload"
            + NO_CLUSTER_MESSAGE_SUFFIX,
        findClusters().noClusterMessage());
  }
}
