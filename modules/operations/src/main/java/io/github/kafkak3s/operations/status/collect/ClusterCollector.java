package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Memoized;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import io.github.kafkak3s.operations.status.model.MountedCertificates;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.Unchecked;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Queries a cluster and builds its model. */
public final class ClusterCollector {
  private ClusterCollector() {}

  /**
   * Queries the cluster and waits for the API server's responses. The Kafka query continues in the
   * background.
   *
   * @param onQueriesStarted a callback that is invoked once the API server queries have started,
   *     with a future for their completion
   * @throws ClusterUnreachableException if the cluster does not respond
   */
  public static StatusContext queryCluster(
      CommittedManifests committed,
      ClusterQueries queries,
      Consumer<CompletableFuture<?>> onQueriesStarted)
      throws ClusterUnreachableException {
    CompletableFuture<KafkaState> kafka =
        Background.run(new KafkaTools(committed, queries)::queryKafkaState);
    CompletableFuture<QueryResult> namespace = Background.run(queries::namespaceObjects);
    CompletableFuture<QueryResult> cluster = Background.run(queries::clusterObjects);
    CompletableFuture<QueryResult> dns = Background.run(queries::coreDnsPods);
    CompletableFuture<QueryResult> certificates = committed.hasKind("Certificate")
        ? Background.run(queries::certificates)
        : CompletableFuture.completedFuture(QueryResult.failure(""));
    onQueriesStarted.accept(CompletableFuture.allOf(namespace, cluster, dns, certificates));
    FailedQueries failures = new FailedQueries();
    QueryResult objects = failures.track(Unchecked.OBJECTS, namespace.join());
    failures.track(Unchecked.NODES, cluster.join());
    failures.track(Unchecked.CERTIFICATES, certificates.join());
    LiveObjects live = KubectlOutput.parseNamespaceObjects(objects);
    ContainerLogCache logs = new ContainerLogCache(queries, failures);
    live.pods().stream()
        .filter(pod -> committed.owner(pod).isPresent())
        .forEach(pod -> logs.prefetch(pod, committed.isKafkaPod(pod.name())));
    LiveObjects others =
        KubectlOutput.parseObjects("the list of nodes", cluster.join().text());
    Instant time = queries.queryTime().orElseGet(() -> newestTimestamp(live, others));
    KubernetesNodes nodes = new KubernetesNodes(others);
    Map<String, CompletableFuture<NodeUsage>> usage =
        startUsageQueries(committed, queries, failures, live, time);
    List<PodState> reachable = committed.selectKafkaPods(live.pods()).stream()
        .filter(pod -> !nodes.isDown(pod.nodeName()))
        .toList();
    LinkCollector links = new LinkCollector(committed, queries, failures, reachable, usage, time);
    CompletableFuture<List<Link>> brokenLinks = Background.run(links::findBrokenLinks);
    return new StatusContext(
        live,
        KubectlOutput.parseObjects(
                "the list of certificates", certificates.join().text())
            .ofKind("Certificate"),
        nodes,
        KubectlOutput.parseCoreDnsPods(dns.join()),
        committed,
        new DetailQueries(
            queries,
            failures,
            logs,
            kafka,
            startCertificateQuery(committed, queries, live)
                .thenApply(answer -> failures.trackPodFile(Unchecked.CERTIFICATES, answer))
                .thenApply(answer -> MountedCertificates.parse(answer.text())),
            Background.run(() -> queryProvisionerReport(committed, queries, live)),
            usage,
            brokenLinks,
            new ConcurrentHashMap<>(),
            new Memoized<>(queries::secretNames),
            new Memoized<>(queries::certificateRequestsAndIssuers)),
        time,
        objects.error(),
        Stream.of(objects, cluster.join(), certificates.join())
            .map(QueryResult::lastError)
            .map(Lines::escapeAndTruncate)
            .filter(error -> !error.isBlank())
            .toList());
  }

  /** Prefers the pod whose certificate is most likely to be outdated. */
  private static CompletableFuture<QueryResult> startCertificateQuery(
      CommittedManifests committed, ClusterQueries queries, LiveObjects live) {
    return live.pods().stream()
        .filter(pod ->
            pod.isServing() && (committed.isGenerated() || !committed.hasKind("Certificate")))
        .sorted(Comparator.comparing(pod ->
            pod.runningSince().filter(start -> !pod.reloadsCertificates()).orElse(Instant.MAX)))
        .flatMap(pod -> committed.node(pod.name()).flatMap(ToolPod::of).stream())
        .filter(pod -> pod.certificateFile().isPresent())
        .findFirst()
        .map(pod ->
            Background.run(() -> queries.certificate(pod, pod.certificateFile().orElseThrow())))
        .orElseGet(() -> CompletableFuture.completedFuture(QueryResult.failure("")));
  }

  private static Map<String, CompletableFuture<NodeUsage>> startUsageQueries(
      CommittedManifests committed,
      ClusterQueries queries,
      FailedQueries failures,
      LiveObjects live,
      Instant time) {
    Map<String, CompletableFuture<NodeUsage>> reports = new HashMap<>();
    for (PodState pod : committed.selectKafkaPods(live.pods())) {
      if (committed.isGenerated()
          && !pod.agent().isAbsent()
          && (pod.isServing() || pod.runningContainer().isPresent())) {
        reports.put(
            pod.name(),
            Background.run(
                    () -> failures.trackPodFile(Unchecked.USAGE, queries.usageReport(pod.name())))
                .thenApply(answer -> NodeUsage.parse(answer.text(), time)));
      }
    }
    return reports;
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
   * Reads the report of the provisioner. While it has several pods, it is being replaced, and no
   * report counts.
   */
  public static Optional<ProvisionerReport> queryProvisionerReport(
      CommittedManifests committed, ClusterQueries queries, LiveObjects live) {
    List<PodState> pods = committed.provisioners().stream()
        .flatMap(each -> live.podsOf(each).stream())
        .filter(pod -> !pod.isTerminating() && !pod.hasEnded())
        .toList();
    if (!committed.hasContinuousProvisioner() || pods.size() != 1) {
      return Optional.empty();
    }
    return ProvisionerReport.parse(queries.provisionerReport(pods.get(0).name()).text());
  }
}
