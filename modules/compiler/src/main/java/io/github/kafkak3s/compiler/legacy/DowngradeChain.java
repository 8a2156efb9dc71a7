package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Defaults.Level;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import io.github.kafkak3s.compiler.render.LegacyOutputHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the downgrades that a cluster's {@link Defaults} require. */
public final class DowngradeChain implements LegacyOutputHooks {
  private final Cluster cluster;
  private final Defaults defaults;
  private final List<Downgrade> downgrades = new ArrayList<>();

  public DowngradeChain(Cluster cluster) {
    this.cluster = cluster;
    this.defaults = cluster.defaults();
    if (!defaults.isAtLeast(Level.PROGRAM_CONFIG_MAPS)) {
      downgrades.add(new BeforeHostNetworkClients(cluster));
      downgrades.add(new BeforeAggregatedCertificateAlert());
    }
    for (int number = Level.newest().number(); number > defaults.level().number(); number--) {
      downgrades.add(downgradeFor(Level.ofNumber(number)));
    }
    if (!defaults.formedSince(Level.READINESS_AGENT)
        && defaults.isAtLeast(Level.IN_SYNC_READINESS)) {
      downgrades.add(new ReadinessScript(cluster));
    }
    if (!cluster.hasCurrentProvisioner()) {
      downgrades.add(new OnePassProvisioner(cluster));
    }
    if (defaults.provisioner().isBefore(ProgramVersion.FIRST_MOVER)) {
      downgrades.add(new ReleasedProvisioner(cluster));
    }
    if (defaults.keepsFirstBackupJar()) {
      downgrades.add(new ReleasedBackup(cluster));
    }
    if (defaults.admissionPolicy() != AdmissionPolicyVersion.CURRENT) {
      downgrades.add(new LegacyAdmissionPolicy(cluster));
    }
  }

  private Downgrade downgradeFor(Level level) {
    return switch (level) {
      case LIVE_READINESS -> new BeforeLiveReadiness(cluster);
      case PROGRAM_CONFIG_MAPS -> new BeforeProgramConfigMaps(cluster);
      case CERTIFICATE_RELOAD -> new BeforeCertificateReload(cluster);
      case READINESS_AGENT -> new BeforeReadinessAgent(cluster);
      case IN_SYNC_READINESS -> new BeforeInSyncReadiness(cluster);
      case PROVISIONER_DEPLOYMENT -> new BeforeProvisionerDeployment(cluster);
      case SAFER_STARTUP -> new BeforeSaferStartup(cluster);
      case STABLE_ANTI_AFFINITY -> new BeforeStableAntiAffinity(cluster);
      case INITIAL -> throw new IllegalArgumentException("there is no level before " + level);
    };
  }

  /**
   * Returns the newest defaults version that one rolling update can safely reach from the committed
   * version.
   *
   * <p>Brokers at version 6 load {@code node.jar} directly from their pool's ConfigMap. Version 8
   * removes the jar from that ConfigMap, so a container that restarted before its pod was replaced
   * could not start. A bundle at version 6 therefore first moves to version 7, in which each pod
   * keeps a copy of the jar.
   */
  public static Level newestLevelReachableFrom(Level committed) {
    return committed == Level.READINESS_AGENT ? Level.CERTIFICATE_RELOAD : Level.newest();
  }

  @Override
  public boolean includes(HasMetadata object) {
    return defaults.isAtLeast(Level.PROGRAM_CONFIG_MAPS)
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
    if (defaults.hasProvisionJob()) {
      String program = objects.add(ProvisionerJob.renderProgramConfigMap(cluster));
      String state = objects.add(ProvisionerJob.renderStateConfigMap(cluster));
      objects.add(ProvisionerJob.renderJob(cluster, state, program));
    }
    return defaults.hasProvisionJob();
  }

  @Override
  public boolean includesFormatScriptInChecksum() {
    return !defaults.isAtLeast(Level.SAFER_STARTUP);
  }

  @Override
  public boolean appendsPatchedVariables() {
    return defaults.isAtLeast(Level.CERTIFICATE_RELOAD);
  }

  @Override
  public boolean isPrunedLast(String kind) {
    return defaults.admissionPolicy() == AdmissionPolicyVersion.FIRST
        ? LegacyAdmissionPolicy.KINDS_PRUNED_LAST.contains(kind)
        : LegacyOutputHooks.super.isPrunedLast(kind);
  }
}
