package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.ContainerState.Termination;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A snapshot of a cluster's state.
 *
 * @param live the objects in the namespace
 * @param certificates the cert-manager Certificates in the namespace
 * @param tools the state reported by Kafka's tools, which arrives later than the other results
 * @param certificate a pod's PEM certificate and its certificate reload state; empty if the
 *     cert-manager Certificate provides enough information
 * @param queries the client for additional queries that only some diagnoses need
 * @param listingError the error output from listing the namespace's objects, which names any
 *     forbidden kinds
 * @param errors the errors of incomplete queries, such as a missing permission
 */
record StatusContext(
    LiveObjects live,
    List<K8sObject> certificates,
    KubernetesNodes nodes,
    CoreDnsPods dns,
    CommittedManifests committed,
    ContainerLogCache logs,
    CompletableFuture<KafkaState> tools,
    CompletableFuture<QueryResult> certificate,
    ClusterQueries queries,
    Instant time,
    String listingError,
    List<String> errors) {
  /**
   * Queries the cluster and waits for the API server's responses. The Kafka query continues in the
   * background.
   *
   * @param onQueriesStarted a callback that is invoked once the API server queries have started,
   *     with a future for their completion
   * @throws ClusterUnreachableException if the cluster does not respond
   */
  static StatusContext queryCluster(
      CommittedManifests committed,
      ClusterQueries queries,
      Consumer<CompletableFuture<?>> onQueriesStarted)
      throws ClusterUnreachableException {
    CompletableFuture<KafkaState> tools =
        Background.run(new KafkaTools(committed, queries)::queryKafkaState);
    CompletableFuture<QueryResult> namespace = Background.run(queries::namespaceObjects);
    CompletableFuture<QueryResult> cluster = Background.run(queries::clusterObjects);
    CompletableFuture<QueryResult> dns = Background.run(queries::coreDnsPods);
    CompletableFuture<QueryResult> certificates = committed.hasKind("Certificate")
        ? Background.run(queries::certificates)
        : CompletableFuture.completedFuture(QueryResult.failure(""));
    onQueriesStarted.accept(CompletableFuture.allOf(namespace, cluster, dns, certificates));
    QueryResult objects = namespace.join();
    LiveObjects live = parseNamespaceObjects(objects);
    ContainerLogCache logs = new ContainerLogCache(queries);
    live.pods().stream()
        .filter(pod -> committed.owner(pod).isPresent())
        .forEach(pod -> logs.prefetch(pod, committed.isKafkaPod(pod.name())));
    LiveObjects others = LiveObjects.read("the list of nodes", cluster.join().text());
    return new StatusContext(
        live,
        LiveObjects.read("the list of certificates", certificates.join().text())
            .ofKind("Certificate"),
        new KubernetesNodes(others),
        CoreDnsPods.of(dns.join()),
        committed,
        logs,
        tools,
        startCertificateQuery(committed, queries, live),
        queries,
        queries.queryTime().orElseGet(() -> newestTimestamp(live, others)),
        objects.error(),
        Stream.of(objects, cluster.join(), certificates.join())
            .map(QueryResult::lastError)
            .map(Problem::escapeAndTruncate)
            .filter(error -> !error.isBlank())
            .toList());
  }

  private static CompletableFuture<QueryResult> startCertificateQuery(
      CommittedManifests committed, ClusterQueries queries, LiveObjects live) {
    return live.pods().stream()
        .filter(pod ->
            pod.isServing() && (pod.reloadsCertificates() || !committed.hasKind("Certificate")))
        .flatMap(pod -> committed.node(pod.name()).flatMap(ToolPod::of).stream())
        .filter(pod -> pod.certificateFile().isPresent())
        .findFirst()
        .map(pod ->
            Background.run(() -> queries.certificate(pod, pod.certificateFile().orElseThrow())))
        .orElseGet(() -> CompletableFuture.completedFuture(QueryResult.failure("")));
  }

  /** Parses the objects of the namespace, and throws if the query failed. */
  static LiveObjects parseNamespaceObjects(QueryResult objects) throws ClusterUnreachableException {
    LiveObjects live = LiveObjects.read("the list of objects in the namespace", objects.text());
    if (objects.isEmpty() || live.all().isEmpty() && !objects.error().isEmpty()) {
      throw ClusterUnreachableException.of(objects);
    }
    return live;
  }

  /** Returns the newest timestamp in saved output, which approximates when it was saved. */
  private static Instant newestTimestamp(LiveObjects... answers) {
    return Stream.of(answers)
        .flatMap(each -> Stream.concat(
            each.eventTimes(),
            each.all().stream()
                .flatMap(object -> object.node().scalarsAt("status").stream())
                .map(YamlScalar::text)
                .filter(text -> text.endsWith("Z"))
                .flatMap(text -> Timestamps.parse(text).stream())))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /**
   * Returns whether an object is known not to exist. Returns false if the user cannot list its
   * kind.
   */
  boolean isMissing(String kind, String name) {
    return live.find(kind, name).isEmpty()
        && !listingError.contains("cannot list resource \""
            + kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie")
            + "s\"");
  }

  /**
   * Returns whether the cluster is declared as stopped in kafka.yaml and all its pods are gone or
   * terminating.
   */
  boolean isStopped() {
    return kafkaPods().stream().allMatch(PodState::isTerminating)
        && committed.kafkaWorkloads().stream().allMatch(each -> Workload.isStopped(each.object()));
  }

  KafkaState kafka() {
    return tools.join();
  }

  /** Returns the Namespace object, if the user has permission to list namespaces. */
  Optional<K8sObject> namespace() {
    return nodes.objects().find("Namespace", committed.namespace());
  }

  /**
   * Returns the pods and StatefulSets of all namespaces, or an empty list if the query is forbidden
   * or times out.
   */
  List<K8sObject> allNamespaceObjects() {
    try {
      return LiveObjects.read(
              "the list of pods in all namespaces", queries.allPods().text())
          .all();
    } catch (ClusterUnreachableException e) {
      return List.of();
    }
  }

  ControllerPods controllers() {
    return ControllerPods.of(committed, kafkaPods());
  }

  /** Returns whether the quorum has a leader, according to Kafka or, failing that, the pod logs. */
  boolean hasLeader() {
    return kafka().leader().isPresent()
        || !kafka().isLeaderless()
            && controllers().mayHaveLeader()
            && kafkaPods().stream().anyMatch(pod -> log(pod).isLeader());
  }

  /** Returns the reason why host names do not resolve, or empty if they resolve. */
  Optional<Problem> dnsProblem() {
    return dns.diagnoseDns(nodes, kafka(), this::placeholderValue);
  }

  List<PodState> kafkaPods() {
    return committed.selectKafkaPods(live.pods());
  }

  List<PodState> kafkaPods(Predicate<PodState> filter) {
    return kafkaPods().stream().filter(filter).toList();
  }

  List<String> podNames(Predicate<PodState> filter) {
    return PodState.names(kafkaPods(filter));
  }

  Optional<K8sObject> workloadOf(PodState pod) {
    return live.ofKind("StatefulSet").stream()
        .filter(each -> pod.isOwnedBy(each))
        .findFirst();
  }

  /** Returns the existing PVCs of a pod. */
  Stream<K8sObject> pvcsOf(PodState pod) {
    return pod.pvcNames().stream()
        .flatMap(name -> live.find("PersistentVolumeClaim", name).stream());
  }

  /** Returns the certificate that is mounted in a pod. Kafka may not have loaded it yet. */
  Optional<X509Certificate> mountedCertificate() {
    return mountedCertificates().stream().findFirst();
  }

  /** Returns the certificate chain that is mounted in a pod, followed by the trusted CAs. */
  List<X509Certificate> mountedCertificates() {
    try {
      return TlsIdentity.parseCertificates(certificate.join().text());
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }

  /** Returns the certificate states reported by a pod that reloads certificates. */
  List<CertificateInUse> certificatesInUse() {
    return CertificateInUse.parseAll(certificate.join().text());
  }

  /**
   * Returns whether a TLS error affects only Kafka's CLI tools. This happens if the tools read an
   * updated Secret that Kafka has rejected, while Kafka still uses its previous, valid certificate.
   */
  boolean isTlsErrorLimitedToCliTools() {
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
  boolean hasNewerCertificate(PodState pod, Termination failure) {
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
  Stream<PodState> provisionerPods() {
    return committed.provisioners().stream().flatMap(each -> live.podsOf(each).stream());
  }

  /** Returns whether a time is known and more than the given number of minutes ago. */
  boolean isOlderThan(Optional<Instant> since, int minutes) {
    return since.filter(time.minusSeconds(60L * minutes)::isAfter).isPresent();
  }

  /** Returns whether an object was created within the given number of minutes. */
  boolean wasCreatedWithin(K8sObject object, int minutes) {
    Optional<Instant> created = Timestamps.parseField(object, "metadata", "creationTimestamp");
    return created.isPresent() && !isOlderThan(created, minutes);
  }

  /** Returns the most recent start time of any Kafka process. */
  Instant latestKafkaStartTime() {
    return kafkaPods().stream()
        .flatMap(pod -> pod.runningSince().stream())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /**
   * Returns the repeated warnings in a log. TLS warnings are ignored until all terminating pods are
   * gone, because their replacements use the current certificate.
   */
  List<String> relevantWarnings(FailureLog log) {
    boolean isReplacing = kafkaPods().stream()
        .anyMatch(pod -> pod.runningContainer().isPresent()
            && pod.isTerminating()
            && !isTerminationOverdue(pod));
    Instant loaded = certificatesInUse().stream()
        .map(CertificateInUse::propagationDeadline)
        .reduce(latestKafkaStartTime(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    return log.repeatedWarnings(isReplacing ? Instant.MAX : loaded);
  }

  /**
   * Returns whether a terminating pod should already be gone. Its deletion timestamp already
   * includes the grace period.
   */
  boolean isTerminationOverdue(PodState pod) {
    return isOlderThan(Timestamps.parseField(pod.object(), "metadata", "deletionTimestamp"), 1);
  }

  Optional<Event> lastFailedProbe(PodState pod) {
    return live.findLatestEvent(pod.object(), "Unhealthy");
  }

  /** Returns the error of a query for which the Kubernetes node of a ready pod did not respond. */
  Optional<String> kubeletError(PodState pod) {
    if (!pod.isReady()) {
      return Optional.empty();
    }
    // Wait for the log query, which may fail with such an error.
    log(pod);
    return Optional.ofNullable(kafka().unreachable().get(pod.name()))
        .or(() -> logs.kubeletError(pod.name()));
  }

  /** Returns the log of a pod's running container, or an empty log if none is running. */
  FailureLog log(PodState pod) {
    return pod.runningContainer().map(each -> log(pod, each, false)).orElse(new FailureLog(""));
  }

  FailureLog log(PodState pod, ContainerState container, boolean isPrevious) {
    return logs.get(pod, container, isPrevious);
  }

  /**
   * Returns a pod's Kubernetes node. For an unscheduled pod, returns the node that holds its
   * volume.
   */
  Optional<String> nodeOf(PodState pod) {
    return !pod.nodeName().isEmpty()
        ? Optional.of(pod.nodeName())
        : pvcsOf(pod).flatMap(claim -> nodes.nodeOfPvc(claim).stream()).findFirst();
  }

  /** Returns the Argo CD Application or Flux Kustomization that manages the cluster's objects. */
  Optional<GitOpsOwner> gitOpsOwner() {
    return GitOpsOwner.detect(
        Stream.concat(live.all().stream(), namespace().stream()).toList());
  }

  /** Returns the command that applies the manifests, or that makes Argo CD or Flux apply them. */
  String applyCommand() {
    return gitOpsOwner().map(GitOpsOwner::syncCommand).orElseGet(committed::applyCommand);
  }

  /** Returns a kubectl command for Kafka's namespace. */
  String kubectlCommand(String arguments) {
    return placeholderValue("kubectl") + " " + arguments;
  }

  /** Resolves a {@code {placeholder}} from {@code errors.yaml} that does not depend on a pod. */
  String placeholderValue(String placeholder) {
    return new PlaceholderResolver(this).resolve(placeholder);
  }
}
