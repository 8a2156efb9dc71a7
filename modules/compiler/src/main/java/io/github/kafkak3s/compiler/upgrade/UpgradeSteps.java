package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ProvisionerSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * The manual steps of a change that replaces programs of an earlier release.
 *
 * @param cluster the cluster after the change
 * @param versions the versions after the change
 */
public record UpgradeSteps(Cluster cluster, OutputVersions versions) {
  /** Returns the steps for replacing the given version of a program with the cluster's version. */
  public List<String> from(BundledProgram program, ProgramVersion version) {
    return switch (program) {
      case PROVISION -> provisionerSteps(version);
      case BACKUP -> backupSteps(version);
      case NODE, RESTARTER -> List.of();
    };
  }

  private List<String> provisionerSteps(ProgramVersion version) {
    List<String> steps = new ArrayList<>();
    if (gains(Feature.CONTINUOUS_PROVISIONER, version)) {
      steps.add(
          "before you deploy, run mvn kafka-k3s:status, and declare the manual changes that you want to keep. The provisioner now corrects declared topics and users every minute");
    }
    if (Feature.REPLICA_MOVES.isIn(version) && gains(Feature.CONTINUOUS_PROVISIONER, version)) {
      steps.add(
          "remove -c mover from your kubectl commands. The provisioner's pod now has one container");
    }
    if (gains(Feature.CONTINUOUS_PROVISIONER, version) && patchesProvisioner()) {
      steps.add(
          "review your patches of the provisioner. Changes to its former main or init container, and to the environment and resources of containers/1, now apply to its only container. A memory limit below 128Mi is ignored");
    }
    if (gains(Feature.PROVISIONER_DEPLOYMENT, version)) {
      steps.add(
          "if you later revert this change with kubectl apply, run kubectl -n %1$s delete job -l kafka-k3s/cluster=%2$s before the revert, and kubectl -n %1$s delete deployment %2$s-provision after it"
              .formatted(cluster.namespace(), cluster.name()));
    }
    if (gains(Feature.GUARDED_DELETIONS, version) && !cluster.topics().isEmpty()) {
      steps.add(
          "deploy this change before a later commit deletes a topic or lowers a retention. If both are deployed together, the new provisioner holds those changes, and status prints how to apply them");
    }
    if (gains(Feature.DECLARED_RESTRICTIONS, version) && cluster.managesUsers()) {
      steps.add(
          "deploy this change before you remove a DENY rule or raise a quota. The new provisioner would take the former setting for a manual lockout, and keep it until you run the command that status prints");
    }
    if (gains(Feature.REVOCATIONS_WHILE_PAUSED, version)
        && cluster.managesUsers()
        && cluster.spec().value(KafkaSpec.PROVISIONER).value(ProvisionerSpec.PAUSED)) {
      steps.add(
          "before you deploy, declare the ALLOW rules that you added by hand. The provisioner now revokes access and applies new passwords even while it is paused");
    }
    return steps;
  }

  private boolean gains(Feature feature, ProgramVersion formerVersion) {
    return versions.has(feature) && !feature.isIn(formerVersion);
  }

  boolean patchesProvisioner() {
    return cluster.spec().patchedNames().contains(ProvisionRenderer.deploymentName(cluster));
  }

  private List<String> backupSteps(ProgramVersion version) {
    List<String> steps = new ArrayList<>();
    if (cluster.backup().flatMap(Backup::restore).isPresent()) {
      steps.add(
          "if the restore is still running, let it finish before you deploy, because this change replaces its Job");
    }
    if (!gains(Feature.LAST_BACKUP_KEPT, version)) {
      return steps;
    }
    steps.add(
        "if this cluster was restored after a loss, set backup.startOver once you no longer need the lost cluster's last backups. Pruning now keeps them");
    if (cluster.restarterDeletesStuckJobs() && !cluster.hasRestarter()) {
      steps.add(
          "if the namespace denies egress by default, allow the new restarter pod to reach the API server (docs/network-policies.md#allow-egress-in-a-default-deny-namespace)");
    }
    return steps;
  }
}
