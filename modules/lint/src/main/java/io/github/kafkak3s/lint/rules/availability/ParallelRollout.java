package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.ApiVersions;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.RollingUpdate;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * KK7017: reports a rolling update that restarts too many pods at once or does not update all pods.
 */
public final class ParallelRollout implements LintRule {
  private static final String UPDATE_STRATEGY_FIELD = "updateStrategy";
  private static final String ROLLING_UPDATE_FIELD = "rollingUpdate";
  private static final String MAX_UNAVAILABLE = "maxUnavailable";
  private static final String PARTITION = "partition";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Optional<String> target = bundle.context().kubernetesVersion();
    Optional<Integer> minor =
        target.isPresent() ? ApiVersions.parseMinorVersion(target.get()) : Optional.empty();
    boolean isSupported = minor.isEmpty() || ApiVersions.mayHonorMaxUnavailable(minor.get());
    for (KafkaCluster cluster : bundle.clusters()) {
      for (Workload workload : cluster.workloads()) {
        if (workload.object().hasKind("StatefulSet")) {
          if (isSupported) {
            checkMaxUnavailable(cluster, workload, reporter);
          }
          checkPartition(workload, reporter);
        }
      }
    }
  }

  private static void checkMaxUnavailable(
      KafkaCluster cluster, Workload workload, Reporter reporter) {
    K8sObject object = workload.object();
    String text =
        object.node().textAt("spec", UPDATE_STRATEGY_FIELD, ROLLING_UPDATE_FIELD, MAX_UNAVAILABLE);
    int number = Math.min(workload.replicas(), RollingUpdate.maxPodsDownAtOnce(workload));
    for (FaultTolerance tolerance : FaultTolerance.of(cluster)) {
      List<Workload> ofPods =
          tolerance.nodes().stream().map(KafkaNode::workload).toList();
      if (Math.min(number, Collections.frequency(ofPods, workload)) > tolerance.max()) {
        reporter
            .at(
                object,
                object.locationOf(
                    "spec", UPDATE_STRATEGY_FIELD, ROLLING_UPDATE_FIELD, MAX_UNAVAILABLE),
                "a rolling update of %s restarts %s pods at once (maxUnavailable: %s), but %s tolerates the loss of only %s"
                    .formatted(
                        object.quotedName(), number, text, tolerance.subject(), tolerance.max()))
            .markLatent()
            .consequence(
                "every change of the pod template stops the cluster until these pods are ready "
                    + "again")
            .help("remove maxUnavailable. The default is 1");
        return;
      }
    }
  }

  private static void checkPartition(Workload workload, Reporter reporter) {
    K8sObject object = workload.object();
    String text =
        object.node().textAt("spec", UPDATE_STRATEGY_FIELD, ROLLING_UPDATE_FIELD, PARTITION);
    int number = Digits.parseOrMinusOne(text, 6);
    if (number > workload.firstOrdinal()) {
      reporter
          .at(
              object,
              object.locationOf("spec", UPDATE_STRATEGY_FIELD, ROLLING_UPDATE_FIELD, PARTITION),
              ("the updateStrategy of %s has partition: %s, so pods with an ordinal below %s are "
                      + "not updated")
                  .formatted(object.quotedName(), number, number))
          .markLatent()
          .consequence(
              "some pods keep the old pod template even after a restart, so the cluster runs two versions at once")
          .help("set partition: 0 when the canary test is done");
    }
  }
}
