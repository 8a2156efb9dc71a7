package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Rebuilds the lab's Kubernetes under a cluster with backups, which deletes every object in the
 * lab. Each test forms one cluster, and can run without the other.
 */
@OnCluster
@Tag(Lab.TAG)
@Requires(Requirement.FLUX)
class RebuildE2E {
  private static final String NAMESPACE = "drill-lost-server";
  private static final String STORAGE_KEY = "      storage:\n";
  private static final String[] COMBINED_PODS = {"kafka-0", "kafka-1", "kafka-2"};

  /** Matches a line of the runbook's list of directories. */
  private static final Pattern LISTED_DIRECTORY =
      Pattern.compile("(?<entry>data-kafka-(?<ordinal>[0-9]): \\S+_" + NAMESPACE
          + "_\\S+) +# on (?<node>\\S+), used from (?<formatted>\\S+) to \\S+");

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.inNamespace(NAMESPACE);

  private final BackupFixture backups = new BackupFixture(testCluster);
  private final RebuildSite site = new RebuildSite(testCluster, backups);

  @BeforeEach
  void setUp() {
    site.setUp();
  }

  @AfterEach
  void tearDown() {
    if (!Boolean.getBoolean("kafka-k3s.e2e.keep")) {
      site.tearDown();
    }
  }

  @Test
  @Order(10)
  void keepsRecordsOfLocalPathDirectories() throws Throwable {
    backups.runScenario(() -> {
      String undeclaredCommit = deployReleasedCluster();
      declareDirectoriesOfRunningCluster();
      loseServerWithDeclaredVolumes();
      Instant rebuild = loseServerWithNothingDeclared(undeclaredCommit);
      returnToOldDirectories(rebuild);
    });
  }

  @Test
  @Order(20)
  void keepsRecordsBelowDeclaredPath() throws Throwable {
    backups.runScenario(() -> {
      deployClusterWithPath();
      replaceDisk();
      addFourthBroker();
      rebuildWithAllDisks();
      rebuildWithEmptyDisks();
    });
  }

  /** Deploys the Kafka pods of defaults version 11 with backups, and returns the commit. */
  private String deployReleasedCluster() throws IOException {
    project().copyReleasedCase("lost-server");
    project()
        .replaceInKafkaYaml(
            "    kafka: {replicas: 3, storage: {size: 10Gi}, jvmOptions: [\"-XX:TieredStopAtLevel=1\"]}\n",
            "    kafka:\n      replicas: 3\n      jvmOptions: [\"-XX:TieredStopAtLevel=1\"]\n"
                + STORAGE_KEY + "        size: 10Gi\n");
    project()
        .replaceInKafkaYaml(
            "drill: {partitions: 3}", "drill: {partitions: 3}\n    orders: {partitions: 4}");
    project().addSpecFields(site.backupField());
    String released = project().read("deploy/kafka/kafka-statefulset.yaml");
    project().mvn("generate");
    assertEquals(released, project().read("deploy/kafka/kafka-statefulset.yaml"));
    deployAndWrite();
    site.stopWriter();
    backups.backUp(COMBINED_PODS);
    site.startWriter();
    return project().commit();
  }

  private void deployAndWrite() {
    site.addSecretsToGit();
    site.bootstrapFlux();
    backups.awaitProvisioner();
    site.awaitBrokers();
    site.startWriter();
  }

  private void declareDirectoriesOfRunningCluster() {
    String pods = describeKafkaPods();
    String entries = project().mvn("status", "-q", "-Dkafka-k3s.volumes");
    System.out.println(entries);
    // Maven ends even a quiet run with escape codes.
    String fields = entries.substring(entries.indexOf(STORAGE_KEY), entries.lastIndexOf('\n') + 1);
    project().replaceInKafkaYaml(STORAGE_KEY, fields);
    System.out.println(project().mvn("generate", "-Dkafka-k3s.accept=KK9501"));
    pushChangeOfPvcTemplate();
    site.runManualSteps("kubectl -n " + NAMESPACE + " delete statefulset");
    flux().reconcile();
    testCluster.awaitStatus("has the reclaim policy Delete");
    site.runManualSteps("kubectl patch pv");
    testCluster.awaitStatus("is healthy");
    assertEquals(pods, describeKafkaPods());
  }

  private void pushChangeOfPvcTemplate() {
    flux().push();
    flux().awaitFailure("updates to statefulset spec");
  }

  private void loseServerWithDeclaredVolumes() {
    site.rebuildKubernetesWithNewServer();
    site.bootstrapFlux();
    site.createMissingDirectories(1);
    site.awaitRecoveryLog("Nothing to do");
    site.assertHealthyWith("declared volumes, the server's disk is lost", site.writtenSoFar());
    backups.backUp(COMBINED_PODS);
    site.startWriter();
  }

  /** Lets an empty cluster form and restore the backup, and returns the time of the rebuild. */
  private Instant loseServerWithNothingDeclared(String undeclaredCommit) {
    site.sh("git rm -rq deploy && git checkout " + undeclaredCommit + " -- kafka.yaml deploy");
    site.rebuildKubernetesWithNewServer();
    Instant rebuild = Instant.now();
    site.bootstrapFlux();
    site.awaitRecoveryLog("The restore is complete");
    backups.awaitProvisioner();
    assertTrue(site.audit(site.writtenSoFar()).lostRecordCount() > 0, "the backup lacks no record");
    testCluster.awaitStatus("are newer than any backup");
    return rebuild;
  }

  /** Follows "If an empty cluster has already formed" in docs/rebuild-k3s.md. */
  private void returnToOldDirectories(Instant rebuild) throws IOException {
    Runbook page = Runbook.of("docs/rebuild-k3s.md");
    project()
        .replaceInKafkaYaml(
            STORAGE_KEY, STORAGE_KEY + findDirectories(page, rebuild).indent(8));
    project().addSpecFields("stopped: true");
    site.sh(page.findBlock(
        "kafka-k3s:generate",
        "mvn kafka-k3s:generate",
        String.join(" ", TestProject.mvnCommand("generate"))));
    site.runManualSteps("mkdir");
    pushChangeOfPvcTemplate();
    testCluster.awaitStatus("declare the directories of an earlier cluster");
    site.runFromManual(page.findBlock("--cascade=orphan"));
    flux().reconcile();
    site.runFromManual(page.findBlock("--for=delete"));
    testCluster.deployEdit("  stopped: true\n", "");
    site.assertHealthyWith("nothing declared, back to the old directories", site.writtenSoFar());
    backups.backUp(COMBINED_PODS);
  }

  /** Returns the storage fields for the directories that were formatted before the rebuild. */
  private String findDirectories(Runbook page, Instant rebuild) {
    Map<String, String> nodesByOrdinal = new TreeMap<>();
    StringBuilder directories = new StringBuilder();
    for (int node : Lab.KAFKA_NODES) {
      String list = site.onNode(node, page.findBlock("meta.properties"));
      System.out.print(list);
      Matcher line = LISTED_DIRECTORY.matcher(list);
      while (line.find()) {
        if (Instant.parse(line.group("formatted")).isBefore(rebuild)) {
          nodesByOrdinal.put(line.group("ordinal"), line.group("node"));
          directories.append("  ").append(line.group("entry")).append('\n');
        }
      }
    }
    assertEquals(2, nodesByOrdinal.size(), directories::toString);
    for (int ordinal = 0; ordinal < COMBINED_PODS.length; ordinal++) {
      nodesByOrdinal.putIfAbsent(Integer.toString(ordinal), "node-1");
    }
    return "nodes: %s\npath: %s\ndirectories:\n%s"
        .formatted(nodesByOrdinal.values(), RebuildSite.DISK, directories);
  }

  private void deployClusterWithPath() {
    project().write("kafka.yaml", """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: %s}
        spec:
          version: %s
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, firstNodeId: 0, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          config: {offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
          users:
            shop: {superUser: true}
          topics:
            orders: {partitions: 4}
          %s
        """.formatted(
            NAMESPACE,
            TestCluster.KAFKA_VERSION,
            poolFields("node-1, node-2, node-3"),
            site.backupField()));
    project().mvn("generate");
    site.runManualSteps("mkdir");
    deployAndWrite();
  }

  private static String poolFields(String nodes) {
    return TestCluster.SMALL_POOL_FIELDS.replace(
        "size: 1Gi", "size: 1Gi, nodes: [%s], path: %s".formatted(nodes, RebuildSite.DISK));
  }

  /** Follows "Replace a declared volume" in docs/replace-a-disk.md. */
  private void replaceDisk() throws IOException {
    Runbook page = Runbook.of("docs/replace-a-disk.md");
    site.runFromManual(page.findBlock("kubectl cordon", "worker-3", "node-3"));
    site.onNode(3, "rm -r " + RebuildSite.DISK);
    site.runFromManual(page.findBlock("kubectl uncordon", "worker-3", "node-3"));
    site.createMissingDirectories(1);
    assertNothingLost("a replaced disk");
  }

  private void addFourthBroker() {
    project()
        .replaceInKafkaYaml(
            "  nodePools:\n",
            "  nodePools:\n    more: {roles: [broker], replicas: 1, firstNodeId: 100, spread: preferred, %s}\n"
                .formatted(poolFields("node-2")));
    project().mvn("generate");
    site.runManualSteps("mkdir");
    testCluster.applyManifests();
    Wait.until(
        "the new broker has replicas in its declared directory",
        () -> site.onNode(
                2, "ls " + RebuildSite.DISK + "/" + NAMESPACE + "/data-kafka-more-0/kraft")
            .contains("orders-"));
    assertNothingLost("a fourth broker");
  }

  private void rebuildWithAllDisks() {
    site.rebuildKubernetes();
    site.bootstrapFlux();
    site.awaitRecoveryLog("Nothing to do");
    site.assertHealthyWith("a new Kubernetes on intact disks", site.writtenSoFar());
    site.startWriter();
  }

  private void rebuildWithEmptyDisks() {
    site.stopWriter();
    String backedUp = site.writtenSoFar();
    backups.backUp("kafka-0", "kafka-1", "kafka-2", "kafka-more-0");
    site.startWriter();
    site.rebuildKubernetes();
    site.removeDirectories();
    site.bootstrapFlux();
    site.createMissingDirectories(4);
    site.awaitRecoveryLog("The restore is complete");
    backups.awaitProvisioner();
    site.assertHealthyWith("a new Kubernetes on empty disks", backedUp);
    assertFalse(site.status().contains("are newer than any backup"));
  }

  private void assertNothingLost(String scenario) {
    site.awaitBrokers();
    site.stopWriter();
    site.assertHealthyWith(scenario, site.writtenSoFar());
    site.startWriter();
  }

  /** Returns a text that changes when a Kafka pod is replaced or its container restarts. */
  private static String describeKafkaPods() {
    return testCluster
        .namespace()
        .kubectl(
            "get",
            "pods",
            "-l=kafka-k3s/node",
            "-o=jsonpath={.items[*].metadata.uid} {.items[*].status.containerStatuses[0].restartCount}");
  }

  private static FluxKustomization flux() {
    return testCluster.flux().orElseThrow();
  }

  private static TestProject project() {
    return testCluster.project();
  }
}
