package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNSUPPORTED_VERSION;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.LoggingSpec;
import io.github.kafkak3s.compiler.spec.NetworkPolicySpec;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.TargetSpec;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kubernetes.ApiVersions;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves a cluster from kafka.yaml by applying the defaults and computing the node ids, names,
 * addresses, quorum and PodDisruptionBudgets.
 */
public final class ClusterResolver {
  /**
   * The first Kubernetes minor release with ValidatingAdmissionPolicy in
   * admissionregistration.k8s.io/v1.
   */
  private static final int ADMISSION_POLICY_MIN_MINOR = 30;

  private final KafkaFile file;
  private final KafkaSpec spec;

  private final Findings findings;
  private final List<String> notes;
  private final OptionCatalogues catalogues;

  /**
   * Creates a resolver for one cluster.
   *
   * @param catalogues the config properties of each Kafka release, shared by all clusters in a run
   * @param notes receives informational messages
   */
  public ClusterResolver(
      KafkaFile file, OptionCatalogues catalogues, Findings findings, List<String> notes) {
    this.file = file;
    this.spec = file.spec();
    this.catalogues = catalogues;
    this.findings = findings;
    this.notes = notes;
  }

  /** Resolves a cluster that has no previous bundle. Returns empty if an error was reported. */
  public static Optional<Cluster> resolve(
      KafkaFile file, OptionCatalogues catalogues, Findings findings, List<String> notes) {
    return new ClusterResolver(file, catalogues, findings, notes)
        .resolve(Defaults.NEWEST, PreviousState.NONE, List.of());
  }

  /** Returns the cluster, or empty if an error was reported. */
  public Optional<Cluster> resolve(
      Defaults defaults, PreviousState previous, List<Confirmation> confirmedDeletions) {
    int earlierErrors = findings.errorCount();
    Optional<KafkaRelease> known = resolveRelease();
    List<Listener> listeners = new ListenerResolver(spec, findings).resolve();
    new NameChecks(previous.quorum().isScaledUp(), findings).check(file);
    if (known.isEmpty()) {
      return Optional.empty();
    }
    KafkaRelease release = known.get();
    Optional<Image> image = ImageResolver.resolve(spec.value(KafkaSpec.IMAGE), release, findings);
    KafkaRelease running = ImageResolver.releaseInImage(spec.value(KafkaSpec.IMAGE), release);
    OptionCatalogue catalogue = catalogues.of(running);
    OptionChecks checks = new OptionChecks(catalogue, listeners, findings);
    checks.check(spec.value(KafkaSpec.CONFIG));
    for (Located<PoolSpec> pool : spec.value(KafkaSpec.NODE_POOLS).values()) {
      checks.check(pool.value().value(PoolSpec.CONFIG));
    }
    int javaVersion = image.map(Image::javaVersion).orElse(0);
    TlsAlgorithmChecks.checkEachPool(spec, listeners, javaVersion, previous, findings);
    Optional<Security> security =
        new SecurityResolver(spec, file.name(), running, findings).resolve();
    security.ifPresent(
        each -> new ReservedPrincipals(spec, file.name(), findings).check(each, listeners));
    String reference = image.map(Image::reference).orElse("");
    Set<AgentPart> agentParts = AgentParts.resolve(spec, release, defaults);
    List<Pool> resolved = new PoolResolver(
            file,
            defaults,
            agentParts,
            previous.quorum(),
            release,
            catalogue,
            listeners,
            security,
            findings)
        .resolve(reference);
    new ExposureResolver(spec, findings).checkExternalPorts(listeners, resolved);
    rejectUnknownPodsInReformat(resolved);
    if (agentParts.contains(AgentPart.FORMAT_GUARD)
        && !spec.value(KafkaSpec.REFORMAT).isEmpty()) {
      notes.add(
          "spec.reformat no longer has any effect, so you can remove it. A controller with an "
              + "empty disk now rejoins the running cluster automatically");
    }
    spec.existingLogDir().ifPresent(logDir -> rejectNewClusterOnOldDisks(logDir.location()));
    spec.find(KafkaSpec.CLUSTER_ID).ifPresent(this::checkClusterId);
    if (resolved.isEmpty() || image.isEmpty()) {
      return Optional.empty();
    }
    List<String> budgetNotes = new ArrayList<>();
    List<ResolvedDisruptionBudget> budgets =
        new BudgetResolver(spec, resolved, findings, budgetNotes).resolve(file.name());
    List<Topic> topics = spec.value(KafkaSpec.TOPICS).isEmpty()
        ? List.of()
        : new TopicResolver(spec, catalogue, resolved, findings).resolve();
    Cluster cluster = new Cluster(
        file,
        defaults,
        agentParts,
        previous,
        confirmedDeletions,
        release,
        image.get(),
        listeners,
        resolved,
        budgets,
        topics,
        new GroupResolver(catalogue, resolved, findings).resolve(spec),
        security);
    checkPassThroughFields(cluster);
    if (security.isPresent() && !cluster.brokers().isEmpty()) {
      BrokerConfig broker = new BrokerConfig(cluster.brokers().get(0).options(), catalogue);
      new QuotaChecks(cluster, broker, findings).check(security.get());
    }
    if (!cluster.hasAgent()) {
      new AgentChecks(cluster, findings).check();
      new ScaledQuorumChecks(cluster, findings).check();
    }
    ServiceMeshCheck.check(cluster, findings);
    new DrainChecks(cluster, findings, notes).check();
    notes.addAll(budgetNotes);
    if (spec.value(KafkaSpec.RESTARTER)
        && !cluster.hasRestarter()
        && cluster.nodes().size() > 1) {
      notes.add(
          "spec.restarter has no effect on updates, because the cluster has no PodDisruptionBudget. "
              + "Kubernetes restarts the pods of each node pool independently of the other pools");
    }
    return findings.errorCount() > earlierErrors ? Optional.empty() : Optional.of(cluster);
  }

  /** Validates the kafka.yaml fields that are used as they are written. */
  private void checkPassThroughFields(Cluster cluster) {
    checkMetadataVersion(cluster.release());
    checkLogging(cluster.release());
    checkAdmissionPolicy();
    NetworkPolicySpec policy = spec.value(KafkaSpec.NETWORK_POLICY);
    if (policy.find(NetworkPolicySpec.CLIENTS).isPresent()
        && cluster.clientNamespaces().isEmpty()) {
      findings.add(
          MISSING_FIELD,
          policy.get(NetworkPolicySpec.CLIENTS).location(),
          "networkPolicy.clients is empty, so no client could connect",
          "add a namespace, or remove networkPolicy to allow every namespace");
    }
    if (spec.find(KafkaSpec.METRICS).isPresent()) {
      new MetricsResolver(findings).check(spec.get(KafkaSpec.METRICS), cluster.listeners());
    }
    new BackupChecks(cluster, findings).check();
    notes.addAll(RegistryNotes.of(cluster));
    noteUserBlockedByNetworkPolicy(cluster);
    if (spec.value(KafkaSpec.NAMESPACE).value(KafkaSpec.NamespaceSpec.CREATE)
        && !cluster.includesNamespaceObject()) {
      notes.add("the Namespace \"%s\" is not generated, because it belongs to Kubernetes"
          .formatted(cluster.namespace()));
    }
    if (spec.value(KafkaSpec.STOPPED)) {
      notes.add("spec.stopped is true, so the cluster runs no pods but keeps its volumes. To start "
          + "the cluster, remove spec.stopped");
    }
  }

  private Optional<KafkaRelease> resolveRelease() {
    String version = spec.value(KafkaSpec.VERSION);
    Optional<KafkaRelease> release = KafkaReleases.find(version);
    if (release.isEmpty()) {
      findings.add(
          UNSUPPORTED_VERSION,
          spec.get(KafkaSpec.VERSION).location(),
          "Kafka %s is not supported. The supported releases are %s"
              .formatted(version, KafkaReleases.describeSupportedRanges()),
          "set spec.version to " + KafkaReleases.suggestionFor(version).version());
    } else if (!release.get().hasExactCatalogue()) {
      findings.add(new Finding(
          UNSUPPORTED_VERSION,
          Severity.INFO,
          spec.get(KafkaSpec.VERSION).location(),
          ("Kafka %s is newer than this plugin, so the plugin checks your config properties "
                  + "against those of Kafka %s")
              .formatted(version, release.get().catalogueVersion()),
          "make sure that an image for this Kafka version exists, because the plugin does not "
              + "check that"));
    }
    return release;
  }

  private void checkMetadataVersion(KafkaRelease release) {
    spec.find(KafkaSpec.METADATA_VERSION)
        .ifPresent(written -> MetadataVersions.findProblem(release, written.value())
            .ifPresent(problem -> findings.add(WRONG_TYPE, written.location(), problem, "")));
  }

  private void checkAdmissionPolicy() {
    Located<Boolean> policy = spec.get(KafkaSpec.ADMISSION_POLICY);
    spec.find(KafkaSpec.TARGET)
        .flatMap(target -> target.value().find(TargetSpec.KUBERNETES))
        .filter(version -> policy.value()
            && ApiVersions.parseMinorVersion(version.value()).orElse(ADMISSION_POLICY_MIN_MINOR)
                < ADMISSION_POLICY_MIN_MINOR)
        .ifPresent(version -> findings.add(
            UNSUPPORTED_VERSION,
            policy.location(),
            ("Kubernetes %s does not support ValidatingAdmissionPolicy, so the API server would "
                    + "reject the generated policy")
                .formatted(version.value()),
            ("remove spec.validatingAdmissionPolicy. To keep the policy, upgrade Kubernetes to "
                    + "1.%s or later and update spec.target.kubernetes")
                .formatted(ADMISSION_POLICY_MIN_MINOR)));
  }

  private void checkClusterId(Located<String> clusterId) {
    Optional<String> problem = ClusterIds.findProblem(clusterId.value());
    if (problem.isPresent()) {
      findings.add(
          CompilerRules.CLUSTER_ID_INVALID,
          clusterId.location(),
          "the cluster id \"%s\" %s"
              .formatted(Texts.shortenForDisplay(clusterId.value()), problem.get()),
          "remove clusterId so that the plugin derives an id, or create an id with "
              + "\"kafka-storage.sh random-uuid\"");
    }
  }

  /**
   * Reports an error if kafka.yaml would form a new cluster on existing volumes. The brokers would
   * rename every partition directory that the new cluster's metadata does not list to
   * {@code *-stray}.
   */
  private void rejectNewClusterOnOldDisks(SourceLocation logDir) {
    if (spec.find(KafkaSpec.CLUSTER_ID).isEmpty()) {
      findings.add(
          InputRules.NEW_CLUSTER_ON_OLD_DISKS,
          logDir,
          "storage.logDir is set to reuse existing disks, but spec.clusterId is missing. Kafka "
              + "would not start, because the disks store a different cluster id",
          "set clusterId to the cluster.id in meta.properties on the disks. If the disks are "
              + "new, remove logDir instead");
    }
    if (spec.value(KafkaSpec.BOOTSTRAP)) {
      findings.add(
          InputRules.NEW_CLUSTER_ON_OLD_DISKS,
          logDir,
          "storage.logDir is set to reuse existing disks, but spec.bootstrap is true. "
              + "Controllers with empty disks would form a new cluster without the existing topics",
          "set \"bootstrap: false\", because the cluster has already formed. If the disks are "
              + "new, remove logDir instead");
    }
  }

  private void rejectUnknownPodsInReformat(List<Pool> pools) {
    if (pools.isEmpty() || spec.value(KafkaSpec.REFORMAT).isEmpty()) {
      return;
    }
    List<String> pods = Pool.nodesOf(pools).stream().map(ClusterNode::podName).toList();
    for (Located<String> pod : spec.value(KafkaSpec.REFORMAT)) {
      if (!pods.contains(pod.value())) {
        findings.add(
            WRONG_TYPE,
            pod.location(),
            "spec.reformat lists \"%s\", which is not a pod of this cluster".formatted(pod.value()),
            NearestName.didYouMeanHint(pod.value(), pods));
      }
    }
  }

  private void checkLogging(KafkaRelease release) {
    LoggingSpec logging = spec.value(KafkaSpec.LOGGING);
    if (logging.isJson() && !release.isAtLeast(Threshold.LOG4J2)) {
      findings.add(
          UNSUPPORTED_VERSION,
          logging.get(LoggingSpec.FORMAT).location(),
          "Kafka %s cannot write its logs as JSON, because it uses log4j 1, which has no JSON layout"
              .formatted(release.version()),
          "remove spec.logging.format, or upgrade to Kafka 4.0 or later");
    }
  }

  /**
   * Adds a note if the NetworkPolicy would block a user's application. If a user has no
   * {@code namespace}, its application is assumed to run in Kafka's namespace. The check skips
   * super users, who are usually people, and clusters with external listeners.
   */
  private void noteUserBlockedByNetworkPolicy(Cluster cluster) {
    if (cluster.clientNamespaces().isEmpty()
        || cluster.clientNamespaces().contains(cluster.namespace())
        || !cluster.listenersFor(Listener.Purpose.EXTERNAL).isEmpty()) {
      return;
    }
    spec.value(KafkaSpec.USERS).entrySet().stream()
        .filter(user -> {
          UserSpec written = user.getValue().value();
          return written.find(UserSpec.NAMESPACE).isEmpty()
              && written.find(UserSpec.STATE).isEmpty()
              && !written.value(UserSpec.SUPER_USER);
        })
        .findFirst()
        .ifPresent(user -> notes.add(
            ("the NetworkPolicy blocks clients in namespace \"%1$s\", where the application "
                    + "of user \"%2$s\" is assumed to run. If the application runs there, add "
                    + "\"%1$s\" to networkPolicy.clients. Otherwise, set users.%2$s.namespace")
                .formatted(cluster.namespace(), user.getKey())));
  }
}
