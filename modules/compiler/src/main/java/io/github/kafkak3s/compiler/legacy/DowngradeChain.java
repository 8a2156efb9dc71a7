package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.FormatScript;
import io.github.kafkak3s.compiler.render.LegacyOutputHooks;
import io.github.kafkak3s.compiler.render.MembershipAnnotations;
import io.github.kafkak3s.compiler.render.ProvisionState;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.NodeAbility;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies the downgrades for the features that a cluster's bundle lacks. */
public final class DowngradeChain implements LegacyOutputHooks {
  private final Cluster cluster;
  private final OutputVersions versions;
  private final List<Downgrade> downgrades = new ArrayList<>();

  public DowngradeChain(Cluster cluster, OutputVersions versions) {
    this.cluster = cluster;
    this.versions = versions;
    unless(Feature.POLICY_KEEPS_VOLUMES_BOUND, new FirstDeclaredVolumes(cluster));
    if (!versions.hasAgent()) {
      unless(Feature.BROKER_DISK_READINESS, new BeforeAgedClusters(cluster));
      unless(Feature.LIVE_READINESS_SCRIPT, new BeforeUnattendedKafka(cluster));
    }
    unless(Feature.FREE_SPACE_CHECK, new OlderKafkaPods(cluster, versions));
    unless(Feature.LISTENER_CERTIFICATE_ALERT, new OlderMonitoring(cluster, versions));
    unless(Feature.HOST_NETWORK_CLIENTS, new BeforeHostNetworkClients(cluster));

    unless(Feature.LIVE_READINESS, new BeforeLiveReadiness(cluster));
    unless(Feature.PROGRAM_CONFIG_MAPS, new BeforeProgramConfigMaps(cluster));
    unless(Feature.CERTIFICATE_RELOAD, new BeforeCertificateReload(cluster));
    unless(Feature.READINESS_AGENT, new BeforeReadinessAgent(cluster));
    unless(Feature.IN_SYNC_READINESS, new BeforeInSyncReadiness(cluster));
    unless(Feature.NO_PROVISIONING_JOB, new BeforeProvisionerDeployment(cluster));
    unless(Feature.SAFER_STARTUP, new BeforeSaferStartup(cluster));
    unless(Feature.STABLE_ANTI_AFFINITY, new BeforeStableAntiAffinity(cluster));
    if (versions.hasAgent() && versions.has(Feature.IN_SYNC_READINESS)) {
      unless(Feature.NO_READINESS_SCRIPT, new ReadinessScript(cluster));
    }
    unless(Feature.PROVISIONER_LIVENESS, new BeforeProvisionerLiveness(cluster));
    unless(Feature.CONTINUOUS_PROVISIONER, new OnePassProvisioner(cluster));
    unless(Feature.REPLICA_MOVES, new ReleasedProvisioner(cluster, versions));
    unless(Feature.MAINTENANCE_BEFORE_FIRST_BACKUP, new OlderBackupJobs(cluster, versions));
    unless(Feature.SIMULTANEOUS_BACKUPS, new ReleasedBackup(cluster));
    unless(Feature.POLICY_REQUIRES_DRAIN, new LegacyAdmissionPolicy(cluster, versions));
  }

  private void unless(Feature feature, Downgrade downgrade) {
    if (versions.predates(feature)) {
      downgrades.add(downgrade);
    }
  }

  @Override
  public Optional<String> jarDescription(String fileName, Optional<String> current) {
    if (versions.predates(Feature.ABILITIES_IN_JAR_HEADERS)) {
      return Optional.of(ShortJarHeaders.describe(fileName));
    }
    if (versions.predates(Feature.RENEWAL_RESTARTS)
        && fileName.equals(BundledProgram.RESTARTER.fileName())) {
      return Optional.of(ShortJarHeaders.RESTARTER_WITHOUT_RENEWALS);
    }
    return versions.predates(Feature.SPACE_GUARD)
        ? current.map(text -> text.replace("\n- " + NodeAbility.REJECT_WRITES.text(), ""))
        : current;
  }

  @Override
  public boolean includes(HasMetadata object) {
    return downgrades.stream().allMatch(downgrade -> downgrade.includes(object));
  }

  @Override
  public boolean hashesNameOf(HasMetadata object) {
    return downgrades.stream().allMatch(downgrade -> downgrade.hashesNameOf(object));
  }

  @Override
  public List<String> stateParts(String state) {
    return new OlderProvisionerState(versions).downgradeAndSplit(state);
  }

  @Override
  public List<String> scriptsInChecksum() {
    return versions.has(Feature.FORMAT_SCRIPT_OUTSIDE_CHECKSUM)
        ? List.of()
        : List.of(FormatScript.SCRIPT_KEY);
  }

  @Override
  public Set<String> membershipAnnotations() {
    return versions.has(Feature.POLICY_REQUIRES_DRAIN)
        ? NONE.membershipAnnotations()
        : Set.of(MembershipAnnotations.PODS);
  }

  @Override
  public boolean appendsPatchedVariables() {
    return versions.has(Feature.APPENDED_PATCH_VARIABLES);
  }

  @Override
  public void adjustBeforePatches(HasMetadata object, Optional<Pool> pool) {
    for (Downgrade downgrade : downgrades) {
      if (pool.isEmpty()) {
        downgrade.downgradeNonPoolObject(object);
      } else if (object instanceof StatefulSet set) {
        downgrade.downgradeStatefulSet(set, pool.get());
      } else {
        downgrade.downgradeConfigMap((ConfigMap) object, pool.get());
      }
    }
  }

  @Override
  public boolean replaceProvisioner(HashedObjectSink objects) {
    if (versions.has(Feature.PROVISIONER_DEPLOYMENT)) {
      return false;
    }
    String program = objects.add(ProvisionerJob.renderProgramConfigMap(cluster));
    String text =
        new OlderProvisionerState(versions).downgrade(ProvisionState.renderDesiredState(cluster));
    String state = objects.add(ProvisionerJob.renderStateConfigMap(cluster, text));
    objects.add(ProvisionerJob.renderJob(cluster, state, program));
    return true;
  }

  @Override
  public boolean isPrunedLast(String kind) {
    return versions.has(Feature.POLICY_FINALIZER)
        ? LegacyOutputHooks.super.isPrunedLast(kind)
        : LegacyAdmissionPolicy.KINDS_PRUNED_LAST.contains(kind);
  }
}
