package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.cluster.Ability;
import io.github.kafkak3s.compiler.cluster.AgentUse;
import io.github.kafkak3s.compiler.cluster.BrokerDefaults;
import io.github.kafkak3s.compiler.cluster.ClientLimits;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Image;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.PreviousState;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ReleasedProgram;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The table of the values that differ from the newest defaults in a bundle with older versions. */
public record OlderDefaults(OutputVersions versions) implements Defaults {
  /** Returns the current value if the bundle is new enough for a feature, or else the older one. */
  private <T> T since(Feature feature, T current, T older) {
    return versions.predates(feature) ? older : current;
  }

  /** Adds what the versions imply to the state that a bundle records. */
  public PreviousState complete(PreviousState recorded) {
    boolean isOlderThanRecord = !Feature.GUARDED_EMPTY_DISKS.isIn(versions.initialLevel());
    return isOlderThanRecord && recorded.agentUse() == AgentUse.NEVER
        ? recorded.withAgentUse(AgentUse.UNKNOWN)
        : recorded;
  }

  @Override
  public List<Map<String, String>> brokerProperties(BrokerDefaults broker) {
    ClientLimits limits = broker.clientLimits();
    Map<String, String> properties = versions.has(Feature.LISTENER_LIMITS)
        ? limits.properties()
        : new Defaults10Limits(limits, broker.acceptsTokens()).properties();
    return List.of(
        since(Feature.CLIENT_LIMITS, properties, Map.of()),
        since(Feature.RETENTION_BY_DISK_SIZE, broker.retention(), Map.of()),
        since(Feature.SMALL_SEGMENTS, broker.segmentSize(), Map.of()),
        since(Feature.BOUNDED_COMPACTION, broker.compaction(), Map.of()),
        since(Feature.SYNC_BEFORE_ACKNOWLEDGING, broker.flush(), Map.of()));
  }

  @Override
  public List<String> jvmOptions() {
    return since(Feature.EXIT_ON_OUT_OF_MEMORY, NEWEST.jvmOptions(), List.of());
  }

  @Override
  public List<String> dnsJvmOptions() {
    List<String> older =
        since(Feature.STALE_DNS_ANSWERS, List.of("-Dsun.net.inetaddr.stale.ttl=604800"), List.of());
    return since(Feature.LASTING_DNS_ANSWERS, NEWEST.dnsJvmOptions(), older);
  }

  @Override
  public Map<String, String> resolverOptions(Image image) {
    Map<String, String> older =
        since(Feature.STALE_DNS_ANSWERS, Map.of("timeout", "1", "attempts", "1"), Map.of());
    return since(Feature.LASTING_DNS_ANSWERS, NEWEST.resolverOptions(image), older);
  }

  @Override
  public Set<AgentPart> agentParts() {
    Set<AgentPart> parts = NEWEST.agentParts();
    parts.removeIf(part -> versions.predates(featureOf(part)));
    return parts;
  }

  private Feature featureOf(AgentPart part) {
    return switch (part) {
      case FORMAT_GUARD ->
        versions.hasEarlyFormatGuard()
            ? Feature.FORMAT_SCRIPT_OUTSIDE_CHECKSUM
            : Feature.FORMAT_GUARD;
      case READINESS -> Feature.READINESS_AGENT;
      case CERTIFICATE_RELOAD -> Feature.CERTIFICATE_RELOAD;
      case PORT -> Feature.USAGE_METRICS;
      case JVM_RECOVERY -> Feature.JVM_RECOVERY;
      case TOKEN_VALIDATOR -> Feature.RESERVED_TOKEN_NAMES;
      case LOG_GUARD -> Feature.NEW_DISK_GUARD;
      case DISK_WATCHDOG -> Feature.DISK_WATCHDOG;
      case PRODUCER_ID_LIMIT -> Feature.PRODUCER_ID_LIMIT;
      case PEER_ADDRESSES -> Feature.PEER_ADDRESSES;
      case PEER_CHECKS -> Feature.PEER_CHECKS;
      case AUTOMATIC_RECOVERY -> Feature.OPTIONAL_RECOVERY;
      case START_PROGRESS -> Feature.START_PROGRESS;
      case SPACE_GUARD -> Feature.SPACE_GUARD;
    };
  }

  @Override
  public Set<AgentPart> agentPartsOf(Cluster cluster, Pool pool) {
    Set<AgentPart> parts = NEWEST.agentPartsOf(cluster, pool);
    if (versions.predates(Feature.READINESS_AGENT_IN_EVERY_POD) && !cluster.replicatesTo(pool)) {
      parts.remove(AgentPart.READINESS);
    }
    return parts;
  }

  @Override
  public Optional<Integer> agentPort() {
    return since(Feature.USAGE_METRICS, NEWEST.agentPort(), Optional.empty());
  }

  @Override
  public boolean can(Ability ability) {
    return switch (ability) {
      case ADD_CONTROLLERS -> versions.has(Feature.QUORUM_GROWTH);
      case ADD_REPLICAS -> versions.has(Feature.PROVISIONER_DEPLOYMENT);
      case RESUME_RETENTION -> versions.has(Feature.CONTINUOUS_PROVISIONER);
      case REPORT_ACCESS -> versions.has(Feature.ACCESS_ALERT);
      case DELETE_STUCK_JOBS ->
        versions.has(Feature.REPLACEABLE_BACKUP_JOBS) && versions.has(Feature.STUCK_JOB_DELETION);
      case RESTART_AFTER_RENEWAL -> versions.has(Feature.RENEWAL_RESTARTS);
      case REFORMAT_FIRST_CONTROLLER -> versions.has(Feature.GUARDED_EMPTY_DISKS);
    };
  }

  @Override
  public List<String> unloggedRequests() {
    return since(Feature.QUIET_ACL_REQUESTS, NEWEST.unloggedRequests(), List.of());
  }

  @Override
  public List<String> systemNamespaces() {
    return since(Feature.NO_SYSTEM_NAMESPACES, NEWEST.systemNamespaces(), List.of());
  }

  @Override
  public Optional<Threshold> restoreThreshold() {
    return since(Feature.SIMULTANEOUS_BACKUPS, NEWEST.restoreThreshold(), Optional.empty());
  }

  @Override
  public List<String> namesInSections(Cluster cluster) {
    return since(Feature.NAME_SECTIONS, NEWEST.namesInSections(cluster), List.of());
  }

  @Override
  public int maxBackupSettingsLength() {
    return since(
        Feature.SPLIT_BACKUP_SETTINGS, NEWEST.maxBackupSettingsLength(), Integer.MAX_VALUE);
  }

  @Override
  public List<BundledProgram.Jar> jars(BundledProgram program) {
    return versions.jars(program);
  }

  @Override
  public List<String> classPath(BundledProgram program) {
    return hasPlacementJar(program)
        ? List.of(program.fileName(), ReleasedProgram.PLACEMENT_JAR)
        : NEWEST.classPath(program);
  }

  @Override
  public String jarConfigMapSuffix(BundledProgram program, int number) {
    return number == 2 && hasPlacementJar(program)
        ? "-placement-program"
        : NEWEST.jarConfigMapSuffix(program, number);
  }

  private boolean hasPlacementJar(BundledProgram program) {
    return jars(program).stream()
        .anyMatch(jar -> jar.fileName().equals(ReleasedProgram.PLACEMENT_JAR));
  }

  @Override
  public String template(Class<?> owner, String name) {
    return FrozenTemplates.find(name, versions).orElseGet(() -> NEWEST.template(owner, name));
  }
}
