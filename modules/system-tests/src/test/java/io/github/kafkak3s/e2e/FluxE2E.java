package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deploys three nodes with TLS, the restarter and the admission policy through Flux. */
@OnCluster
@Tag(Lab.TAG)
@Requires(Requirement.FLUX)
class FluxE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("flux");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  @Test
  @Order(10)
  void deploysClusterOnFirstApply() {
    testCluster.runScenario("Flux: first apply", ExpectedRestarts.none(), () -> {
      testCluster.deployWithFlux();
      testCluster.writeKafkaYaml(
          """
          version: %s
          restarter: true
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS));
      testCluster.deploy();
      testCluster.applySecrets();
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
      testCluster.awaitHealthyStatus();
    });
  }

  @Test
  @Order(20)
  void rollsOutChangedSetting() {
    testCluster.runScenario("Flux: rolling update", ExpectedRestarts.rolling(), () -> {
      testCluster.project().addSpecFields("config: {num.io.threads: 4}");
      testCluster.deploy();
      restarter.awaitEndOfUpdate();
    });
  }

  @Test
  @Order(30)
  void recreatesDeletedObjectAndChangesNoWorkload() {
    testCluster.runScenario("Flux: a deleted object", ExpectedRestarts.none(), () -> {
      String generations = workloadGenerations();
      String uid = budgetUid();
      testCluster.namespace().kubectl("delete", "poddisruptionbudget", "kafka");

      flux().reconcile();

      assertNotEquals(uid, budgetUid());
      assertEquals(generations, workloadGenerations());
    });
  }

  /** Follows "If all brokers have stopped" in docs/full-disks.md, when Flux has been evicted. */
  @Test
  @Order(35)
  void startsClusterThatKubectlHasStopped() {
    testCluster.runScenario(
        "Flux: stopped with kubectl",
        ExpectedRestarts.onceEach("kafka-0", "kafka-1", "kafka-2"),
        () -> {
          TestProject project = testCluster.project();
          flux().setSuspended(true);
          project.addSpecFields("stopped: true");
          project.mvn("generate");
          flux().push();
          project.sh("kubectl apply -k deploy/kafka").outputOrFail();
          testCluster.awaitStop();

          // Flux returns only for the next commit, so it never applies the stop.
          project.replaceInKafkaYaml("stopped: true", "");
          project.mvn("generate");
          String revision = flux().push();
          flux().setSuspended(false);

          flux().awaitApplied(revision);
          testCluster.awaitHealthyStatus();
        });
  }

  @Test
  @Order(40)
  void prunesRemovedObjects() {
    testCluster.runScenario("Flux: pruned objects", ExpectedRestarts.none(), () -> {
      testCluster.deployEdit("restarter: true", "restarter: false");
      testCluster.prune("deployment/kafka-restarter", "role/kafka-restarter");
    });
  }

  /** Follows "Move the manifests" in docs/gitops.md. */
  @Test
  @Order(50)
  void keepsClusterWhenModuleMoves() {
    testCluster.runScenario("Flux: moved directory", ExpectedRestarts.none(), () -> {
      TestProject project = testCluster.project();
      String generations = workloadGenerations();
      project.moveModule("services/orders");
      String revision = flux().push();
      assertContainsAll(
          project.mvn("check", "-Dkafka-k3s.base=HEAD~1"),
          "The move itself does not change Kafka",
          "change its path to the new directory");
      flux().awaitFailure("kustomization path not found");

      flux().applyExplainedObjects();

      flux().awaitApplied(revision);
      assertEquals(generations, workloadGenerations());
    });
    testCluster.runScenario("Flux: a topic after the move", ExpectedRestarts.none(), () -> {
      testCluster.deployEdit("  topics:\n", "  topics:\n    invoices: {partitions: 1}\n");
      testCluster.awaitMoverLog("invoices");
      testCluster.awaitHealthyStatus();
    });
  }

  @Test
  @Order(60)
  void keepsClusterWhenKustomizationIsDeleted() {
    testCluster.runScenario("Flux: deleted Kustomization", ExpectedRestarts.none(), () -> {
      String generations = workloadGenerations();
      flux().delete();
      assertEquals(generations, workloadGenerations());
    });
  }

  /** Returns a text that changes if a workload is modified, deleted or recreated. */
  private static String workloadGenerations() {
    return testCluster
        .namespace()
        .kubectl(
            "get",
            "statefulsets,deployments",
            "-o=custom-columns=NAME:.metadata.name,UID:.metadata.uid,GENERATION:.metadata.generation");
  }

  private static String budgetUid() {
    return testCluster
        .namespace()
        .kubectl("get", "poddisruptionbudget", "kafka", "-o=jsonpath={.metadata.uid}");
  }

  private static FluxKustomization flux() {
    return testCluster.flux().orElseThrow();
  }
}
