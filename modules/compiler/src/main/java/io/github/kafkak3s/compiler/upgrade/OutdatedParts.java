package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The parts of a cluster's bundle that an earlier release of the plugin generated. */
public record OutdatedParts(Cluster cluster, OutputVersions versions) {
  private static final Map<Part, String> UPGRADED_WITHOUT_RESTART = new EnumMap<>(Map.of(
      Part.PROVISIONER, "provisioner",
      Part.BACKUP, "backup program",
      Part.RESTARTER, "restarter",
      Part.ADMISSION_POLICY, "admission policy",
      Part.DECLARED_VOLUMES, "volume protection"));

  /** Returns the names of the outdated parts that can be upgraded without restarting Kafka. */
  public List<String> withoutRestart() {
    return UPGRADED_WITHOUT_RESTART.keySet().stream()
        .filter(part -> uses(part) && Upgrades.isOutdated(versions, part))
        .map(UPGRADED_WITHOUT_RESTART::get)
        .toList();
  }

  /** Returns whether the defaults version or the agent is outdated. Both need a restart. */
  public boolean hasOlderPodDefaults() {
    return Upgrades.isOutdated(versions, Part.PODS) || Upgrades.hasAgentUpdate(versions);
  }

  /** Returns one sentence for each known bug that can affect this cluster's access or records. */
  public List<String> knownBugs() {
    return missingFeatures().stream()
        .filter(feature -> UPGRADED_WITHOUT_RESTART.containsKey(feature.part()))
        .flatMap(feature -> feature.fixedBug().stream())
        .toList();
  }

  /**
   * Returns the known bugs of the Kafka pods that can lose records or stop the whole cluster. Only
   * a restart fixes them.
   */
  public List<String> severePodBugs() {
    return missingFeatures().stream()
        .filter(feature -> feature.part() == Part.PODS)
        .filter(feature -> feature.concern() == Feature.Concern.RECORDS
            || feature.concern() == Feature.Concern.AVAILABILITY)
        .flatMap(feature -> feature.fixedBug().stream())
        .toList();
  }

  /** Returns the features of later versions whose absence can affect this cluster. */
  List<Feature> missingFeatures() {
    return Stream.of(Feature.values())
        .filter(versions::predates)
        .filter(versions::allows)
        .filter(feature -> uses(feature.part()) && needs(feature))
        .toList();
  }

  private boolean uses(Part part) {
    return switch (part) {
      case PODS, FIRST_DEPLOYMENT, NODE_JAR -> true;
      case PROVISIONER -> cluster.needsProvisioner();
      case BACKUP -> cluster.backup().isPresent();
      case RESTARTER -> cluster.hasRestarter() || cluster.restarterDeletesStuckJobs();
      case ADMISSION_POLICY -> cluster.hasAdmissionPolicy();
      case DECLARED_VOLUMES -> cluster.hasDeclaredVolumes();
    };
  }

  /** Returns whether lacking a feature can affect this cluster, if it uses the feature's part. */
  private boolean needs(Feature feature) {
    int nodes = cluster.nodes().size();
    return switch (feature) {
      case IN_SYNC_READINESS, LIVE_READINESS, PEER_ADDRESSES, DISK_LINEAGE -> nodes > 1;
      case CLOCK_AHEAD_GUARD, CLOCK_STEP_RESTART -> nodes > 1;
      case LIVE_READINESS_SCRIPT, STALE_DNS_ANSWERS -> nodes > 1;
      case LASTING_DNS_ANSWERS -> versions.has(Feature.STALE_DNS_ANSWERS) && nodes > 1;
      case FREE_INODES_CHECK -> versions.has(Feature.FREE_SPACE_CHECK);
      case BROKER_DISK_READINESS ->
        versions.has(Feature.LIVE_READINESS_SCRIPT) && cluster.controllers().size() < nodes;
      case VOLUME_DISK_ALERTS ->
        versions.has(Feature.NODE_DISK_ALERTS) && needs(Feature.NODE_DISK_ALERTS);
      case INDEPENDENT_RENEWALS ->
        versions.has(Feature.RENEWAL_RESTARTS)
            && needs(Feature.RENEWAL_RESTARTS)
            && cluster.hasListenerCertificate();
      case GUARDED_EMPTY_DISKS -> cluster.brokers().size() > 1;
      case READINESS_AGENT -> versions.has(Feature.IN_SYNC_READINESS);
      case READINESS_AGENT_IN_EVERY_POD -> cluster.brokers().size() < nodes;
      case PAUSE_BETWEEN_RESTARTS ->
        versions.has(Feature.IN_SYNC_READINESS)
            && nodes > 1
            && !cluster.hasRestarter()
            && !cluster.isScaledUp();
      case NEW_DISK_GUARD, DISK_WATCHDOG, LOG_COMPARISON -> cluster.brokers().size() > 1;
      case LOSS_WITHOUT_SYNCING ->
        needs(Feature.LIMITED_HOLDS)
            && cluster.brokers().stream().anyMatch(node -> !syncsByDefault(node));
      case LIMITED_HOLDS ->
        versions.has(Feature.LOG_COMPARISON) && cluster.brokers().size() > 1;
      case ELECTION_EVIDENCE, WATCHDOG_CHECKS_PARTITIONS ->
        versions.has(Feature.NEW_DISK_GUARD) && cluster.brokers().size() > 1;
      case POSTPONED_DURABILITY ->
        needs(Feature.ELECTION_EVIDENCE) && !versions.has(Feature.ELECTION_EVIDENCE);
      case TIME_INDEX_CHECK -> cluster.brokers().stream().anyMatch(OutdatedParts::syncsByDefault);
      case TRANSACTION_MARKERS ->
        cluster.brokers().size() > 1
            && cluster.release().isAtLeast(KafkaReleases.Threshold.SKIPS_OFFLINE_MARKERS);
      case SPACE_GUARD -> cluster.spec().value(KafkaSpec.REJECT_WRITES_ON_FULL_DISKS);
      case SPACE_GUARD_COUNTS_REPLICAS ->
        cluster.hasSpaceGuard() && cluster.brokers().size() > 1;
      case BACKUP_YIELDS_TO_WRITES -> cluster.hasSpaceGuard();
      case BOUNDED_EARLY_SEGMENTS -> versions.has(Feature.PRODUCER_ID_LIMIT);
      case LISTENER_LIMITS -> versions.has(Feature.CLIENT_LIMITS);
      case PRODUCER_ID_LIMIT -> versions.has(Feature.CLIENT_LIMITS) && expiresProducersEarly();
      case EXPORTER_TOLERATIONS ->
        cluster.hasExporter()
            && PodSpecFields.provisionerSchedulingFields(cluster.spec()).containsKey("tolerations");
      case CERTIFICATE_RELOAD -> cluster.security().isPresent();
      case AGGREGATED_CERTIFICATE_ALERT -> cluster.security().isPresent() && cluster.hasExporter();
      case LISTENER_CERTIFICATE_ALERT -> cluster.hasExporter() && cluster.hasListenerCertificate();
      case NODE_DISK_ALERTS ->
        cluster
            .metrics()
            .filter(metrics -> metrics.spec().value(MetricsSpec.ALERTS))
            .isPresent();
      case RENEWAL_RESTARTS ->
        cluster.hasRestarter() && cluster.security().isPresent() && !versions.hasAgent();
      case POLICY_KEEPS_VOLUMES_BOUND -> cluster.hasAdmissionPolicy();
      case CONTINUOUS_PROVISIONER, MANUAL_LOCKOUTS, DECLARED_RESTRICTIONS -> cluster.managesUsers();
      case MATCHED_REPLICAS -> cluster.brokers().size() > 1;
      case RETENTION_REQUESTS, GUARDED_DELETIONS, HELD_CLEANUP_POLICY, PERMANENT_RECEIPTS ->
        !cluster.topics().isEmpty();
      case STABLE_ANTI_AFFINITY,
          SAFER_STARTUP,
          FORMAT_SCRIPT_OUTSIDE_CHECKSUM,
          NO_SYSTEM_NAMESPACES,
          RETENTION_BY_DISK_SIZE,
          NO_PROVISIONING_JOB,
          QUORUM_GROWTH,
          FORMAT_GUARD,
          NO_READINESS_SCRIPT,
          CONFIG_COPY,
          APPENDED_PATCH_VARIABLES,
          UNATTENDED_DISK_REPLACEMENT,
          PROGRAM_CONFIG_MAPS,
          HOST_NETWORK_CLIENTS,
          SHARED_KUBERNETES_NODES,
          CLIENT_LIMITS,
          RESERVED_TOKEN_NAMES,
          JVM_RECOVERY,
          USAGE_METRICS,
          SYNCED_FORMAT,
          SYNC_BEFORE_ACKNOWLEDGING,
          ABILITIES_IN_JAR_HEADERS,
          SCRUBBING,
          PEER_CHECKS,
          OPTIONAL_RECOVERY,
          AGENT_HEALTH,
          START_PROGRESS,
          TRAFFIC_METRICS,
          SMALL_SEGMENTS,
          BOUNDED_COMPACTION,
          EXIT_ON_OUT_OF_MEMORY,
          ALERT_LABELS,
          ASSUMED_FORMATION,
          DEAD_THREAD_ALERT,
          QUIET_ACL_REQUESTS,
          OPTIONAL_AGENT,
          AGENT_DIGEST,
          ALL_PROVISIONED_FIELDS,
          PROVISIONER_DEPLOYMENT,
          REPLICA_MOVES,
          PROVISIONER_LIVENESS,
          ACCESS_ALERT,
          REVOCATIONS_WHILE_PAUSED,
          NAME_SECTIONS,
          BATCHED_CHANGES,
          SIMULTANEOUS_BACKUPS,
          SPLIT_BACKUP_SETTINGS,
          BACKUP_VERIFICATION,
          STRICT_BACKUPS,
          LAST_BACKUP_KEPT,
          REPLACEABLE_BACKUP_JOBS,
          RESTORED_RECORDS_KEPT,
          SYNCED_RESTORE,
          CLOCK_SAFE_BACKUPS,
          MAINTENANCE_BEFORE_FIRST_BACKUP,
          STUCK_JOB_DELETION,
          STUCK_JOB_GRACE_PERIOD,
          POLICY_FINALIZER,
          POLICY_REQUIRES_DRAIN,
          FREE_SPACE_CHECK,
          IGNORED_OLD_VOLUMES -> true;
    };
  }

  private static boolean syncsByDefault(ClusterNode broker) {
    return "1".equals(broker.options().get("log.flush.interval.messages"));
  }

  private boolean expiresProducersEarly() {
    return cluster.brokers().stream()
        .map(node -> node.options().getOrDefault("producer.id.expiration.ms", ""))
        .flatMap(millis -> KafkaNodeConfig.parseLong(millis).stream())
        .anyMatch(millis -> millis < Duration.ofDays(1).toMillis());
  }
}
