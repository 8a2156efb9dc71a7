package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.StorageSpec;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Resolves the node pools: node ids, names, addresses, the quorum and each node's Kafka config. */
record PoolResolver(
    KafkaFile file,
    Defaults defaults,
    Set<AgentPart> agentParts,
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
        (!file.spec().value(KafkaSpec.BOOTSTRAP) || agentParts.contains(AgentPart.FORMAT_GUARD))
            && defaults.can(Ability.ADD_CONTROLLERS)
            && pools.stream().noneMatch(pool -> NameChecks.collidesWithProvisioner(pool.name()));
    if (kept.isDynamic()
        && !file.spec().value(KafkaSpec.AGENT)
        && defaults.can(Ability.REFORMAT_FIRST_CONTROLLER)) {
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

    Pool.Resources resources =
        new ResourceResolver(pool, findings).resolve(numbered.roles().contains(Role.BROKER));
    Map<String, String> brokerDefaults = numbered.roles().contains(Role.BROKER)
        ? brokerDefaults(
            config, resources, storage, replication.defaultTopicReplicasPerBroker(config, brokers))
        : Map.of();
    NodeOptions options = new NodeOptions(
        file.name(),
        security,
        listeners,
        quorum,
        numbered.roles(),
        pool.optionalValue(PoolSpec.ZONE),
        storage,
        brokerDefaults,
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

  private Map<String, String> brokerDefaults(
      Map<String, String> config, Pool.Resources resources, Storage storage, int partitions) {
    BrokerConfig declared = new BrokerConfig(config, catalogue);
    BrokerDefaults broker = new BrokerDefaults(
        declared,
        new ClientLimits(resources.heapMebibytes(), listeners, declared),
        storage,
        partitions,
        file.spec().existingLogDir().isPresent(),
        acceptsTokens());
    Map<String, String> properties = new LinkedHashMap<>();
    defaults.brokerProperties(broker).forEach(properties::putAll);
    return properties;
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

  private boolean acceptsTokens() {
    return security.isPresent() && listeners.stream().anyMatch(security.get()::acceptsTokens);
  }

  private List<String> jvmOptions(PoolWithNodeIds pool) {
    List<String> options = new ArrayList<>();

    if (pool.roles().contains(Role.BROKER) && acceptsTokens()) {
      options.add(security.get().oauth().get().allowedUrlsJvmOption());
    }
    options.addAll(Located.withoutLocations(pool.spec().value(PoolSpec.JVM_OPTIONS)));
    return List.copyOf(options);
  }
}
