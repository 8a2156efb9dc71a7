package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.NetworkPolicySpec;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A fully resolved Kafka cluster for one environment. The components hold computed values; read
 * fields that need no computation from {@link #spec}.
 *
 * @param file the cluster as declared in kafka.yaml
 * @param defaults the values that kafka.yaml does not set
 * @param agentParts the parts of the agent that the cluster may run; empty for unmodified Kafka
 * @param previous the state that the previous bundle records
 * @param confirmedDeletions the deletions of records that the user confirms in this run
 * @param release the Kafka release
 * @param image the image of every Kafka container
 * @param listeners the listeners, ordered by purpose (brokers, clients, controllers, external),
 *     then with listeners in use first, then by port
 * @param pools the node pools in the order of kafka.yaml
 * @param budgets the PodDisruptionBudgets; each pod is covered by at most one
 * @param topics the declared topics, sorted by name
 * @param groups the config overrides of the declared groups, sorted by name
 * @param security TLS, authentication and authorization; empty for plaintext
 */
public record Cluster(
    KafkaFile file,
    Defaults defaults,
    Set<AgentPart> agentParts,
    PreviousState previous,
    List<Confirmation> confirmedDeletions,
    KafkaRelease release,
    Image image,
    List<Listener> listeners,
    List<Pool> pools,
    List<ResolvedDisruptionBudget> budgets,
    List<Topic> topics,
    Map<String, Map<String, String>> groups,
    Optional<Security> security) {
  public KafkaSpec spec() {
    return file.spec();
  }

  /** Returns false if the cluster runs unmodified Kafka. */
  public boolean hasAgent() {
    return spec().value(KafkaSpec.AGENT);
  }

  /** Returns the parts of the agent that run in a pool's pods. */
  public Set<AgentPart> agentPartsOf(Pool pool) {
    return defaults.agentPartsOf(this, pool);
  }

  /** Returns the cluster's name, which is a valid DNS label. */
  public String name() {
    return file.name();
  }

  /** Returns the namespace of the cluster's objects. */
  public String namespace() {
    return file.metadata().effectiveNamespace();
  }

  /** Returns the directory of this cluster's bundle below the output directory. */
  public String directory() {
    return file.directory();
  }

  /** Returns the user's labels, which are added to every object but not to pods or PVCs. */
  public Map<String, String> labels() {
    return Located.withoutLocations(file.metadata().value(Metadata.LABELS));
  }

  /** Returns the user's annotations, which are added to every object. */
  public Map<String, String> annotations() {
    return Located.withoutLocations(file.metadata().value(Metadata.ANNOTATIONS));
  }

  /** Returns the cluster id that disks are formatted with. */
  public String clusterId() {
    return spec()
        .optionalValue(KafkaSpec.CLUSTER_ID)
        .orElseGet(() -> ClusterIds.derive(namespace(), name(), file.environment()));
  }

  /**
   * Returns the metadata version used for the initial storage format; empty for the release's
   * default.
   */
  public Optional<String> metadataVersion() {
    return spec().optionalValue(KafkaSpec.METADATA_VERSION);
  }

  /**
   * Returns whether the bundle has a ValidatingAdmissionPolicy that rejects changes that would stop
   * the cluster.
   */
  public boolean hasAdmissionPolicy() {
    return spec().value(KafkaSpec.ADMISSION_POLICY);
  }

  /**
   * Returns whether the restarter replaces outdated pods, instead of the StatefulSet controller. It
   * relies on a PodDisruptionBudget to grant evictions.
   */
  public boolean hasRestarter() {
    return spec().value(KafkaSpec.RESTARTER) && !budgets.isEmpty();
  }

  /**
   * Returns whether the restarter deletes backup Jobs that cannot start, even if it replaces no
   * pods.
   */
  public boolean restarterDeletesStuckJobs() {
    return spec().value(KafkaSpec.RESTARTER)
        && backup().filter(Backup::isScheduled).isPresent()
        && defaults.can(Ability.DELETE_STUCK_JOBS);
  }

  /** Returns whether the restarter restarts the Kafka pods after a certificate is renewed. */
  public boolean restartsAfterRenewal() {
    return hasRestarter()
        && security.isPresent()
        && !hasAgent()
        && defaults.can(Ability.RESTART_AFTER_RENEWAL);
  }

  /** Returns whether the bundle contains a Namespace object. */
  public boolean includesNamespaceObject() {
    return spec().value(KafkaSpec.NAMESPACE).value(KafkaSpec.NamespaceSpec.CREATE)
        && defaults.systemNamespaces().stream().noneMatch(namespace()::matches);
  }

  /** Returns the namespaces that may connect to client listeners; empty for every namespace. */
  public List<String> clientNamespaces() {
    return NetworkPolicySpec.Client.distinctNamespacesOf(
        spec().value(KafkaSpec.NETWORK_POLICY).optionalValue(NetworkPolicySpec.CLIENTS));
  }

  public Optional<Backup> backup() {
    return spec().optionalValue(KafkaSpec.BACKUP).map(backup -> new Backup(file));
  }

  public Optional<Metrics> metrics() {
    return spec().optionalValue(KafkaSpec.METRICS).map(Metrics::new);
  }

  /**
   * Returns whether the cluster needs the provisioner. It does if it declares topics, users, groups
   * or quotas, has been scaled up, or has replicas to move.
   */
  public boolean needsProvisioner() {
    return !topics.isEmpty()
        || !groups.isEmpty()
        || !spec().value(KafkaSpec.DEFAULT_QUOTAS).isEmpty()
        || managesUsers()
        || isScaledUp()
        || ReplicaMoves.of(this).needProvisioner()
        || needsProvisionerAfterRestore();
  }

  /** Only the provisioner resumes the retention that a restore has suspended. */
  private boolean needsProvisionerAfterRestore() {
    return backup().isPresent()
        && defaults.can(Ability.RESUME_RETENTION)
        && pools.stream().noneMatch(pool -> NameChecks.collidesWithProvisioner(pool.name()));
  }

  /** Returns whether the provisioner creates or revokes any users. */
  public boolean managesUsers() {
    return revokesUndeclaredUsers()
        || security.filter(each -> !each.users().isEmpty()).isPresent();
  }

  /** Returns whether clients authenticate, and kafka.yaml is the complete list of users. */
  public boolean revokesUndeclaredUsers() {
    return security.filter(Security::usesAuthorizer).isPresent()
        && spec().value(KafkaSpec.PROVISIONER).revokesUndeclaredUsers();
  }

  /** Returns whether the cluster uses a dynamic quorum, which controllers can join at runtime. */
  public boolean hasDynamicQuorum() {
    return nodes().get(0).options().containsKey(Quorum.BOOTSTRAP_SERVERS_PROPERTY);
  }

  /**
   * Returns whether the running cluster has got more controllers or a higher default replication
   * factor. The provisioner then adds replicas to existing topics.
   */
  public boolean isScaledUp() {
    return hasDynamicQuorum() || previous.quorum().isScaledUp() || raisesDefaultReplicationFactor();
  }

  /** Returns whether this change raises the default replication factor of the running cluster. */
  private boolean raisesDefaultReplicationFactor() {
    CommittedQuorumState formed = previous.quorum();
    return defaults.can(Ability.ADD_REPLICAS)
        && formed.voters().containsValue(nodes().get(0).options().get(Quorum.VOTERS_PROPERTY))
        && formed.defaultReplicationFactor()
            < Integer.parseInt(
                brokers().get(0).options().get(Replication.DEFAULT_FACTOR).strip())
        && pools.stream().noneMatch(pool -> NameChecks.collidesWithProvisioner(pool.name()));
  }

  /** Returns whether controllers detect automatically if it is safe to format an empty disk. */
  public boolean detectsBootstrapAutomatically() {
    return agentParts.contains(AgentPart.FORMAT_GUARD);
  }

  /** Returns whether the brokers reject writes before their disks are full. */
  public boolean hasSpaceGuard() {
    return agentParts.contains(AgentPart.SPACE_GUARD);
  }

  /** Returns whether an external listener presents a certificate of its own. */
  public boolean hasListenerCertificate() {
    return listeners.stream()
        .anyMatch(listener -> listener.exposure().flatMap(Exposure::certificate).isPresent());
  }

  /** Returns whether Kafka has certificates, and loads renewed ones without a restart. */
  public boolean reloadsCertificates() {
    return security.isPresent() && agentParts.contains(AgentPart.CERTIFICATE_RELOAD);
  }

  /** Returns whether the pool's pods have replicas that can be behind those of another broker. */
  public boolean replicatesTo(Pool pool) {
    return pool.has(Role.BROKER) && brokers().size() > 1;
  }

  public boolean hasDeclaredVolumes() {
    return pools.stream().anyMatch(pool -> !pool.declaredVolumes().isEmpty());
  }

  public boolean hasExporter() {
    return metrics().flatMap(Metrics::exporterImage).isPresent();
  }

  public boolean hasPasswordUsers() {
    return security.isPresent() && security.get().hasPasswordUsers();
  }

  /** Returns the Kafka nodes of all pools, in order. */
  public List<ClusterNode> nodes() {
    return Pool.nodesOf(pools);
  }

  /** Returns the nodes with the broker role, in order. */
  public List<ClusterNode> brokers() {
    return Pool.nodesOf(pools, Role.BROKER);
  }

  /** Returns the nodes with the controller role, in order. */
  public List<ClusterNode> controllers() {
    return Pool.nodesOf(pools, Role.CONTROLLER);
  }

  /** Returns the listeners opened by a Kafka node with the given roles, in order. */
  public List<Listener> listenersOf(Set<Role> roles) {
    return listeners.stream().filter(listener -> listener.isOpenedBy(roles)).toList();
  }

  /**
   * Returns the listeners with the given purpose, in order. The result can only be empty for the
   * purpose {@code EXTERNAL}.
   */
  public List<Listener> listenersFor(Listener.Purpose purpose) {
    return Listener.withPurpose(listeners, purpose);
  }

  /**
   * Returns the most secure listener with the given purpose, preferring authentication, then TLS.
   */
  public Listener mostSecureListener(Listener.Purpose purpose) {
    return listenersFor(purpose).stream()
        .max(Comparator.comparing(
                (Listener listener) -> listener.authentication() != Authentication.NONE)
            .thenComparing(listener -> security
                .filter(each -> each.authentication() == listener.authentication())
                .isPresent())
            .thenComparing(Listener::isEncrypted))
        .orElseThrow();
  }

  /** Returns the bootstrap host name for clients inside the Kubernetes cluster. */
  public String bootstrapHost() {
    return name() + "-bootstrap" + hostNameSuffix();
  }

  /** Returns the DNS names of brokers and controllers, with wildcards for per-pod names. */
  public List<String> hostNames() {
    String local = "." + namespace();
    List<String> names = new ArrayList<>(List.of(name() + "-bootstrap"));
    for (String service : List.of("*." + name(), name() + "-bootstrap")) {
      names.addAll(List.of(service + hostNameSuffix(), service + local + ".svc", service + local));
    }
    listenersFor(Listener.Purpose.EXTERNAL)
        .forEach(listener -> names.addAll(listener.exposure().orElseThrow().certificateDnsNames()));
    return List.copyOf(new LinkedHashSet<>(names));
  }

  /** Returns the IPv4 addresses of the external listeners that use the cluster's certificate. */
  public List<String> certificateIpAddresses() {
    return listenersFor(Listener.Purpose.EXTERNAL).stream()
        .map(listener -> listener.exposure().orElseThrow())
        .filter(exposure -> exposure.isHostIpAddress() && exposure.certificate().isEmpty())
        .map(Exposure::host)
        .distinct()
        .toList();
  }

  /** Returns the suffix of every pod host name: {@code .<namespace>.svc.<domain>}. */
  private String hostNameSuffix() {
    String host = nodes().get(0).host();
    return host.substring(host.indexOf('.') + 1 + name().length());
  }

  /**
   * Returns whether {@code bootstrap: true} is unsafe after the first start, for lack of the agent.
   */
  public boolean needsAgentToStayBootstrapping() {
    return !hasAgent() && controllers().size() > 1;
  }
}
