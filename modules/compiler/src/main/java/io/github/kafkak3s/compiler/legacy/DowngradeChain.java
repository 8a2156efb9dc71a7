package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.LegacyOutputHooks;
import io.github.kafkak3s.compiler.version.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the downgrades for the features that a cluster's bundle lacks. */
public final class DowngradeChain implements LegacyOutputHooks {
  private final Cluster cluster;
  private final List<Downgrade> downgrades = new ArrayList<>();

  public DowngradeChain(Cluster cluster) {
    this.cluster = cluster;
    unless(Feature.FREE_INODES_CHECK, new BeforeAgedClusters(cluster));
    unless(Feature.HOST_NETWORK_CLIENTS, new BeforeHostNetworkClients(cluster));
    unless(Feature.AGGREGATED_CERTIFICATE_ALERT, new BeforeAggregatedCertificateAlert());
    unless(Feature.LIVE_READINESS, new BeforeLiveReadiness(cluster));
    unless(Feature.PROGRAM_CONFIG_MAPS, new BeforeProgramConfigMaps(cluster));
    unless(Feature.CERTIFICATE_RELOAD, new BeforeCertificateReload(cluster));
    unless(Feature.READINESS_AGENT, new BeforeReadinessAgent(cluster));
    unless(Feature.IN_SYNC_READINESS, new BeforeInSyncReadiness(cluster));
    unless(Feature.NO_PROVISIONING_JOB, new BeforeProvisionerDeployment(cluster));
    unless(Feature.SAFER_STARTUP, new BeforeSaferStartup(cluster));
    unless(Feature.STABLE_ANTI_AFFINITY, new BeforeStableAntiAffinity(cluster));
    if (cluster.has(Feature.IN_SYNC_READINESS)) {
      unless(Feature.NO_READINESS_SCRIPT, new ReadinessScript(cluster));
    }
    unless(Feature.CONTINUOUS_PROVISIONER, new OnePassProvisioner(cluster));
    unless(Feature.REPLICA_MOVES, new ReleasedProvisioner(cluster));
    unless(Feature.SIMULTANEOUS_BACKUPS, new ReleasedBackup(cluster));
    unless(Feature.POLICY_REQUIRES_DRAIN, new LegacyAdmissionPolicy(cluster));
  }

  private void unless(Feature feature, Downgrade downgrade) {
    if (cluster.versions().predates(feature)) {
      downgrades.add(downgrade);
    }
  }

  @Override
  public Optional<String> jarDescription(String fileName) {
    return cluster.has(Feature.ABILITIES_IN_JAR_HEADERS)
        ? Optional.empty()
        : Optional.of(ShortJarHeaders.describe(fileName));
  }

  @Override
  public boolean includes(HasMetadata object) {
    return !cluster.versions().predates(Feature.PROGRAM_CONFIG_MAPS)
        || !BeforeProgramConfigMaps.isNodeJarConfigMap(cluster, object);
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
    if (cluster.has(Feature.PROVISIONER_DEPLOYMENT)) {
      return false;
    }
    String program = objects.add(ProvisionerJob.renderProgramConfigMap(cluster));
    String state = objects.add(ProvisionerJob.renderStateConfigMap(cluster));
    objects.add(ProvisionerJob.renderJob(cluster, state, program));
    return true;
  }

  @Override
  public boolean isPrunedLast(String kind) {
    return cluster.has(Feature.POLICY_FINALIZER)
        ? LegacyOutputHooks.super.isPrunedLast(kind)
        : LegacyAdmissionPolicy.KINDS_PRUNED_LAST.contains(kind);
  }
}
