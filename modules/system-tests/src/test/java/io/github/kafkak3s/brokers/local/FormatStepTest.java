package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the local format step, which reproduces the bundle's script with Kafka's storage tool. */
@Requires(Requirement.LINUX)
@Tag("slow")
class FormatStepTest {
  @TempDir
  Path directory;

  /**
   * Prepares a cluster with the given format policy. The path of its run directory contains spaces
   * and a quote, to test escaping.
   */
  private LocalCluster prepareClusterWithPolicy(String policy) throws Exception {
    ManifestModel bundle = LocalBundles.loadWithChange(
        CaseFiles.readFiles(GoldenBundles.compileToDirectory("kafka-3.9").resolve("kafka")),
        directory.resolve("bundle"),
        text -> text.replace("policy: |\n    bootstrap=true", "policy: |\n    " + policy));
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("3.9.2"),
        new LocalSettings(
            directory.resolve("it's a run"), Addressing.OWN_ADDRESSES, Optional.empty(), false));
  }

  @Test
  void ignoresBootstrapFalseOnlyOnFirstFormat() throws Exception {
    try (LocalCluster cluster = prepareClusterWithPolicy("bootstrap=false");
        ChildProcesses children = new ChildProcesses()) {
      assertEquals(
          List.of(new LocalChange(
              List.of("kafka-0", "kafka-1", "kafka-2"),
              "format.policy",
              "bootstrap=false",
              "bootstrap=true until the pod has been formatted once",
              "the disks on this machine are new")),
          cluster.localChanges().stream()
              .filter(each -> each.subject().equals("format.policy"))
              .toList());
      LocalPod pod = cluster.pods().get(1);
      PodPlan plan = pod.plan();
      Path disk = plan.disks().get(0);
      assertFalse(plan.format().command().contains("/bin/sh"), "no script of a bundle is run");

      assertEquals(Optional.empty(), runFormatStep(plan, children, true));
      assertTrue(Files.readString(disk.resolve("meta.properties")).contains("node.id=1"));
      assertEquals(
          Optional.empty(), runFormatStep(plan, children, false), "a disk that is formatted");

      pod.wipeDisks();
      String said = runFormatStep(plan, children, false).orElseThrow();
      assertTrue(
          said.startsWith(
              "kafka-1 is a controller with an empty disk. The cluster has already formed"),
          said);
      assertTrue(said.contains("deploy/kafka-configmap.yaml:"), said);
      assertFalse(Files.exists(disk.resolve("meta.properties")));
      assertTrue(Files.readString(plan.log()).contains(said), "the pod's log contains the refusal");
    }
  }

  /**
   * Tests that the empty-disk check lets a controller format a lost disk without a {@code reformat}
   * entry in kafka.yaml.
   */
  @Test
  void formatsLostControllerDiskAfterOtherControllersConfirm() throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("smallest");
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of("4.3.1"),
        new LocalSettings(
            directory.resolve("run"), Addressing.OWN_ADDRESSES, Optional.empty(), false))) {
      LocalBundles.startAndAwaitReady(cluster);
      LocalPod pod = cluster.pods().get(1);
      pod.kill();
      pod.wipeDisks();
      assertEquals(Optional.empty(), pod.start());
      String log = Files.readString(pod.log());
      assertTrue(log.contains("kafka-1 formats its disk: the other controllers run"), log);
      LocalBundles.awaitReady(pod);
    }
  }

  @Test
  void allowsFormatOnlyForPodListedInReformat() throws Exception {
    try (LocalCluster cluster = prepareClusterWithPolicy("bootstrap=false\n    reformat=kafka-1")) {
      assertEquals(
          List.of("kafka-0", "kafka-2"),
          cluster.pods().stream()
              .filter(pod -> pod.plan().format().refusalMessage().isPresent())
              .map(LocalPod::name)
              .toList());
    }
  }

  private static Optional<String> runFormatStep(
      PodPlan plan, ChildProcesses children, boolean isFirstFormat) throws Exception {
    return plan.format().run(children, plan.directory(), plan.disks(), plan.log(), isFirstFormat);
  }
}
