package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A snapshot of a cluster's state.
 *
 * @param live the objects in the namespace
 * @param certificates the cert-manager Certificates in the namespace
 * @param details the facts that arrive later, or that only some checks need
 * @param listingError the error output from listing the namespace's objects, which names any
 *     forbidden kinds
 * @param errors the errors of incomplete queries, such as a missing permission
 */
public record StatusContext(
    LiveObjects live,
    List<K8sObject> certificates,
    KubernetesNodes nodes,
    CoreDnsPods dns,
    CommittedManifests committed,
    ClusterDetails details,
    Instant time,
    String listingError,
    List<String> errors) {
  /**
   * Returns whether an object is known not to exist. Returns false if the user cannot list its
   * kind.
   */
  public boolean isMissing(String kind, String name) {
    return live.find(kind, name).isEmpty()
        && !listingError.contains("cannot list resource \""
            + kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie")
            + "s\"");
  }

  /**
   * Returns whether the cluster is declared as stopped in kafka.yaml and all its pods are gone or
   * terminating.
   */
  public boolean isStopped() {
    return kafkaPods().stream().allMatch(PodState::isTerminating)
        && committed.kafkaWorkloads().stream().allMatch(each -> Workload.isStopped(each.object()));
  }

  public KafkaState kafka() {
    return details.kafka().join();
  }

  /** Returns a new set of the subjects whose queries have failed so far. */
  Set<Unchecked> unchecked() {
    Set<Unchecked> subjects = EnumSet.noneOf(Unchecked.class);
    subjects.addAll(details.failedQueries());
    if (!kafka().quorum().isKnown()) {
      subjects.add(Unchecked.QUORUM);
    }
    if (!kafka().topics().isKnown()) {
      subjects.add(Unchecked.PARTITIONS);
    }
    if (kafka().brokers().hasFailedQuery()) {
      subjects.add(Unchecked.BROKERS);
    }
    return subjects;
  }

  /** Returns a Kafka pod's usage. Without a report of its agent, only a broker's disk is known. */
  public NodeUsage usage(String pod) {
    return details
        .reportedUsage(pod)
        .withFallbackDisk(
            committed.nodeId(pod).flatMap(kafka().logDirs()::fullestDisk).map(LogDirs.Disk::space));
  }

  public List<Link> brokenLinks() {
    return details.brokenLinks().join();
  }

  /** Returns whether the manifests give a pod a part of the agent, and the live pod has it too. */
  public boolean runs(PodState pod, AgentPart part) {
    return !pod.agent().lacks(part)
        && committed.node(pod.name()).filter(node -> node.agent().runs(part)).isPresent();
  }

  /** Returns the generated pods that lack the agent. During a switch, other pods have it. */
  public List<PodState> podsWithoutAgent() {
    return kafkaPods(pod -> committed.isGenerated() && pod.agent().isAbsent());
  }

  /** Returns whether some generated pods lack the agent now, or will lack it once replaced. */
  public boolean isAgentOff() {
    return committed.omitsAgent() || !podsWithoutAgent().isEmpty();
  }

  public AgentFindings findings(PodState pod) {
    return details.reportedUsage(pod.name()).findings();
  }

  /** Returns the start of a hold, which does not depend on the pod's clock; empty if unknown. */
  public Optional<Instant> startOf(Hold hold) {
    return hold.duration()
        .flatMap(held -> Timestamps.ofEpochSecond(time.getEpochSecond() - held.toSeconds()));
  }

  /** Returns the time on the clock of a pod, which its log uses. That clock may be wrong. */
  public Instant clockOf(PodState pod) {
    NodeUsage usage = details.reportedUsage(pod.name());
    return usage
        .time()
        .map(written -> written.plus(usage.age().orElse(Duration.ZERO)))
        .orElse(time);
  }

  /** Returns the Namespace object, if the user has permission to list namespaces. */
  public Optional<K8sObject> namespace() {
    return nodes.objects().find("Namespace", committed.namespace());
  }

  public ControllerPods controllers() {
    return ControllerPods.of(committed, kafkaPods());
  }

  /** Returns whether the quorum has a leader, according to Kafka or, failing that, the pod logs. */
  public boolean hasLeader() {
    return kafka().leader().isPresent()
        || !kafka().isLeaderless()
            && controllers().mayHaveLeader()
            && kafkaPods().stream().anyMatch(pod -> log(pod).isLeader());
  }

  /**
   * Returns whether the quorum is known to have no leader. A query that times out does not show
   * that, unless every running controller has also logged that it is not the leader.
   */
  public boolean isLeaderless() {
    List<String> all = controllers().all();
    List<PodState> running = kafkaPods(pod -> all.contains(pod.name())
        && pod.runningContainer().isPresent()
        && !nodes.isDown(pod.nodeName()));
    return kafka().isLeaderless()
        || (kafka().query().isSlow()
            && !running.isEmpty()
            && running.stream()
                .map(this::log)
                .allMatch(log -> log.hasLoggedRaftTransition() && !log.isLeader()));
  }

  public List<PodState> kafkaPods() {
    return committed.selectKafkaPods(live.pods());
  }

  public List<PodState> kafkaPods(Predicate<PodState> filter) {
    return kafkaPods().stream().filter(filter).toList();
  }

  public List<String> podNames(Predicate<PodState> filter) {
    return PodState.names(kafkaPods(filter));
  }

  public Optional<K8sObject> workloadOf(PodState pod) {
    return live.ofKind("StatefulSet").stream()
        .filter(each -> pod.isOwnedBy(each))
        .findFirst();
  }

  /** Returns the existing PVCs of a pod. */
  public Stream<K8sObject> pvcsOf(PodState pod) {
    return pod.pvcNames().stream()
        .flatMap(name -> live.find("PersistentVolumeClaim", name).stream());
  }

  /** Returns the certificate that is mounted in a pod. Kafka may not have loaded it yet. */
  public Optional<X509Certificate> mountedCertificate() {
    return mountedCertificates().stream().findFirst();
  }

  /** Returns the certificate chain that is mounted in a pod, followed by the trusted CAs. */
  public List<X509Certificate> mountedCertificates() {
    return details.certificateFiles().certificates();
  }

  /** Returns the certificate states reported by a pod that reloads certificates. */
  public List<CertificateInUse> certificatesInUse() {
    return details.certificateFiles().inUse();
  }

  /**
   * Returns whether a TLS error affects only Kafka's CLI tools. This happens if the tools read an
   * updated Secret that Kafka has rejected, while Kafka still uses its previous, valid certificate.
   */
  public boolean isTlsErrorLimitedToCliTools() {
    return kafka().hasTlsError()
        && certificatesInUse().stream()
            .anyMatch(
                each -> each.rejectionReason().isPresent() && each.notAfter().isAfter(time));
  }

  /**
   * Returns whether a running pod has loaded a newer certificate than the certificate that caused a
   * process to fail. The check allows for the delay with which Secret updates reach an existing
   * pod.
   */
  public boolean hasNewerCertificate(PodState pod, Termination failure) {
    List<CertificateInUse> all = certificatesInUse();
    Instant created =
        Timestamps.parseField(pod.object(), "metadata", "creationTimestamp").orElse(Instant.MIN);
    Instant failed = failure.startedAt().or(failure::finishedAt).orElse(time);
    return !kafka().hasTlsError()
        && all.stream()
            .allMatch(
                each -> each.rejectionReason().isEmpty() && each.notAfter().isAfter(time))
        && all.stream()
            .anyMatch(each ->
                each.since().isAfter(created) && each.propagationDeadline().isAfter(failed));
  }

  /** Returns the provisioner pods, which apply topics and users. */
  public Stream<PodState> provisionerPods() {
    return committed.provisioners().stream().flatMap(each -> live.podsOf(each).stream());
  }

  /** Returns whether a time is known and more than the given number of minutes ago. */
  public boolean isOlderThan(Optional<Instant> since, int minutes) {
    return since.filter(time.minusSeconds(60L * minutes)::isAfter).isPresent();
  }

  /** Returns whether an object was created within the given number of minutes. */
  public boolean wasCreatedWithin(K8sObject object, int minutes) {
    Optional<Instant> created = Timestamps.parseField(object, "metadata", "creationTimestamp");
    return created.isPresent() && !isOlderThan(created, minutes);
  }

  /** Returns the most recent start time of any Kafka process. */
  public Instant latestKafkaStartTime() {
    return kafkaPods().stream()
        .flatMap(pod -> pod.runningSince().stream())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /** Returns the warnings that a pod's running container still repeats. */
  public List<String> relevantWarnings(PodState pod) {
    return relevantWarnings(log(pod), clockOf(pod));
  }

  /**
   * Returns the warnings that a log still repeated at the given time. TLS warnings are ignored
   * until all terminating pods are gone, because their replacements use the current certificate.
   */
  public List<String> relevantWarnings(FailureLog log, Instant now) {
    boolean isReplacing = kafkaPods().stream()
        .anyMatch(pod -> pod.runningContainer().isPresent()
            && pod.isTerminating()
            && !isTerminationOverdue(pod));
    Instant loaded = certificatesInUse().stream()
        .map(CertificateInUse::propagationDeadline)
        .reduce(latestKafkaStartTime(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    return log.repeatedWarnings(now, isReplacing ? Instant.MAX : loaded);
  }

  /**
   * Returns whether a terminating pod should already be gone. Its deletion timestamp already
   * includes the grace period.
   */
  public boolean isTerminationOverdue(PodState pod) {
    return isOlderThan(Timestamps.parseField(pod.object(), "metadata", "deletionTimestamp"), 1);
  }

  public Optional<Event> lastFailedProbe(PodState pod) {
    return live.findLatestEvent(pod.object(), "Unhealthy");
  }

  /** Returns the last failure of the readiness probe, if it keeps a started Kafka pod unready. */
  public Optional<Event> failingProbe(PodState pod) {
    return lastFailedProbe(pod)
        .filter(probe -> pod.isServing() && !pod.isReady())
        .filter(probe -> pod.runningSince().filter(probe.time()::isBefore).isEmpty());
  }

  /**
   * Returns for how long Kafka's timers stay frozen, if only a clock step keeps the pod unready.
   * The time of the event is not compared, because the clock may have been wrong at the pod's
   * start.
   */
  public Optional<Duration> frozenTimersOfUnreadyPod(PodState pod) {
    return lastFailedProbe(pod)
        .filter(probe -> pod.isServing() && !pod.isReady())
        .flatMap(probe -> ReleasedMessage.FROZEN_TIMERS.valueIn(probe.message()))
        .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
  }

  /** Returns whether the controller has fenced a broker whose process has long been running. */
  public boolean isFencedWhileRunning(PodState pod) {
    return pod.isServing()
        && isOlderThan(pod.runningSince(), PodState.PEER_CONNECT_MINUTES)
        && kafka().brokers().registered().stream()
            .filter(BrokerRegistration::isFenced)
            .anyMatch(broker -> committed.nodeId(pod.name()).equals(Optional.of(broker.id())));
  }

  /** Returns the error of a query for which the Kubernetes node of a ready pod did not respond. */
  public Optional<String> kubeletError(PodState pod) {
    return pod.isReady() ? queryError(pod) : Optional.empty();
  }

  /** Returns whether nothing shows that a pod's Kubernetes node is down, gone or unresponsive. */
  public boolean isReachable(PodState pod) {
    return !nodes.isDown(pod.nodeName())
        && !nodes.isRemoved(pod.nodeName())
        && queryError(pod).isEmpty();
  }

  private Optional<String> queryError(PodState pod) {
    // Wait for the log query, which may fail with such an error.
    log(pod);
    return Optional.ofNullable(kafka().query().unreachable().get(pod.name()))
        .or(() -> details.kubeletError(pod.name()));
  }

  /** Returns the ready Kafka pods whose Kubernetes node did not respond to a query. */
  public List<PodState> unreachablePods() {
    return kafkaPods(pod -> kubeletError(pod).isPresent());
  }

  /** Returns the log of a pod's running container, or an empty log if none is running. */
  public FailureLog log(PodState pod) {
    return pod.runningContainer().map(each -> log(pod, each, false)).orElse(new FailureLog(""));
  }

  public FailureLog log(PodState pod, ContainerState container, boolean isPrevious) {
    return details.log(pod, container, isPrevious);
  }

  /**
   * Returns a pod's Kubernetes node. For an unscheduled pod, returns the node that holds its
   * volume.
   */
  public Optional<String> nodeOf(PodState pod) {
    return !pod.nodeName().isEmpty()
        ? Optional.of(pod.nodeName())
        : pvcsOf(pod).flatMap(claim -> nodes.nodeOfPvc(claim).stream()).findFirst();
  }

  /** Returns the Argo CD Application or Flux Kustomization that manages the cluster's objects. */
  public Optional<GitOpsOwner> gitOpsOwner() {
    return GitOpsOwner.detect(
        Stream.concat(live.all().stream(), namespace().stream()).toList());
  }

  /** Returns the command that applies the manifests, or that makes Argo CD or Flux apply them. */
  public String applyCommand() {
    return gitOpsOwner().map(GitOpsOwner::syncCommand).orElseGet(committed::applyCommand);
  }

  /** Returns a kubectl command for Kafka's namespace. */
  public String kubectlCommand(String arguments) {
    return "kubectl" + (committed.namespace().isEmpty() ? "" : " -n " + committed.namespace()) + " "
        + arguments;
  }

  /** Returns whether the provisioner has applied the topics and users that it was started with. */
  public boolean hasAppliedDesiredState() {
    return committed.provisioners().stream().allMatch(each -> live.isProvisionerDone(each));
  }

  public int expectedPodCount() {
    return committed.kafkaWorkloads().stream()
        .mapToInt(workload -> live.find(workload.object())
            .map(live -> committed.replicas(workload, live))
            .orElse(workload.replicas()))
        .sum();
  }
}
