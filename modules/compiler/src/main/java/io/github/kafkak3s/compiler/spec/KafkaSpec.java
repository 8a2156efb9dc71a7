package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The {@code spec} section of kafka.yaml. */
public final class KafkaSpec extends SpecSection<KafkaSpec> {
  static final SectionType<KafkaSpec> SECTION_TYPE =
      new SectionType<>("the cluster", KafkaSpec::new);

  public static final Field<KafkaSpec, String> VERSION = SECTION_TYPE.required(
      "version",
      ValueTypes.text("a Kafka release such as 4.3.1", "[0-9]+(?:\\.[0-9]+)*"),
      "The Kafka version to run.");
  public static final Field<KafkaSpec, String> METADATA_VERSION = SECTION_TYPE.optional(
      "metadataVersion",
      ValueTypes.text("a metadata version such as 4.3-IV0 or 4.3", "[0-9]+\\.[0-9]+(?:-IV[0-9]+)?"),
      "the default of the Kafka release",
      "The `metadata.version` for newly formatted disks. If the cluster has a provisioner (it has"
          + " `topics` or `users`, or was scaled), the running cluster is also upgraded to this"
          + " version, **which cannot be undone**. Otherwise, disks that are already formatted keep"
          + " their version.");
  public static final Field<KafkaSpec, String> CLUSTER_ID = SECTION_TYPE.optional(
      "clusterId",
      ValueTypes.text(),
      "derived from namespace, name and environment",
      "The cluster id that disks are formatted with: 16 bytes in base64url (22 characters)."
          + " `init` generates a random id. It must never change.");
  public static final Field<KafkaSpec, Boolean> BOOTSTRAP = SECTION_TYPE.optional(
      "bootstrap",
      ValueTypes.bool(),
      true,
      "true",
      "Whether controllers with empty disks may form a new cluster. If false, they can still join"
          + " a running cluster but never start a new one, even if all disks are lost. Before"
          + " Kafka 4.1, or without the agent, set it to false once the cluster has formed; otherwise two of three"
          + " controllers, if their disks are empty, could elect a leader and erase the metadata."
          + " If a pool has only brokers, set it to false on later versions too.");
  public static final Field<KafkaSpec, List<Located<String>>> REFORMAT = SECTION_TYPE.optional(
      "reformat",
      ValueTypes.listOf(FieldTypes.DNS_LABEL),
      List.of(),
      "none",
      "The pods that may format an empty disk even though `bootstrap` is false. Only needed"
          + " before Kafka 4.1, or without the agent.");
  public static final Field<KafkaSpec, String> CLUSTER_DOMAIN = SECTION_TYPE.optional(
      "clusterDomain",
      FieldTypes.DNS_NAME,
      "cluster.local",
      "cluster.local",
      "The DNS domain of the Kubernetes cluster.");
  public static final Field<KafkaSpec, ImageSpec> IMAGE = SECTION_TYPE.optional(
      "image",
      ImageSpec.SECTION_TYPE,
      "docker.io/apache/kafka, tagged with `spec.version`",
      "The image of every Kafka container.");
  public static final Field<KafkaSpec, Map<String, Option>> CONFIG = SECTION_TYPE.optional(
      "config",
      FieldTypes.CONFIG_PROPERTIES,
      Map.of(),
      "none",
      "Kafka config properties for all brokers and controllers, validated against the Kafka"
          + " version. Replication defaults are derived from the broker count, and the default"
          + " retention and segment sizes from the volume size.");
  public static final Field<KafkaSpec, LoggingSpec> LOGGING = SECTION_TYPE.optional(
      "logging", LoggingSpec.SECTION_TYPE, "INFO", "Log levels and log format.");
  public static final Field<KafkaSpec, String> RESTART = SECTION_TYPE.optional(
      "restart",
      ValueTypes.text(),
      "none",
      "An arbitrary string. Changing it triggers a rolling restart of all pods, like `kubectl"
          + " rollout restart` but through a Git commit. It upgrades nothing.");
  public static final Field<KafkaSpec, Boolean> AUTOMATIC_UPGRADES = SECTION_TYPE.optional(
      "automaticUpgrades",
      ValueTypes.bool(),
      true,
      "true",
      "Whether `generate` upgrades the programs and pod defaults that a change restarts anyway. If"
          + " false, only the goal `upgrade` does.");
  public static final Field<KafkaSpec, Boolean> AGENT = SECTION_TYPE.optional(
      "agent",
      ValueTypes.bool(),
      true,
      "true",
      "Whether the plugin's agent runs in Kafka's JVM. If false, the pods run unmodified Kafka, and"
          + " some failures lose records or need an administrator. Changing this field restarts the"
          + " pods. See [unmodified-kafka.md](unmodified-kafka.md).");
  public static final Field<KafkaSpec, Boolean> AUTOMATIC_RECOVERY = SECTION_TYPE.optional(
      "automaticRecovery",
      ValueTypes.bool(),
      true,
      "true",
      "Needs the agent. Whether it may elect partition leaders after an outage, and restart"
          + " Kafka if its disk hangs, its heap stays full or its clock steps back. If false, these"
          + " failures need an administrator. The guards against erasing records stay on, as do the"
          + " reports. Changing this field restarts the pods.");

  public static final Field<KafkaSpec, Boolean> REJECT_WRITES_ON_FULL_DISKS = SECTION_TYPE.optional(
      "rejectWritesOnFullDisks",
      ValueTypes.bool(),
      true,
      "true",
      "Needs the agent. Whether brokers reject produce requests while their disks are almost full."
          + " Otherwise, a broker exits when its disk is full. Changing this field restarts the"
          + " brokers.");

  public static final Field<KafkaSpec, Boolean> RESTARTER = SECTION_TYPE.optional(
      "restarter",
      ValueTypes.bool(),
      false,
      "false",
      "Whether to deploy the restarter, which replaces one pod at a time across all pools, and only"
          + " while all other pods are ready. Its pod may evict and delete the Kafka pods through"
          + " the Kubernetes API. Changing this field restarts no pod. Updates need a"
          + " PodDisruptionBudget. With `backup`, it may also delete Jobs that cannot start."
          + " See [rolling-updates.md](rolling-updates.md).");
  public static final Field<KafkaSpec, Boolean> STOPPED = SECTION_TYPE.optional(
      "stopped",
      ValueTypes.bool(),
      false,
      "false",
      "Set to `true` to scale all pods to zero, for example overnight. PVCs and volumes are"
          + " kept. Remove it to start the cluster again.");
  public static final Field<KafkaSpec, Map<String, Located<PoolSpec>>> NODE_POOLS =
      SECTION_TYPE.required(
          "nodePools",
          ValueTypes.mapOf(FieldTypes.DNS_LABEL, PoolSpec.SECTION_TYPE),
          "Groups of brokers and controllers, by name. Each pool becomes a StatefulSet named"
              + " `<cluster>-<pool>`, or `<cluster>` if the pool has the cluster's name.");
  public static final Field<KafkaSpec, List<Located<String>>> DRAIN = SECTION_TYPE.optional(
      "drain",
      ValueTypes.listOf(FieldTypes.DNS_LABEL),
      List.of(),
      "none",
      "The broker pods whose replicas are moved to the other brokers. Drain a broker before you"
          + " remove it or discard its disk. See [scaling.md](scaling.md).");
  public static final Field<KafkaSpec, ProvisionerSpec> PROVISIONER = SECTION_TYPE.optional(
      "provisioner",
      ProvisionerSpec.SECTION_TYPE,
      "undeclared users keep their access",
      "Revokes undeclared users, or pauses corrections. See [security.md](security.md) and [topics.md](topics.md).");
  public static final Field<KafkaSpec, RebalanceSpec> REBALANCE = SECTION_TYPE.optional(
      "rebalance",
      RebalanceSpec.SECTION_TYPE,
      "`{throttle: 50Mi}`",
      "Throttles the copying of replicas when brokers are added or drained, or when a replication"
          + " factor is increased.");
  public static final Field<KafkaSpec, Map<String, Located<ListenerSpec>>> LISTENERS =
      SECTION_TYPE.optional(
          "listeners",
          ValueTypes.mapOf(FieldTypes.LISTENER_NAME, ListenerSpec.SECTION_TYPE),
          Map.of(),
          "REPLICATION 9091, CLIENT 9092, CONTROLLER 9093",
          "The Kafka listeners, by name. If no listener is declared for brokers, for clients or"
              + " for controllers, a default listener is added for that purpose.");
  public static final Field<KafkaSpec, TlsSpec> TLS = SECTION_TYPE.optional(
      "tls",
      TlsSpec.SECTION_TYPE,
      "plaintext",
      "The certificate of the brokers and controllers. Setting it enables TLS on all"
          + " listeners and mutual TLS between Kafka nodes. Decide on TLS before the first"
          + " deployment.");
  public static final Field<KafkaSpec, Authentication> AUTHENTICATION = SECTION_TYPE.optional(
      "authentication",
      ValueTypes.choice(Authentication.values()),
      Authentication.NONE,
      "none",
      "How clients authenticate: `scram-sha-512` (user name and password), `mutual-tls`"
          + " (client certificate), `oauth` (tokens from a provider such as Keycloak) or `none`."
          + " Authentication requires `tls` and enables the authorizer, so clients get only the"
          + " permissions declared under `users`.");
  public static final Field<KafkaSpec, OAuthSpec> OAUTH = SECTION_TYPE.optional(
      "oauth",
      OAuthSpec.SECTION_TYPE,
      "none",
      "Needs the agent. The OpenID Connect provider for token authentication. With"
          + " `authentication: oauth`, clients must use tokens; with `scram-sha-512`, they can use"
          + " tokens or passwords. Brokers do not start while the provider is unreachable.");
  public static final Field<KafkaSpec, Map<String, Located<TopicSpec>>> TOPICS =
      SECTION_TYPE.optional(
          "topics",
          ValueTypes.mapOf(TopicSpec.NAME, TopicSpec.SECTION_TYPE),
          Map.of(),
          "none",
          "The topics to create and update in the running cluster, by name. Undeclared topics"
              + " are left unchanged.");
  public static final Field<KafkaSpec, Map<String, Located<UserSpec>>> USERS =
      SECTION_TYPE.optional(
          "users",
          ValueTypes.mapOf(UserSpec.NAME, UserSpec.SECTION_TYPE),
          Map.of(),
          "none",
          "The users to create and update in the running cluster, with their ACLs and quotas,"
              + " by name.");
  public static final Field<KafkaSpec, Map<String, Located<Integer>>> DEFAULT_QUOTAS =
      SECTION_TYPE.optional(
          "defaultQuotas",
          QuotaType.BY_NAME,
          Map.of(),
          "none",
          "The quotas of each user that does not set them itself, such as `{producer_byte_rate: 10Mi}`."
              + " Requires `authentication`. The bundle's own programs are exempt.");

  public static final Field<KafkaSpec, Map<String, Located<GroupSpec>>> GROUPS =
      SECTION_TYPE.optional(
          "groups",
          ValueTypes.mapOf(GroupSpec.NAME, GroupSpec.SECTION_TYPE),
          Map.of(),
          "none",
          "The settings of consumer, share and streams groups, by group id. Requires Kafka 4.0 or"
              + " later. Undeclared groups are left unchanged.");

  public static final Field<KafkaSpec, BackupSpec> BACKUP = SECTION_TYPE.optional(
      "backup",
      BackupSpec.SECTION_TYPE,
      "none",
      "Scheduled backups of topics and consumer group offsets: see [backup.md](backup.md).");
  public static final Field<KafkaSpec, RestoreSpec> RESTORE = SECTION_TYPE.optional(
      "restore",
      RestoreSpec.SECTION_TYPE,
      "none",
      "Runs a one-time restore of missing topics from `backup.repository`. Remove this section"
          + " after the restore.");
  public static final Field<KafkaSpec, NamespaceSpec> NAMESPACE = SECTION_TYPE.optional(
      "namespace",
      NamespaceSpec.SECTION_TYPE,
      "`{create: true}`",
      "Controls whether the Namespace object is generated.");
  public static final Field<KafkaSpec, NetworkPolicySpec> NETWORK_POLICY = SECTION_TYPE.optional(
      "networkPolicy",
      NetworkPolicySpec.SECTION_TYPE,
      "every namespace may connect to client listeners",
      "The pods that may connect to the client listeners. The inter-broker and"
          + " controller listeners only accept the cluster's own pods.");
  public static final Field<KafkaSpec, ServiceMesh> SERVICE_MESH = SECTION_TYPE.optional(
      "serviceMesh",
      ValueTypes.choice(ServiceMesh.values()),
      ServiceMesh.INHERIT,
      "inherit",
      "With `exclude`, all generated pods opt out of Istio and Linkerd. With `inherit`, the namespace"
          + " decides. Changing this field restarts the pods. See"
          + " [Service meshes](network-policies.md#service-meshes).");
  public static final Field<KafkaSpec, MetricsSpec> METRICS = SECTION_TYPE.optional(
      "metrics",
      MetricsSpec.SECTION_TYPE,
      "none",
      "Prometheus metrics. `metrics: {}` deploys an exporter with default settings.");
  public static final Field<KafkaSpec, DisruptionBudgetSpec> BUDGET = SECTION_TYPE.optional(
      "podDisruptionBudget",
      DisruptionBudgetSpec.TYPE,
      DisruptionBudgetSpec.AUTO,
      "auto",
      "The number of pods that `kubectl drain` may evict at a time. `auto` computes it from the"
          + " replication factors, min.insync.replicas and the quorum size; `none` generates no"
          + " PodDisruptionBudget.");
  public static final Field<KafkaSpec, Boolean> ADMISSION_POLICY = SECTION_TYPE.optional(
      "validatingAdmissionPolicy",
      ValueTypes.bool(),
      false,
      "false",
      "Whether to generate a ValidatingAdmissionPolicy that blocks changes that would stop"
          + " the cluster or delete its records: removing pods (for example with `git revert` or"
          + " `kubectl scale`) and deleting the Namespace, StatefulSets or PVCs. Requires"
          + " Kubernetes 1.30 or later and permission to create cluster-scoped objects. See"
          + " [protection.md](protection.md).");
  public static final Field<KafkaSpec, TargetSpec> TARGET = SECTION_TYPE.optional(
      "target",
      TargetSpec.SECTION_TYPE,
      "unknown",
      "Describes the K3s cluster that Kafka is deployed to. Used by lint and by `expose`.");
  public static final Field<KafkaSpec, GuaranteesSpec> GUARANTEES = SECTION_TYPE.optional(
      "guarantees",
      GuaranteesSpec.SECTION_TYPE,
      "none",
      "The Kubernetes node or zone failures that the cluster must tolerate. Lint verifies"
          + " this for every possible placement of replicas and pods (KK3508).");
  public static final Field<KafkaSpec, LintSpec> LINT = SECTION_TYPE.optional(
      "lint",
      LintSpec.SECTION_TYPE,
      "errors fail the build",
      "Rule severity overrides, and the severity that fails the build. Only used by lint.");
  public static final Field<KafkaSpec, List<Located<PatchSpec>>> PATCHES = SECTION_TYPE.optional(
      "patches",
      ValueTypes.listOf(PatchSpec.SECTION_TYPE),
      List.of(),
      "none",
      "JSON patches for generated objects. Use them for settings that have no field in"
          + " kafka.yaml.");
  public static final Field<KafkaSpec, List<Located<String>>> EXTRA_MANIFESTS =
      SECTION_TYPE.optional(
          "extraManifests",
          ValueTypes.listOf(ValueTypes.text()),
          List.of(),
          "none",
          "Glob patterns (`*`, `**`, `?`) for additional manifests, relative to kafka.yaml."
              + " Matching files are copied into the bundle and listed in its kustomization.");

  private KafkaSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns the name of the first pool with the given role. */
  public Optional<String> firstPoolWithRole(Role role) {
    for (Map.Entry<String, Located<PoolSpec>> pool : value(NODE_POOLS).entrySet()) {
      if (Located.withoutLocations(pool.getValue().value().roles().value()).contains(role)) {
        return Optional.of(pool.getKey());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the first {@code logDir}, which is set when volumes of another installation are reused.
   */
  public Optional<Located<String>> existingLogDir() {
    return value(NODE_POOLS).values().stream()
        .flatMap(pool -> pool.value().value(PoolSpec.STORAGE).find(StorageSpec.LOG_DIR).stream())
        .findFirst();
  }

  /** Returns the names of the objects that patches target, without any hash suffix. */
  public Set<String> patchedNames() {
    return value(PATCHES).stream()
        .map(patch -> patch.value().value(PatchSpec.TARGET).value(PatchSpec.Target.NAME))
        .collect(Collectors.toSet());
  }

  /** The {@code namespace} section, which controls whether the Namespace object is generated. */
  public static final class NamespaceSpec extends SpecSection<NamespaceSpec> {
    private static final SectionType<NamespaceSpec> SECTION_TYPE =
        new SectionType<>("the Namespace object", NamespaceSpec::new);

    public static final Field<NamespaceSpec, Boolean> CREATE = SECTION_TYPE.optional(
        "create",
        ValueTypes.bool(),
        true,
        "true",
        "Whether to generate the Namespace. Set it to false if the namespace is shared or"
            + " you lack permission to create it. `default` and `kube-*` are never generated.");

    private NamespaceSpec(ParsedEntries values) {
      super(values);
    }
  }
}
