package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.Readiness;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The fault-tolerance proof of one Kafka cluster. For each guarantee and type of failure, it gives
 * the smallest failure that breaks the guarantee under any possible placement of replicas and pods.
 * All results are exact, and a result that depends on unknown values is omitted. The results count
 * replicas and voters, so they hold only as far as the {@link #premises} do.
 *
 * @param file the file of the cluster's first workload, or the overlay kustomization that builds
 *     that workload
 * @param cluster the namespace (if specified) and name of that workload, such as
 *     {@code kafka/kafka}
 * @param brokers the number of brokers
 * @param controllers the number of controllers
 * @param unknownRolePods the number of pods with unknown roles
 * @param isForAllTopics whether existing topics get the same replication factor as new topics
 * @param readiness the weakest readiness of any broker, for which updates and drains wait
 * @param needsManualRecovery whether the agent's elections and restarts are turned off
 * @param jwksUrl the OAuth JWKS URL that brokers must reach at startup, or an empty string
 * @param exemptions the reason for each topic that the proof leaves out, by the topic's description
 * @param k3s the parts of K3s that can fail together with a node
 * @param powerCut the result of a power cut of all nodes, or empty if it is unknown
 * @param failover the longest pause of writes after a failure, or empty if it is unknown
 * @param premises the status of each premise
 * @param unprovableReason the reason why no proof is possible; empty if there is a proof
 * @param smallestFailures the smallest failures that break each guarantee, or an empty map if no
 *     proof is possible
 */
public record Proof(
    String file,
    String cluster,
    int brokers,
    int controllers,
    int unknownRolePods,
    boolean isForAllTopics,
    Readiness readiness,
    boolean needsManualRecovery,
    String jwksUrl,
    Map<String, String> exemptions,
    K3sDependencies k3s,
    Optional<PowerCut> powerCut,
    Optional<Duration> failover,
    Premises premises,
    Optional<String> unprovableReason,
    Map<Capability, Map<FailureType, MinimalFailure>> smallestFailures) {
  /**
   * Any failure that stops reads or the quorum also stops writes, so a summary needs only these.
   */
  public static final List<Capability> SUMMARIZED =
      List.of(Capability.WRITES, Capability.DURABILITY);

  static final String MANUAL_RECOVERY_CAVEAT =
      "automatic recovery is off, so writes can stop until an administrator acts: if a disk hangs, a heap"
          + " stays full, a clock steps back, or a node or its disk does not survive a power cut";

  private static final String NEW_TOPICS_ONLY_CAVEAT =
      "this applies only to new topics, so check the replication factor of existing topics";

  private static final String JWKS_URL_PROPERTY = "sasl.oauthbearer.jwks.endpoint.url";

  public Proof {
    smallestFailures = Collections.unmodifiableMap(smallestFailures);
  }

  /** Returns the proofs for a bundle's clusters, assuming that each cluster starts. */
  public static List<Proof> of(ManifestModel bundle) {
    return of(bundle, cluster -> List.of());
  }

  /**
   * Returns the proofs for a bundle's clusters, skipping clusters in ZooKeeper mode.
   *
   * @param findings returns the premises of a cluster that lint's findings put in doubt
   */
  public static List<Proof> of(
      ManifestModel bundle, Function<KafkaCluster, List<PremiseResult>> findings) {
    List<Proof> proofs = new ArrayList<>();
    for (KafkaCluster cluster : bundle.clusters()) {
      if (!cluster.usesZooKeeper()) {
        proofs.add(of(bundle, cluster, findings.apply(cluster)));
      }
    }
    return proofs;
  }

  /**
   * Returns the values that cannot be determined from the manifests and that affect the
   * fault-tolerance proofs, in addition to {@link ManifestModel#unresolvedConstructs}.
   */
  public static List<UnresolvedConstruct> findUnresolvedValues(ManifestModel bundle) {
    Set<UnresolvedConstruct> unknowns = new LinkedHashSet<>();
    for (KafkaCluster cluster : bundle.clusters()) {
      if (!cluster.usesZooKeeper()) {
        unknowns.addAll(new FailureModelReader(bundle, cluster).findUnresolvedValues());
      }
    }
    return List.copyOf(unknowns);
  }

  /** Returns the proof for one cluster in KRaft mode, assuming that it starts. */
  public static Proof of(ManifestModel bundle, KafkaCluster cluster) {
    return of(bundle, cluster, List.of());
  }

  private static Proof of(
      ManifestModel bundle, KafkaCluster cluster, List<PremiseResult> fromFindings) {
    FailureModelReader reader = new FailureModelReader(bundle, cluster);
    PremiseChecks checks = new PremiseChecks(bundle, cluster);
    Optional<PremiseResult> gap = reader.findGap();
    Optional<FailureModel> model = gap.isPresent() ? Optional.empty() : reader.read();
    Map<Capability, Map<FailureType, MinimalFailure>> failures =
        model.map(Proof::computeSmallestFailures).orElse(Map.of());
    Optional<PremiseResult> noModel =
        model.isPresent() ? Optional.empty() : gap.or(() -> Optional.of(checks.tooLarge()));
    boolean areNodesKnown =
        gap.filter(each -> each.premise() == Premise.KNOWN_NODES).isEmpty();
    List<PremiseResult> doubts = new ArrayList<>(fromFindings);
    noModel.ifPresent(each -> doubts.addAll(PremiseChecks.uncheckedBecauseOf(each)));
    if (areNodesKnown) {
      doubts.addAll(checks.checkManifests());
    }
    model.ifPresent(each -> doubts.addAll(checks.checkSearch(each, failures)));
    Workload first = cluster.workloads().get(0);
    return new Proof(
        bundle
            .set()
            .findModifyingKustomization()
            .filter(builder -> !isInSameDirectory(builder, first.object()))
            .orElse(first.object())
            .file(),
        cluster.name(),
        cluster.brokers().size(),
        cluster.controllers().size(),
        cluster.nodesWithUnknownRoles().size(),
        bundle.provisionerStateOf(cluster).replicatesAllTopics(),
        cluster.brokers().stream()
            .map(InSyncProbe::readinessOf)
            .min(Comparator.naturalOrder())
            .orElse(Readiness.UNKNOWN),
        needsManualRecovery(cluster),
        findJwksUrl(cluster),
        reader.exemptions(),
        K3sDependencies.of(cluster, bundle.context().nodes()),
        gap.isPresent() ? Optional.empty() : PowerCut.of(bundle, cluster, reader.createdTopics()),
        areNodesKnown ? new Failover(cluster).pause() : Optional.empty(),
        new Premises(doubts),
        noModel.map(PremiseResult::reason),
        failures);
  }

  static String describeExemption(String topic, String reason) {
    return "%s is exempt from the guarantees: %s".formatted(topic, reason);
  }

  static boolean needsManualRecovery(KafkaCluster cluster) {
    // Third-party manifests never had automatic recovery, so it is not "off" there.
    return cluster.nodes().stream()
        .filter(
            node -> node.workload().object().labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL))
        .anyMatch(node -> node.agent().lacks(AgentPart.AUTOMATIC_RECOVERY));
  }

  private static boolean isInSameDirectory(K8sObject one, K8sObject other) {
    return FileNames.parentDirectory(one.file()).equals(FileNames.parentDirectory(other.file()));
  }

  private static String findJwksUrl(KafkaCluster cluster) {
    return cluster.brokers().stream()
        .flatMap(node -> node.declaredConfig().allProperties().stream())
        .filter(option -> option.isExplicit() && option.name().endsWith(JWKS_URL_PROPERTY))
        .flatMap(option -> option.value().stream())
        .filter(url -> url.startsWith("http"))
        .findFirst()
        .orElse("");
  }

  static Map<Capability, Map<FailureType, MinimalFailure>> computeSmallestFailures(
      FailureModel model) {
    Map<Capability, Map<FailureType, MinimalFailure>> breaks = new EnumMap<>(Capability.class);
    for (Capability promise : Capability.values()) {
      breaks.put(promise, Prover.findSmallestFailures(model, promise));
    }
    return breaks;
  }

  /**
   * Returns the smallest failure of the given type that breaks the given guarantee, or empty if
   * unknown.
   */
  public Optional<MinimalFailure> smallestFailure(Capability promise, FailureType failure) {
    return Optional.ofNullable(smallestFailures.getOrDefault(promise, Map.of()).get(failure));
  }

  /** Returns whether a capability survives a number of failures, and its premises are met. */
  public boolean survives(Capability capability, FailureType type, int failures) {
    return premises.findUnmet(List.of(capability)).isEmpty()
        && smallestFailure(capability, type)
            .filter(smallest -> smallest.toleratedFailures() >= failures)
            .isPresent();
  }

  /**
   * Returns the effect of lint errors on the cluster, such as {@code does not start (KK5001)}, or
   * empty if no error blocks the cluster.
   */
  public Optional<String> blockers() {
    return Optional.of(premises.resultOf(Premise.WORKING_CLUSTER))
        .filter(result -> result.status() == PremiseResult.Status.REFUTED)
        .map(PremiseResult::reason);
  }

  /**
   * Returns the premise that keeps a summary from saying which failures the cluster survives. A
   * capability that does not even survive the loss of a pod needs no premise.
   */
  public Optional<PremiseResult> findUnmetPremise() {
    return premises.findUnmet(claimedCapabilities());
  }

  /** Returns the premises that the summary assumes. */
  public List<PremiseResult> assumptions() {
    return premises.neededBy(claimedCapabilities()).stream()
        .filter(result -> result.status() == PremiseResult.Status.ASSUMED)
        .toList();
  }

  private List<Capability> claimedCapabilities() {
    return SUMMARIZED.stream()
        .filter(capability -> smallestFailure(capability, FailureType.POD)
            .filter(smallest -> smallest.toleratedFailures() < 1)
            .isEmpty())
        .toList();
  }

  /**
   * Describes the smallest failure, such as {@code writes stop when kafka-1 and kafka-2 are down}.
   */
  public String describeFailure(Capability promise, FailureType failure) {
    return smallestFailure(promise, failure).orElseThrow().describe(promise, failure);
  }

  /**
   * Describes the failures that break the cluster, such as {@code writes and reads stop when …}.
   * Adds caveats about existing topics and the OAuth provider if they apply.
   */
  public List<String> describeFailures() {
    List<String> sentences = new ArrayList<>(ProofSentences.describeFailures(smallestFailures));
    if (survives(Capability.WRITES, FailureType.POD, 1)) {
      failover.ifPresent(pause -> sentences.add(
          "after a failure, writes pause for up to about " + Failover.describe(pause)));
    }
    if (brokers > 1
        && !isForAllTopics
        && !smallestFailures.getOrDefault(Capability.WRITES, Map.of()).isEmpty()) {
      sentences.add(NEW_TOPICS_ONLY_CAVEAT);
    }
    exemptions.forEach((topic, reason) -> sentences.add(describeExemption(topic, reason)));
    powerCut.ifPresent(each -> sentences.addAll(each.describe()));
    if (needsManualRecovery) {
      sentences.add(MANUAL_RECOVERY_CAVEAT);
    }
    if (!jwksUrl.isEmpty()) {
      sentences.add("no broker starts while the OAuth token provider is unreachable: " + jwksUrl);
    }
    return List.copyOf(sentences);
  }
}
