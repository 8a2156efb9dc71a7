package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.faults.schedule.Schedule.CHECKLIST;
import static io.github.kafkak3s.faults.schedule.Schedule.STARTER;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.schedule.Schedule;
import io.github.kafkak3s.faults.schedule.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lab with a cluster that Flux has deployed for the fault test. */
final class FaultSite {
  private static final String BLOCKED_AT_FIRST = "blocked-at-first";
  private static final String RELEASED = "released/";
  private static final Pattern NAMESPACE = Pattern.compile("namespace: ([a-z0-9-]+)");
  private static final Pattern NODE_AND_PATH =
      Pattern.compile("(?s)- node-([0-9])\n.* path: (\\S+)");

  private final String name;
  private final Set<Variant> variants;
  private final TestCluster cluster;
  private final Lab lab;
  private TestNamespace clientNamespace;
  private boolean isReusable;
  private int runs;

  /**
   * Takes {@code checklist} with its variants, {@code init}, {@code released/<case>}, or the name
   * of a file in faults/clusters.
   */
  FaultSite(String name, Set<Variant> variants) throws IOException {
    this.name = name;
    this.variants = variants;
    this.cluster = TestCluster.inNamespace(namespaceOf(name));
    this.lab = Lab.withOneServer(cluster);
  }

  /** The starter and a released bundle are deployed unchanged, so they keep their namespaces. */
  private static String namespaceOf(String name) throws IOException {
    if (name.equals(STARTER)) {
      return "kafka";
    }
    if (!name.startsWith(RELEASED)) {
      return "drill-" + name;
    }
    String file = Files.readString(CaseFiles.groupDirectory(name).resolve("kafka.yaml"));
    return NAMESPACE.matcher(file).results().findFirst().orElseThrow().group(1);
  }

  void deploy() throws IOException {
    cluster.open();
    lab.open();
    cluster.deployWithFlux();
    clientNamespace = cluster.createNamespace("shop");
    if (name.startsWith(RELEASED)) {
      project().copyReleasedCase(name.substring(RELEASED.length()));
    } else if (name.equals(STARTER)) {
      Files.delete(project().directory().resolve("kafka.yaml"));
      project().mvn("init", "-Dkafka-k3s.name=kafka");
      project().mvn("generate");
    } else {
      project()
          .write(
              "kafka.yaml",
              name.equals(CHECKLIST)
                  ? prepareChecklist()
                  : Files.readString(
                      Schedule.DIRECTORY.resolveSibling("clusters").resolve(name + ".yaml")));
      project().mvn("generate");
    }
    if (variants.contains(Variant.AGED)) {
      Aging.scale(project());
      project().mvn("generate");
    }
    createVolumeDirectories();
    if (hasSecrets()) {
      // The goal creates no backup password once the backup objects have been applied.
      project().mvn("secrets");
    }
    cluster.applyManifests();
    if (name.equals(BLOCKED_AT_FIRST)) {
      startPodsWithoutNetwork();
    } else if (hasSecrets()) {
      createSecrets();
    }
    if (name.equals(CHECKLIST)) {
      sh("kubectl create -f " + BackupFixture.STORAGE_FILE);
    }
    lab.setServerCount(1);
    cluster.awaitRolloutWithoutRestarts();
    if (variants.contains(Variant.NO_AGENT)) {
      project().disableBootstrapping();
      cluster.deploy();
    }
    isReusable = true;
  }

  /** Returns whether the cluster has TLS, and the superuser {@code shop}. */
  boolean hasSecrets() {
    return !name.equals(STARTER);
  }

  /** Lets the pods start, which wait for their Secrets. */
  private void createSecrets() {
    sh("kubectl create -f target/kafka-k3s/secrets/kafka");
  }

  /** Blocks all traffic between the nodes' pods, until that is the first problem of status. */
  private void startPodsWithoutNetwork() {
    try {
      Lab.KAFKA_NODES.forEach(node -> lab.run("pod-network " + node + " all"));
      createSecrets();
      long start = System.currentTimeMillis();
      Wait.until("status names the pod network", () -> {
        String log = project().startMvn("status").awaitExit().output();
        String first = log.lines()
            .filter(line -> line.matches("\\[(ERROR|WARNING)].*"))
            .findFirst()
            .orElse("");
        assertTrue(
            first.contains("The pod network is broken between node-1, node-2 and node-3"), log);
        return log.contains("clients cannot write");
      });
      System.out.println("status named the pod network after "
          + (System.currentTimeMillis() - start) / 1000 + " s");
    } finally {
      Lab.KAFKA_NODES.forEach(node -> lab.run("pod-network " + node + " repair"));
    }
  }

  /** Provides the checklist's backup storage, and returns its kafka.yaml. */
  private String prepareChecklist() throws IOException {
    TestNamespace storage = lab.onClientNode(new BackupFixture(cluster)::startStorage);
    return new ChecklistFile(namespace().name(), clientNamespace.name(), storage.name())
        .with(variants);
  }

  /** Creates an empty directory for each declared volume. */
  private void createVolumeDirectories() throws IOException {
    deleteVolumeDirectories();
    for (Path file : volumeFiles()) {
      Matcher volume = NODE_AND_PATH.matcher(Files.readString(file));
      assertTrue(volume.find(), file + " has no node or path");
      lab.runOnNode(
          Integer.parseInt(volume.group(1)),
          "mkdir -p " + volume.group(2) + "; sync -f " + volume.group(2));
    }
  }

  private void deleteVolumeDirectories() {
    for (int node : Lab.KAFKA_NODES) {
      lab.runOnNode(node, "rm -rf /mnt/{kafka,shared}/" + namespace().name());
    }
  }

  private List<Path> volumeFiles() {
    return Lab.list(project().directory().resolve("deploy/kafka"), "*-persistentvolume.yaml");
  }

  boolean canRun(Schedule schedule) {
    return isReusable && schedule.cluster().equals(name) && schedule.variants().equals(variants);
  }

  /** Makes the next schedule deploy a new cluster. */
  void retire() {
    isReusable = false;
  }

  /** Returns a prefix for topics that no earlier schedule has used on this cluster. */
  String nextTopicPrefix() {
    runs++;
    return "run" + runs + ".";
  }

  void delete() throws IOException {
    lab.close();
    cluster.close();
    if (!namespace().exists()) {
      volumeFiles().forEach(file -> sh("kubectl delete --ignore-not-found -f " + file));
      deleteVolumeDirectories();
    }
  }

  /** Returns the running Kafka nodes on some of the lab's nodes. */
  List<KafkaProcess> kafkaOn(List<Integer> nodes) {
    return nodes.stream()
        .flatMap(node -> KafkaProcess.findOn(lab, node).stream())
        .toList();
  }

  /** Returns the broker on a node, or fails if it is not running. */
  KafkaProcess brokerOn(int node) {
    return kafkaOn(List.of(node)).stream()
        .filter(kafka -> kafka.hasRole("broker"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No broker runs on node-" + node));
  }

  /** Returns the Kafka node with an id, or fails if it is not running. */
  KafkaProcess kafkaWithId(int id) {
    return kafkaOn(Lab.ALL_NODES).stream()
        .filter(kafka -> kafka.id() == id)
        .findFirst()
        .orElseThrow(() -> new AssertionError("Kafka node " + id + " is not running"));
  }

  String sh(String line) {
    return project().sh(line).outputOrFail();
  }

  TestCluster cluster() {
    return cluster;
  }

  Lab lab() {
    return lab;
  }

  TestProject project() {
    return cluster.project();
  }

  TestNamespace namespace() {
    return cluster.namespace();
  }

  TestNamespace clientNamespace() {
    return clientNamespace;
  }
}
