package io.github.kafkak3s.operations.status.diagnosis;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.advice.DiskDeletion;
import io.github.kafkak3s.operations.status.diagnosis.agent.AgentProblems;
import io.github.kafkak3s.operations.status.diagnosis.backups.BackupStatus;
import io.github.kafkak3s.operations.status.diagnosis.capacity.CapacityProblems;
import io.github.kafkak3s.operations.status.diagnosis.capacity.DiskBottlenecks;
import io.github.kafkak3s.operations.status.diagnosis.capacity.FullDisks;
import io.github.kafkak3s.operations.status.diagnosis.capacity.StalledDisks;
import io.github.kafkak3s.operations.status.diagnosis.certificates.CertificateProblems;
import io.github.kafkak3s.operations.status.diagnosis.damage.FailingDisks;
import io.github.kafkak3s.operations.status.diagnosis.damage.LoggedDamage;
import io.github.kafkak3s.operations.status.diagnosis.damage.ReportedDamage;
import io.github.kafkak3s.operations.status.diagnosis.kafka.AbandonedPartitions;
import io.github.kafkak3s.operations.status.diagnosis.kafka.FeatureProblems;
import io.github.kafkak3s.operations.status.diagnosis.kafka.FutureTimestamps;
import io.github.kafkak3s.operations.status.diagnosis.kafka.HeldBrokers;
import io.github.kafkak3s.operations.status.diagnosis.kafka.KafkaProblems;
import io.github.kafkak3s.operations.status.diagnosis.kafka.RejectedTimestamps;
import io.github.kafkak3s.operations.status.diagnosis.network.DnsProblems;
import io.github.kafkak3s.operations.status.diagnosis.network.NetworkProblems;
import io.github.kafkak3s.operations.status.diagnosis.network.PodNetworkProblems;
import io.github.kafkak3s.operations.status.diagnosis.nodes.BusyNodeProblems;
import io.github.kafkak3s.operations.status.diagnosis.nodes.ClockProblems;
import io.github.kafkak3s.operations.status.diagnosis.nodes.NodeProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.DeclaredVolumeProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.FencedBrokers;
import io.github.kafkak3s.operations.status.diagnosis.pods.FinalizerProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.MissingPodProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.PodProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.PvcTemplateProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.RecentCrashes;
import io.github.kafkak3s.operations.status.diagnosis.rollout.DriftProblems;
import io.github.kafkak3s.operations.status.diagnosis.rollout.ForgottenSteps;
import io.github.kafkak3s.operations.status.diagnosis.rollout.RestarterProblems;
import io.github.kafkak3s.operations.status.diagnosis.rollout.StaleRevisions;
import io.github.kafkak3s.operations.status.diagnosis.topics.ClientProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.InternalTopicProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.MoveProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.ProvisionMessages;
import io.github.kafkak3s.operations.status.diagnosis.topics.ProvisionProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.SegmentSizes;
import io.github.kafkak3s.operations.status.diagnosis.topics.TopicProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.UnappliedChanges;
import io.github.kafkak3s.operations.status.diagnosis.topics.UserProblems;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the problems of a cluster, subject by subject. {@link Check} relates them to each other.
 */
public final class Diagnosis {
  private final StatusContext context;
  private final ManifestDrift differences;
  private final PendingMoves moves;
  private final Provisioning provisioning;
  private final BackupStatus backups;
  private final MoveProblems moveProblems;
  private final KafkaProblems kafkaProblems;
  private final List<Problem> cpuShortage;
  private final CheckResults results = new CheckResults();

  public Diagnosis(
      StatusContext context,
      ManifestDrift differences,
      PendingMoves moves,
      Provisioning provisioning,
      BackupStatus backups) {
    this.context = context;
    this.differences = differences;
    this.moves = moves;
    this.provisioning = provisioning;
    this.backups = backups;
    moveProblems = new MoveProblems(context, context.kafka(), moves, provisioning);
    kafkaProblems = new KafkaProblems(
        context, context.kafka(), differences, context.controllers(), moveProblems);
    cpuShortage = new BusyNodeProblems(context, context.kafka()).findProblems();
  }

  /** Returns the problems, with causes ordered before their consequences. */
  public List<Problem> findProblems() {
    if (!checkDeployment()) {
      return results.causesFirst();
    }
    checkKubernetesNodes();
    checkNetwork();
    checkDamage();
    checkCertificates();
    checkPods();
    checkRollout();
    checkKafka();
    checkAgents();
    checkProvisioner();
    checkTopicsAndUsers();
    checkClients();
    checkBackups();
    return withOutageError(withDataLossWarnings(results.causesFirst()));
  }

  /** Returns whether the cluster exists, and is not being deleted. */
  private boolean checkDeployment() {
    Optional<Problem> absence = new MissingPodProblems(context)
        .diagnoseTerminatingNamespace()
        .or(this::diagnoseNotDeployed);
    results.put(Check.DEPLOYMENT, absence);
    results.put(Check.FINALIZERS, new FinalizerProblems(context).findProblems());
    return absence.isEmpty();
  }

  private void checkKubernetesNodes() {
    results.put(Check.KUBERNETES_NODES, new NodeProblems(context, context.kafka()).findProblems());
    results.put(Check.CPU_SHORTAGE, cpuShortage);
    ClockProblems clocks = new ClockProblems(context);
    results.put(Check.STOPPED_BY_CLOCK, clocks.diagnoseStoppedNodes());
    results.put(Check.CLOCK_OFFSETS, clocks.diagnoseOffsets());
  }

  private void checkDamage() {
    results.put(Check.FAILING_DISKS, new FailingDisks(context).findProblems());
    results.put(Check.REPORTED_DAMAGE, new ReportedDamage(context).findProblems());
    LoggedDamage logged = new LoggedDamage(context);
    results.put(Check.LOGGED_DAMAGE, logged.diagnoseFailingReads());
    results.put(Check.TRUNCATIONS, logged.diagnoseTruncations());
  }

  private void checkNetwork() {
    NetworkProblems network = new NetworkProblems(context);
    results.put(Check.DNS, new DnsProblems(context).diagnoseDns());
    Optional<Problem> policy = network.diagnoseBlockingPolicy();
    results.put(Check.POLICIES_BETWEEN_PODS, policy);
    if (policy.isEmpty()) {
      results.put(Check.POD_NETWORK, new PodNetworkProblems(context).diagnose());
    }
    results.put(Check.SERVICES, network.diagnoseServices());
  }

  private void checkCertificates() {
    List<Problem> problems = new CertificateProblems(context).findProblems();
    results.put(
        Check.CERTIFICATE_ERRORS, problems.stream().filter(Problem::isError).toList());
    results.put(
        Check.CERTIFICATE_WARNINGS,
        problems.stream().filter(each -> !each.isError()).toList());
  }

  private void checkPods() {
    results.put(Check.MISSING_PODS, diagnoseMissingPods(context.committed().kafkaWorkloads()));
    results.put(Check.KAFKA_PODS, this::diagnoseKafkaPods);
    results.put(
        Check.RECENT_CRASHES,
        earlier ->
            new RecentCrashes(context).findProblems(affectedPods(earlier, Problem::isError)));
    results.put(Check.OTHER_DEPLOYMENTS, diagnoseOtherDeployments());
    results.put(Check.PVC_TEMPLATES, new PvcTemplateProblems(context, differences).findProblems());
    results.put(Check.DECLARED_VOLUMES, new DeclaredVolumeProblems(context).findProblems());
  }

  private void checkRollout() {
    StaleRevisions revisions = new StaleRevisions(context);
    results.put(Check.HELD_UPDATES, revisions.diagnoseHeldUpdates());
    results.put(Check.UPDATES_IN_PROGRESS, revisions.diagnoseUpdatesInProgress());
    DriftProblems drift = new DriftProblems(context, differences);
    results.put(
        Check.DRIFT, earlier -> drift.diagnoseRemainingDrift(earlier).stream().toList());
    results.put(Check.FORGOTTEN_STEPS, new ForgottenSteps(context, differences).findProblems());
    RestarterProblems restarter = new RestarterProblems(context);
    Optional<Problem> failure = restarter.diagnoseRestarter();
    results.put(Check.RESTARTER, failure);
    if (failure.isEmpty()) {
      results.put(
          Check.WAITING_UPDATE,
          earlier -> restarter.diagnoseUpdate(earlier).stream().toList());
    }
  }

  private void checkKafka() {
    results.put(Check.CLIENT_CONNECTION, kafkaProblems.diagnoseClientConnection());
    results.put(Check.MISSING_VOTERS, kafkaProblems.diagnoseMissingVoters());
    results.put(Check.LOST_DISKS, kafkaProblems.diagnoseLostDisks());
    results.put(Check.HELD_BROKERS, new HeldBrokers(context).findProblems());
    results.put(Check.REPEATED_WARNINGS, kafkaProblems.diagnoseRepeatedWarnings());
    results.put(
        Check.FENCED_BROKERS,
        earlier -> new FencedBrokers(context)
            .diagnoseReadyPods(affectedPods(earlier, each -> !each.isInfo())));
    // A pod with an info-level problem is still starting.
    results.put(
        Check.QUORUM_AND_PARTITIONS,
        earlier -> kafkaProblems.findProblems(affectedPods(earlier, Problem::isInfo)));
    results.put(Check.OUT_OF_SYNC_BROKERS, kafkaProblems.diagnoseOutOfSyncBrokers());
    results.put(Check.SLOW_RESPONSE, kafkaProblems.diagnoseSlowResponse());
    results.put(Check.CAPACITY, new CapacityProblems(context).findProblems());
    results.put(Check.HUNG_DISKS, new StalledDisks(context).diagnoseHungDisks());
    results.put(Check.REJECTED_WRITES, new FullDisks(context).diagnoseRejectedWrites());
    Optional<Problem> bottleneck = new DiskBottlenecks(context).diagnose();
    results.put(Check.DISK_BOTTLENECK, bottleneck);
    if (bottleneck.isEmpty()) {
      results.put(Check.SLOW_DISKS, new StalledDisks(context).diagnoseSlowDisks());
      results.put(Check.FREQUENT_SYNCS, new DiskBottlenecks(context).diagnoseFrequentSyncs());
    }
    results.put(Check.REJECTED_TIMESTAMPS, new RejectedTimestamps(context).diagnose());
    results.put(Check.FUTURE_TIMESTAMPS, new FutureTimestamps(context).diagnose());
    AbandonedPartitions abandoned = new AbandonedPartitions(context);
    results.put(Check.FAILED_CLEANERS, abandoned.diagnoseCleaners());
    results.put(
        Check.FAILED_FETCHERS,
        earlier -> abandoned.diagnoseFetchers(affectedPods(earlier, Problem::isError)));
    results.put(Check.OPEN_BOOTSTRAP, kafkaProblems.diagnoseOpenBootstrap());
    results.put(Check.FEATURES, new FeatureProblems(context).diagnoseUnfinishedUpgrade());
  }

  private void checkAgents() {
    AgentProblems agents = new AgentProblems(context);
    results.put(Check.MISSED_HOOKS, agents.diagnoseMissedHooks());
    results.put(Check.FAILING_TASKS, agents.diagnoseFailingTasks());
  }

  private void checkProvisioner() {
    if (!backups.holdsProvisioner()) {
      results.put(Check.PROVISIONER, new ProvisionProblems(context).findProblems());
    }
    UnappliedChanges unapplied = new UnappliedChanges(context, provisioning, backups);
    results.put(Check.PROVISIONER_PASSES, unapplied.diagnoseProvisioner());
    results.put(Check.UNAPPLIED_CHANGES, unapplied.findProblems());
    results.put(Check.CORRECTIONS, unapplied.listCorrections());
  }

  private void checkTopicsAndUsers() {
    TopicProblems topics = new TopicProblems(context, provisioning, moves, backups);
    UserProblems users = new UserProblems(provisioning);
    results.put(Check.LOST_RECORDS, topics.diagnoseLostRecords());
    results.put(Check.EXCESS_ACCESS, users.diagnoseExcessAccess());
    results.put(Check.FRAGILE_TOPICS, topics.diagnoseFragileTopics());
    results.put(Check.SEGMENT_SIZES, new SegmentSizes(context, provisioning.declared()).diagnose());
    results.put(Check.UNDECLARED_TOPICS, topics.diagnoseUndeclaredTopics());
    results.put(Check.UNDECLARED_USERS, users.diagnoseUndeclaredUsers());
    List<Problem> problems = new ArrayList<>(moveProblems.findBlockingProblems());
    List<Problem> drift = new ArrayList<>(topics.diagnoseDeclaredTopics());
    drift.addAll(users.diagnoseDeclaredUsers());
    if (provisioning.hasProcessedCommit()) {
      problems.addAll(drift);
      problems.sort(Comparator.comparing(Problem::severity));
      if (!moves.isPending()) {
        results.put(Check.INTERNAL_TOPICS, new InternalTopicProblems(context).findProblems());
      }
      results.put(Check.PROVISIONING_PROGRESS, moveProblems.diagnoseMoveProgress());
    } else if (!backups.holdsProvisioner() && (moves.isPending() || !drift.isEmpty())) {
      results.put(Check.PROVISIONING_PROGRESS, List.of(ProvisionMessages.notYetProvisioned()));
    }
    results.put(Check.TOPICS_AND_USERS, problems);
  }

  private void checkClients() {
    if (context.kafkaPods().stream().anyMatch(PodState::isServing)) {
      results.put(Check.BLOCKED_CLIENTS, new NetworkProblems(context).diagnoseBlockedClients());
      results.put(
          Check.REJECTED_CLIENTS,
          new ClientProblems(context, provisioning.declared().users()).findProblems());
    }
  }

  private void checkBackups() {
    results.put(backups.holdsProvisioner() ? Check.RESTORE : Check.BACKUPS, backups.findProblems());
    results.put(Check.SURVIVING_DISKS, backups.diagnoseSurvivingDisks());
  }

  /** Returns the problems of the Kafka pods, or the drift that causes them. */
  private List<Problem> diagnoseKafkaPods(List<Problem> earlier) {
    List<Problem> problems = new ArrayList<>();
    context
        .kafkaPods(
            pod -> !pod.isReady() && !pod.isTerminating() && !pod.nodeName().isEmpty())
        .forEach(
            pod -> new PodProblems(context).diagnoseVolumesInUse(pod).ifPresent(problems::add));
    // Terminating pods come first, because the other pods may be waiting for their replacement.
    List<Problem> failing = context.kafkaPods().stream()
        .sorted(Comparator.comparing(pod -> !pod.isTerminating()))
        .flatMap(pod -> diagnoseKafkaPod(pod, earlier))
        .sorted(Comparator.comparing(Problem::severity))
        .toList();
    Optional<Problem> drift =
        new DriftProblems(context, differences).diagnoseDriftThatBreaksPods(failing);
    drift.ifPresent(cause -> problems.add(cause.withTraits(Trait.REPORTS_DRIFT)));
    failing.stream()
        .filter(each -> drift.isEmpty() || !drift.get().pods().containsAll(each.pods()))
        .forEach(problems::add);
    return problems;
  }

  private Stream<Problem> diagnoseKafkaPod(PodState pod, List<Problem> earlier) {
    if (pod.isReady()) {
      return diagnosePod(pod);
    }
    if (kafkaProblems.podsJoiningQuorum().contains(pod.name())) {
      return Stream.empty();
    }
    return diagnosePod(pod)
        .filter(own -> !affectedPods(earlier, cause -> cause.isAsSevereAs(own.severity()))
            .contains(pod.name()))
        .filter(own -> cpuShortage.isEmpty() || !own.hasTrait(Trait.PROBE_TIMEOUT))
        .map(own -> new StaleRevisions(context).withRevisionAdvice(pod, own));
  }

  /**
   * Returns the problems of Deployments such as an exporter. Clients do not depend on them, so none
   * is an error.
   */
  private List<Problem> diagnoseOtherDeployments() {
    List<Workload> deployments = context.committed().nonKafkaDeployments().stream()
        .filter(each -> provisioning.isContinuous()
            || !backups.holdsProvisioner()
            || !context.committed().provisioners().contains(each.object()))
        .toList();
    // A provisioner that keeps running is unready while a change is unapplied, and reports the
    // reason.
    List<PodState> reporting = context
        .provisionerPods()
        .filter(pod -> provisioning.isContinuous() && !pod.isReady() && pod.isRunningNormally())
        .toList();
    Stream<PodState> pods = deployments.stream()
        .flatMap(each -> context.live().podsOf(each.object()).stream())
        .filter(pod -> !reporting.contains(pod));
    return Stream.concat(diagnoseMissingPods(deployments).stream(), pods.flatMap(this::diagnosePod))
        .map(each -> each.isError() ? each.withSeverity(Severity.WARNING) : each)
        .toList();
  }

  private static List<String> affectedPods(List<Problem> problems, Predicate<Problem> filter) {
    return problems.stream()
        .filter(filter)
        .flatMap(each -> each.pods().stream())
        .toList();
  }

  private List<Problem> withDataLossWarnings(List<Problem> problems) {
    return problems.stream().map(new DiskDeletion(context)::withDataLossWarning).toList();
  }

  /**
   * Adds an outage error if clients cannot write but no error has been found. In that case, also
   * moves the problems of unavailable pods to the front of the list.
   */
  private List<Problem> withOutageError(List<Problem> problems) {
    WriteAvailability writes = WriteAvailability.of(context);
    if (!writes.isOutage() || problems.stream().anyMatch(Problem::isError)) {
      return problems;
    }
    List<String> down = context.podNames(pod -> !pod.isServing());
    List<Problem> all = new ArrayList<>(problems);
    all.sort(Comparator.comparing(each ->
        Collections.disjoint(each.pods(), down) || each.hasTrait(Trait.MAY_BE_CONSEQUENCE)));
    all.add(ClusterMessages.outage(writes.text()));
    return all;
  }

  private List<Problem> diagnoseMissingPods(List<Workload> workloads) {
    MissingPodProblems problems = new MissingPodProblems(context);
    return workloads.stream()
        .flatMap(each -> problems.diagnoseWorkload(each).stream())
        .toList();
  }

  private Stream<Problem> diagnosePod(PodState pod) {
    PodProblems problems = new PodProblems(context);
    return pod.isReady()
        ? problems.diagnoseReadyPod(pod).stream()
        : Stream.of(problems.diagnoseUnreadyPod(pod));
  }

  private Optional<Problem> diagnoseNotDeployed() {
    List<K8sObject> workloads =
        context.committed().kafkaWorkloads().stream().map(Workload::object).toList();
    if (!context.kafkaPods().isEmpty()
        || workloads.stream().anyMatch(each -> !context.isMissing(each.kind(), each.name()))) {
      return Optional.empty();
    }
    String namespace = context.committed().namespace();
    String where = namespace.isEmpty() ? "the current namespace" : "namespace " + namespace;
    return Optional.of(
        ClusterMessages.notDeployed(context, context.committed().directory(), where));
  }
}
