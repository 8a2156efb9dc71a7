package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the problems of a cluster. */
final class Diagnosis {
  private final StatusContext context;
  private final KafkaState kafka;
  private final ManifestDrift differences;
  private final PendingMoves moves;
  private final BackupStatus backups;
  private final ProblemCollector found = new ProblemCollector();

  Diagnosis(
      StatusContext context, ManifestDrift differences, PendingMoves moves, BackupStatus backups) {
    this.context = context;
    this.moves = moves;
    this.backups = backups;
    this.kafka = context.kafka();
    this.differences = differences;
  }

  /** Returns the problems, with causes ordered before their consequences. */
  List<Problem> findProblems() {
    found.add(new MissingPodProblems(context)
        .diagnoseTerminatingNamespace()
        .or(this::diagnoseNotDeployed));
    boolean isGone = !found.toMergedList().isEmpty();
    found.addAll(new FinalizerProblems(context).findProblems());
    if (isGone) {
      return found.toMergedList();
    }
    MoveProblems ofMoves = new MoveProblems(context, kafka, moves);
    KafkaProblems problems =
        new KafkaProblems(context, kafka, differences, context.controllers(), ofMoves);
    NetworkProblems network = new NetworkProblems(context);
    List<Problem> certificates = new CertificateProblems(context).findProblems();
    List<Problem> busy = new BusyNodeProblems(context, kafka).findProblems();
    found.addAll(new NodeProblems(context, kafka).findProblems());
    found.add(context.dnsProblem());
    found.add(network.diagnoseBlockingPolicy());
    found.addAll(certificates.stream().filter(Problem::isError).toList());
    found.add(problems.diagnoseClientConnection().filter(each -> !found.hasRule(each.rule())));
    found.add(problems.diagnoseMissingVoters());
    found.add(problems.diagnoseLostDisks());
    addPodProblems(problems.podsJoiningQuorum(), !busy.isEmpty());
    List<Problem> effects =
        new ArrayList<>(network.diagnoseUnreachablePeers().stream().toList());
    effects.addAll(problems.diagnoseRepeatedWarnings());
    effects.forEach(each -> found.addConsequences(List.of(each)));
    List<Problem> ofKafka = problems.findProblems(found.startingPods());
    ofKafka.stream().filter(Problem::isError).forEach(effects::add);
    found.addAll(ofKafka);
    found.addConsequences(problems.diagnoseOutOfSyncBrokers());
    boolean isProvisionerHeld = backups.holdsProvisioner();
    // A restore, or a cluster that waits for one, explains why topics are missing, so it comes
    // first.
    if (isProvisionerHeld) {
      found.addAll(backups.findProblems());
      addProvisioningProblems(ofMoves);
    } else {
      found.addConsequences(new ProvisionProblems(context).findProblems());
      addProvisioningProblems(ofMoves);
      found.addAll(backups.findProblems());
    }
    if (context.kafkaPods().stream().anyMatch(PodState::isServing)) {
      found.addAll(network.diagnoseBlockedClients());
      found.addAll(new ClientProblems(context).findProblems());
    }
    found.addCausesBeforeEffects(
        each -> effects.contains(each) || each.rule().equals(ProcessProblems.KILLED_BY_PROBE_RULE),
        busy);
    found.addConsequences(problems.diagnoseSlowResponse());
    List<Workload> companions = context.committed().nonKafkaDeployments().stream()
        .filter(each ->
            !isProvisionerHeld || !context.committed().provisioners().contains(each.object()))
        .toList();
    Stream<PodState> theirPods =
        companions.stream().flatMap(each -> context.live().podsOf(each.object()).stream());
    found.addConsequences(Stream.concat(
            diagnoseMissingPods(companions).stream(), theirPods.flatMap(this::diagnosePod))
        .map(each -> each.isError() ? each.withSeverity(Severity.WARNING) : each)
        .toList());
    RestarterProblems restarter = new RestarterProblems(context);
    if (restarter.diagnoseRestarter().isEmpty()) {
      found.add(restarter.diagnoseUpdate(found.toMergedList()));
    }
    found.addAll(certificates.stream()
        .filter(each -> !found.hasRule(each.rule()) && !each.isError())
        .toList());
    return withOutageError(found.toMergedList().stream()
        .map(new DiskDeletion(context)::withDataLossWarning)
        .toList());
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
    all.sort(Comparator.comparing(each -> Collections.disjoint(each.pods(), down)));
    all.add(Causes.of(context, "outage", writes.text()));
    return all;
  }

  /**
   * Adds the problems that keep pods from running or being reachable, and drift from the committed
   * manifests.
   *
   * @param joining the pods that are waiting to join a quorum that is scaling up
   * @param isBusy whether CPU starvation already explains probe timeouts
   */
  private void addPodProblems(List<String> joining, boolean isBusy) {
    StaleRevisions revisions = new StaleRevisions(context);
    DriftProblems drift = new DriftProblems(context, differences);
    found.addAll(diagnoseMissingPods(context.committed().kafkaWorkloads()));
    // Terminating pods come first, because the other pods may be waiting for their replacement.
    List<Problem> failing = context.kafkaPods().stream()
        .sorted(Comparator.comparing(pod -> !pod.isTerminating()))
        .flatMap(pod -> diagnosePod(pod)
            .filter(each -> pod.isReady()
                || !joining.contains(pod.name())
                    && !found.podsWithProblems(each.severity()).contains(pod.name()))
            .filter(each -> !isBusy || !each.hasTrait(Trait.PROBE_TIMEOUT))
            .map(each -> pod.isReady() ? each : revisions.withRevisionAdvice(pod, each)))
        .sorted(Comparator.comparing(Problem::severity))
        .toList();
    context
        .kafkaPods(
            pod -> !pod.isReady() && !pod.isTerminating() && !pod.nodeName().isEmpty())
        .forEach(pod -> found.add(new PodProblems(context).diagnoseVolumesInUse(pod)));
    Optional<Problem> cause = drift.diagnoseDriftThatBreaksPods(failing);
    found.add(cause);
    found.addAll(failing.stream()
        .filter(each -> cause.isEmpty() || !cause.get().pods().containsAll(each.pods()))
        .toList());
    found.addAll(new NetworkProblems(context).diagnoseServices());
    found.addAll(revisions.diagnoseHeldUpdates());
    found.add(new RestarterProblems(context).diagnoseRestarter());
    found.addConsequences(revisions.diagnoseUpdatesInProgress());
    if (cause.isEmpty()) {
      found.add(drift.diagnoseRemainingDrift(found.toMergedList()));
    }
  }

  /**
   * Adds the problems that result from differences between Kafka's actual state and the
   * provisioner's desired state.
   */
  private void addProvisioningProblems(MoveProblems moveProblems) {
    ProvisionProblems provisioner = new ProvisionProblems(context);
    TopicProblems topics = new TopicProblems(context, kafka.topics(), moves, backups);
    List<Problem> obstacles = moveProblems.findBlockingProblems();

    // Report differences only after the provisioner has applied the committed topics and users,
    // because they are expected until then.
    if (provisioner.hasAppliedDesiredState()
        && differences.all().stream().noneMatch(this::concernsProvisioner)) {
      List<Problem> all = new ArrayList<>(obstacles);
      all.addAll(topics.diagnoseDeclaredTopics());
      all.sort(Comparator.comparing(Problem::severity));
      found.addAll(all);
      found.addConsequences(moveProblems.diagnoseMoveProgress().stream().toList());
    } else {
      found.addAll(obstacles);
      if (!backups.holdsProvisioner()
          && (moves.isPending() || !topics.diagnoseDeclaredTopics().isEmpty())) {
        found.addConsequences(List.of(Causes.of(context, "not yet provisioned")));
      }
    }
    found.addAll(topics.diagnoseLostRecords());
  }

  /**
   * Returns whether a difference is in the provisioner's Deployment or Job. That object contains a
   * hash of the declared state, so it changes whenever the declared state changes.
   */
  private boolean concernsProvisioner(FieldDifference difference) {
    return context.committed().provisioners().stream()
        .anyMatch(each -> each.hasKind(difference.kind()) && each.name().equals(difference.name()));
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
    return Optional.of(Causes.of(context, "not deployed", context.committed().directory(), where));
  }
}
