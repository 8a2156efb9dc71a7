package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import java.util.ArrayList;
import java.util.List;

/** The parts of a cluster's bundle that an earlier release of the plugin generated. */
public record OutdatedParts(Cluster cluster) {
  /** Returns the names of the outdated parts that can be upgraded without restarting Kafka. */
  public List<String> withoutRestart() {
    List<String> parts = new ArrayList<>();
    if (hasProvisionerBefore(ProgramVersion.CURRENT)) {
      parts.add("provisioner");
    }
    if (hasBackupBefore(ProgramVersion.CURRENT)) {
      parts.add("backup program");
    }
    if ((cluster.hasRestarter() || cluster.restarterDeletesStuckJobs())
        && cluster.defaults().keepsReleasedJar(BundledProgram.RESTARTER)) {
      parts.add("restarter");
    }
    if (hasPolicyBefore(AdmissionPolicyVersion.CURRENT)) {
      parts.add("admission policy");
    }
    return parts;
  }

  public boolean hasOlderPodDefaults() {
    return !cluster.defaults().isAtLeast(Defaults.Level.newest());
  }

  /** Returns one sentence for each known bug that can affect this cluster's access or records. */
  public List<String> knownBugs() {
    List<String> bugs = new ArrayList<>();
    if (cluster.managesUsers() && hasProvisionerBefore(ProgramVersion.CURRENT)) {
      bugs.add("The old provisioner can restore access that was revoked by hand.");
    }
    if (!cluster.topics().isEmpty() && hasProvisionerBefore(ProgramVersion.CURRENT)) {
      bugs.add("The old provisioner can delete records that no plan has listed.");
    }
    if (hasBackupBefore(ProgramVersion.CURRENT)) {
      bugs.add("Restored records can expire right after a restore.");
    }
    if (hasBackupBefore(ProgramVersion.FIRST_WATCHER)) {
      bugs.add("Pruning can delete the only backup of a lost topic.");
    }
    if (hasPolicyBefore(AdmissionPolicyVersion.SECOND)) {
      bugs.add("The old admission policy does not survive kubectl delete -k.");
    }
    if (hasPolicyBefore(AdmissionPolicyVersion.CURRENT)) {
      bugs.add("The old admission policy allows removing a broker before its drain is deployed.");
    }
    return bugs;
  }

  private boolean hasProvisionerBefore(ProgramVersion version) {
    return cluster.needsProvisioner() && cluster.defaults().provisioner().isBefore(version);
  }

  private boolean hasBackupBefore(ProgramVersion version) {
    return cluster.backup().isPresent()
        && cluster.defaults().versionOf(BundledProgram.BACKUP).isBefore(version);
  }

  private boolean hasPolicyBefore(AdmissionPolicyVersion version) {
    return cluster.hasAdmissionPolicy()
        && cluster.defaults().admissionPolicy().compareTo(version) < 0;
  }
}
