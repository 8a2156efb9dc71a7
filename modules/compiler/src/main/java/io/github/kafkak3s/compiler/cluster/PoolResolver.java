package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.StorageSpec;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.PeerHostsFile;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Resolves the node pools: node ids, names, addresses, the quorum and each node's Kafka config. */
record PoolResolver(
    KafkaFile file,
    OutputVersions versions,
    CommittedQuorumState committedQuorum,
    KafkaRelease release,
    OptionCatalogue catalogue,
    List<Listener> listeners,
    Optional<Security> security,
    Findings findings) {

  /** A pool with its roles and ids, before the quorum is resolved. */
  private record PoolWithNodeIds(String name, PoolSpec spec, Set<Role> roles, int firstNodeId) {
    int lastNodeId() {
      return firstNodeId + spec.value(PoolSpec.REPLICAS) - 1;
    }
  }

  static String hostNameOf(KafkaFile file, String pod) {
    return String.join(
        ".",
        pod,
        file.name(),
        file.metadata().effectiveNamespace(),
        "svc",
        file.spec().value(KafkaSpec.CLUSTER_DOMAIN));
  }

  /**
   * Resolves the pools for the given image. Reports an error and returns no pools if a role or node
   * id is missing or invalid.
   */
  List<Pool> resolve(String image) {
    int before = findings.errorCount();
    List<PoolWithNodeIds> numbered = assignNodeIds();
    rejectOverlappingNodeIds(numbered);
    rejectMissingRole(Role.CONTROLLER, "no quorum can form and no broker can start");
    rejectMissingRole(Role.BROKER, "the cluster cannot store records");
    if (findings.errorCount() > before) {
      return List.of();
    }
    Quorum quorum = resolveQuorum(numbered, image);
    int brokers = 0;
    for (PoolWithNodeIds pool : numbered) {
      brokers += pool.roles().contains(Role.BROKER) ? pool.spec().value(PoolSpec.REPLICAS) : 0;
    }
    List<Pool> pools = new ArrayList<>();
    for (PoolWithNodeIds pool : numbered) {
      pools.add(resolvePool(pool, quorum, brokers));
    }
    return List.copyOf(pools);
  }

  private List<PoolWithNodeIds> assignNodeIds() {
    Map<String, Located<PoolSpec>> pools = file.spec().value(KafkaSpec.NODE_POOLS);
    List<PoolWithNodeIds> numbered = new ArrayList<>();
    for (Map.Entry<String, Located<PoolSpec>> entry : pools.entrySet()) {
      String name = entry.getKey();
      PoolSpec pool = entry.getValue().value();
      if (pool.find(PoolSpec.FIRST_NODE_ID).isEmpty() && pools.size() > 1) {
        findings.add(
            MISSING_FIELD,
            pool.location(),
            ("node pool \"%s\" has no firstNodeId. With several pools, each pool needs this field "
                    + "so that its Kafka node ids never change")
                .formatted(name),
            "set firstNodeId to 0 for the first pool, 100 for the next, and so on");
      }
      numbered.add(new PoolWithNodeIds(
          name,
          pool,
          resolveRoles(pool),
          pool.optionalValue(PoolSpec.FIRST_NODE_ID).orElse(0)));
    }
    return numbered;
  }

  private Set<Role> resolveRoles(PoolSpec pool) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (Located<Role> role : pool.roles().value()) {
      if (!roles.add(role.value())) {
        findings.add(
            WRONG_TYPE,
            role.location(),
            "the role \"%s\" is listed twice".formatted(role.value().configValue()),
            "remove the duplicate from \"roles\"");
      }
    }
    if (roles.isEmpty()) {
      findings.add(
          WRONG_TYPE,
          pool.roles().location(),
          "the roles list of this node pool is empty",
          "set roles to [controller], [broker] or [controller, broker]");
    }
    return Collections.unmodifiableSet(roles);
  }

  private void rejectOverlappingNodeIds(List<PoolWithNodeIds> pools) {
    for (int i = 0; i < pools.size(); i++) {
      for (int j = 0; j < i; j++) {
        PoolWithNodeIds pool = pools.get(i);
        PoolWithNodeIds other = pools.get(j);
        boolean written = pool.spec().find(PoolSpec.FIRST_NODE_ID).isPresent()
            && other.spec().find(PoolSpec.FIRST_NODE_ID).isPresent();
        if (written
            && pool.firstNodeId() <= other.lastNodeId()
            && other.firstNodeId() <= pool.lastNodeId()) {
          findings.add(
              CompilerRules.NODE_ID_OVERLAP,
              pool.spec().get(PoolSpec.FIRST_NODE_ID).location(),
              ("the node ids of pool \"%s\" (%s to %s) overlap those of pool \"%s\" (%s to %s)")
                  .formatted(
                      pool.name(),
                      pool.firstNodeId(),
                      pool.lastNodeId(),
                      other.name(),
                      other.firstNodeId(),
                      other.lastNodeId()),
              "change firstNodeId of one of the two pools, so that every Kafka node has a unique id");
        }
      }
    }
  }

  private void rejectMissingRole(Role role, String consequence) {
    if (file.spec().firstPoolWithRole(role).isPresent()) {
      return;
    }
    findings.add(
        CompilerRules.MISSING_ROLE,
        file.spec().get(KafkaSpec.NODE_POOLS).location(),
        "no node pool has the %s role, so %s".formatted(role.configValue(), consequence),
        "add \"%s\" to the roles of a pool in spec.nodePools".formatted(role.configValue()));
  }

  private Quorum resolveQuorum(List<PoolWithNodeIds> pools, String image) {
    int port =
        Listener.withPurpose(listeners, Listener.Purpose.CONTROLLERS).get(0).port();
    Map<Integer, Voter> voters = new TreeMap<>();
    for (PoolWithNodeIds pool : pools) {
      if (pool.roles().contains(Role.CONTROLLER)) {
        for (int i = 0; i < pool.spec().value(PoolSpec.REPLICAS); i++) {
          int id = pool.firstNodeId() + i;
          voters.put(id, new Voter(id, hostNameOf(file, podName(pool, i)), port));
        }
      }
    }
    Quorum kept = Quorum.of(List.copyOf(voters.values()), committedQuorum, release);
    boolean mayGrow =
        (!file.spec().value(KafkaSpec.BOOTSTRAP) || versions.detectsBootstrapAutomatically(release))
            && versions.has(Feature.QUORUM_GROWTH)
            && pools.stream().noneMatch(pool -> NameChecks.collidesWithProvisioner(pool.name()));
    if (kept.isDynamic() && versions.has(Feature.GUARDED_EMPTY_DISKS)) {
      return kept.withSafeVoterLists(
          Located.withoutLocations(file.spec().value(KafkaSpec.REFORMAT)));
    }
    return mayGrow ? kept.dynamicIfScalingUp(image) : kept;
  }

  private String podName(PoolWithNodeIds pool, int ordinal) {
    return Pool.objectName(file.name(), pool.name()) + "-" + ordinal;
  }

  private Pool resolvePool(PoolWithNodeIds numbered, Quorum quorum, int brokers) {
    PoolSpec pool = numbered.spec();
    Storage storage = resolveStorage(pool.value(PoolSpec.STORAGE));
    Map<String, String> config =
        NodeOptions.mergeConfigs(file.spec().value(KafkaSpec.CONFIG), pool.value(PoolSpec.CONFIG));
    Replication replication = Replication.of(release, brokers, config);
    Map<String, String> retention = retentionDefaults(
        numbered,
        new BrokerConfig(config, catalogue),
        storage,
        replication.defaultTopicReplicasPerBroker(config, brokers));
    Pool.Resources resources =
        new ResourceResolver(pool, findings).resolve(numbered.roles().contains(Role.BROKER));
    NodeOptions options = new NodeOptions(
        file.name(),
        security,
        listeners,
        quorum,
        numbered.roles(),
        pool.optionalValue(PoolSpec.ZONE),
        storage,
        retention,
        compactionLimits(numbered, storage),
        flushDefaults(numbered, config),
        clientLimits(numbered, resources, config),
        config,
        replication);
    List<ClusterNode> nodes = new ArrayList<>();
    for (int i = 0; i < pool.value(PoolSpec.REPLICAS); i++) {
      int id = numbered.firstNodeId() + i;
      String pod = podName(numbered, i);
      String host = hostNameOf(file, pod);
      nodes.add(new ClusterNode(id, pod, host, options.configForNode(id, pod, host)));
    }
    return new Pool(
        numbered.name(),
        pool,
        Pool.objectName(file.name(), numbered.name()),
        numbered.roles(),
        List.copyOf(nodes),
        storage,
        resolveDeclaredVolumes(pool.value(PoolSpec.STORAGE), storage, nodes),
        replication,
        resources,
        jvmOptions(numbered));
  }

  /** Returns the retention and segment sizes, which reused disks never get. */
  private Map<String, String> retentionDefaults(
      PoolWithNodeIds pool, BrokerConfig config, Storage storage, int partitions) {
    if (!pool.roles().contains(Role.BROKER)
        || !versions.has(Feature.RETENTION_BY_DISK_SIZE)
        || file.spec().existingLogDir().isPresent()) {
      return Map.of();
    }
    Map<String, String> retention =
        DefaultRetention.defaultRetentionProperties(config, storage, partitions);
    return versions.has(Feature.SMALL_SEGMENTS)
        ? DefaultSegmentSize.addTo(retention, config, storage)
        : retention;
  }

  private Map<String, String> compactionLimits(PoolWithNodeIds pool, Storage storage) {
    return pool.roles().contains(Role.BROKER) && versions.has(Feature.BOUNDED_COMPACTION)
        ? CompactionLimits.properties(Quantity.of(storage.size()))
        : Map.of();
  }

  private static Storage resolveStorage(StorageSpec spec) {
    boolean isDeclared = spec.find(StorageSpec.NODES).isPresent();
    return new Storage(
        spec.value(StorageSpec.SIZE).toCanonicalForm(),
        isDeclared ? StorageClass.DECLARED : spec.value(StorageSpec.CLASS),
        spec.value(StorageSpec.VOLUMES),
        spec.optionalValue(StorageSpec.LOG_DIR).orElse(Storage.DEFAULT_DIRECTORY));
  }

  private List<DeclaredVolume> resolveDeclaredVolumes(
      StorageSpec spec, Storage storage, List<ClusterNode> nodes) {
    return new DeclaredVolumeResolver(
            spec,
            file.metadata().effectiveNamespace(),
            storage.pvcTemplateNames(),
            nodes.stream().map(ClusterNode::podName).toList(),
            findings)
        .resolve();
  }

  /**
   * Makes a new cluster sync before it acknowledges, unless the user has chosen a timed flush. A
   * cluster that reuses the disks of a running cluster is not new.
   */
  private Map<String, String> flushDefaults(PoolWithNodeIds pool, Map<String, String> config) {
    boolean syncs = pool.roles().contains(Role.BROKER)
        && versions.has(Feature.SYNC_BEFORE_ACKNOWLEDGING)
        && file.spec().existingLogDir().isEmpty()
        && !config.containsKey("log.flush.scheduler.interval.ms");
    return syncs ? Map.of("log.flush.interval.messages", "1") : Map.of();
  }

  private Map<String, String> clientLimits(
      PoolWithNodeIds pool, Pool.Resources resources, Map<String, String> config) {
    if (!pool.roles().contains(Role.BROKER) || !versions.has(Feature.CLIENT_LIMITS)) {
      return Map.of();
    }
    BrokerConfig declared = new BrokerConfig(config, catalogue);
    ClientLimits limits = new ClientLimits(resources.heapMebibytes(), listeners, declared);
    return versions.has(Feature.LISTENER_LIMITS)
        ? limits.properties()
        : new Defaults10Limits(limits, acceptsTokens()).properties();
  }

  private boolean acceptsTokens() {
    return security.isPresent() && listeners.stream().anyMatch(security.get()::acceptsTokens);
  }

  private List<String> jvmOptions(PoolWithNodeIds pool) {
    List<String> options = new ArrayList<>();
    if (versions.has(Feature.EXIT_ON_OUT_OF_MEMORY)) {
      // Kafka catches the error, and would keep running without the threads that it has hit.
      options.add("-XX:+ExitOnOutOfMemoryError");
    }
    if (versions.has(Feature.JVM_RECOVERY)) {
      options.add(AgentPart.JVM_RECOVERY.enablingOption());
    }
    if (versions.has(Feature.DISK_WATCHDOG)) {
      options.add(AgentPart.DISK_WATCHDOG.enablingOption());
    }
    if (versions.has(Feature.PRODUCER_ID_LIMIT) && pool.roles().contains(Role.BROKER)) {
      options.add(AgentPart.PRODUCER_ID_LIMIT.enablingOption());
    }
    if (versions.has(Feature.PEER_ADDRESSES)) {
      options.add(AgentPart.PEER_ADDRESSES.enablingOption());
      options.add(PeerHostsFile.SHORT_CACHE_OPTION);
    }
    if (versions.has(Feature.PEER_CHECKS)) {
      options.add(AgentPart.PEER_CHECKS.enablingOption());
    }
    if (versions.has(Feature.START_PROGRESS)) {
      options.add(AgentPart.START_PROGRESS.enablingOption());
    }
    if (pool.roles().contains(Role.BROKER) && Cluster.hasSpaceGuard(file.spec(), versions)) {
      options.add(AgentPart.SPACE_GUARD.enablingOption());
    }
    // With older defaults, the option restarts every pod, which brings the defaults that read it.
    if (!file.spec().value(KafkaSpec.AUTOMATIC_RECOVERY)
        && versions.allows(Feature.OPTIONAL_RECOVERY)) {
      options.add(AgentPart.AUTOMATIC_RECOVERY.disablingOption());
    }
    if (pool.roles().contains(Role.BROKER) && acceptsTokens()) {
      options.add(security.get().oauth().get().allowedUrlsJvmOption());
    }
    options.addAll(Located.withoutLocations(pool.spec().value(PoolSpec.JVM_OPTIONS)));
    return List.copyOf(options);
  }
}
