package io.github.kafkak3s.lint.rules.quorum;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;

/**
 * KK2120: reports Kafka running in a Deployment, which can start the new pod before the old pod has
 * stopped.
 */
public final class ReplicatedByDeployment implements WorkloadRule {
  private static final String RECREATE_CONSEQUENCE =
      "after an eviction, the Deployment starts a second broker with the same node id and disk before the first has stopped";
  private static final String EMPTY_DISK_CONSEQUENCE =
      "an update starts a second broker with the same node id and an empty disk before the first has stopped. Clients connect to either broker, and all topics are lost when the first one stops";
  private static final String SHARED_DISK_CONSEQUENCE =
      "an update starts a second broker with the same node id and disk before the first has stopped. The second broker corrupts the metadata log or exits with \"Failed to acquire lock\", and the rollout never completes";

  @Override
  public void check(Workload workload, Reporter reporter) {
    K8sObject object = workload.object();
    if (!object.hasKind("Deployment")) {
      return;
    }
    boolean stopsOldFirst = object.node().textAt("spec", "strategy", "type").equals("Recreate")
        || isZero(object.node().textAt("spec", "strategy", "rollingUpdate", "maxSurge"));
    boolean startsEmpty =
        isSinglePodWithEphemeralStorage(workload, reporter.bundle().nodesOf(workload));
    reporter
        .at(
            object.keyLocationOf("spec", "strategy"),
            object.quotedName()
                + " runs a Kafka node, but a Deployment can start a new pod before the old one has stopped"
                + (stopsOldFirst ? "" : ". With rolling updates, this happens at every update"))
        .severity(stopsOldFirst || startsEmpty ? WARNING : ERROR)
        .consequence(
            stopsOldFirst
                ? RECREATE_CONSEQUENCE
                : startsEmpty ? EMPTY_DISK_CONSEQUENCE : SHARED_DISK_CONSEQUENCE)
        .help(
            "replace the Deployment with a StatefulSet. If the pod has a volume, mount the same volume there. Stop the Deployment first, because two brokers cannot share a log directory");
  }

  /**
   * Returns whether a Deployment has a single pod without a persistent volume. During an update,
   * its old and new pods then share a node id but not a disk.
   */
  private static boolean isSinglePodWithEphemeralStorage(Workload workload, List<KafkaNode> nodes) {
    boolean isKnown = nodes.stream().noneMatch(node -> node.logDirectories().isEmpty());
    return workload.replicas() == 1
        && (isKnown && !nodes.isEmpty()
            ? nodes.get(0).logDirectories().stream().noneMatch(LogDirectory::isOnPersistentVolume)
            : workload.volumes().stream()
                .noneMatch(volume ->
                    volume.at("persistentVolumeClaim") != null || volume.at("hostPath") != null));
  }

  private static boolean isZero(String text) {
    return text.equals("0") || text.equals("0%");
  }
}
