package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.HostDirectory;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** KK6009: reports Kafka nodes that share a log directory. */
public final class SharedClaim implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Map<SharedDirectory, KafkaNode> first = new HashMap<>();
    Set<List<Record>> reported = new HashSet<>();
    for (KafkaNode node : bundle.nodes()) {
      for (SharedDirectory directory : SharedDirectory.findShareableDirectories(node)) {
        KafkaNode other = first.putIfAbsent(directory, node);
        boolean isShared = other != null
            && !other.equals(node)
            && !(directory.isHostPath() && PodPlacement.requiresSeparateNodes(other, node));
        if (isShared && reported.add(List.of(node.workload(), directory))) {
          reportSharedLogDirectory(reporter, node, other, directory);
        }
      }
    }
    checkReservedVolumes(ReservedVolume.findAllIn(bundle), reporter);
  }

  private static void checkReservedVolumes(List<ReservedVolume> volumes, Reporter reporter) {
    for (int i = 0; i < volumes.size(); i++) {
      ReservedVolume volume = volumes.get(i);
      volumes.subList(0, i).stream()
          .filter(other -> other.directory().contains(volume.directory())
              || volume.directory().contains(other.directory()))
          .findFirst()
          .ifPresent(other -> reportSharedVolumeDirectory(volume, other, reporter));
    }
  }

  private static void reportSharedVolumeDirectory(
      ReservedVolume volume, ReservedVolume other, Reporter reporter) {
    HostDirectory outer =
        other.directory().contains(volume.directory()) ? other.directory() : volume.directory();
    K8sObject object = volume.volume().object();
    reporter
        .at(
            object,
            object.keyLocationOf("spec", "local", "path"),
            "the volumes of the PVCs %s and %s are both in %s"
                .formatted(other.pvcName(), volume.pvcName(), outer.describe()))
        .affectsKafka()
        .consequence("Kafka exits at startup when it finds the files of another volume")
        .help("give each volume a directory of its own")
        .edits(ImmutableField.VOLUME);
  }

  private static void reportSharedLogDirectory(
      Reporter reporter, KafkaNode node, KafkaNode otherNode, SharedDirectory directory) {
    SourceLocation location =
        directory.findVolumeLocation(node).orElse(node.workload().podSpecLocation());
    if (node.logDirectories().stream().anyMatch(LogDirectory::hasUnknownPathInVolume)) {
      reporter
          .at(
              location,
              "%s and %s both mount %s, and lint does not know their log directories"
                  .formatted(otherNode.podName(), node.podName(), directory.displayName()))
          .severity(Severity.WARNING)
          .consequence(
              "if the image uses the same directory in both pods, the second pod exits. Otherwise, the replicas of both pods are lost with that one volume")
          .help(
              "check whether the image passes files between the pods through this volume, such as the cluster id. If it does not, give each pod its own PVC with volumeClaimTemplates")
          .editsIf(node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
          .movesData();
      return;
    }
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            "%s and %s use the same log directory on %s"
                .formatted(otherNode.podName(), node.podName(), directory.displayName()))
        .consequence(
            "the second pod exits with \"Stored node id doesn't match previous node id\". If it is scheduled on another node, it stays Pending instead")
        .help("use a StatefulSet with volumeClaimTemplates, so that each pod gets its own PVC")
        .editsIf(node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
        .movesData();
    if (!otherNode.workload().equals(node.workload())) {
      directory
          .findVolumeLocation(otherNode)
          .ifPresent(first -> report.related(first, "the first pod"));
    }
  }
}
