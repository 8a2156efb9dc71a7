package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.BackupReport;
import io.github.kafkak3s.operations.status.model.ClusterDetails;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.CpuStats;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.Listing;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import io.github.kafkak3s.operations.status.model.MountedCertificates;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.Unchecked;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Collects the details of a cluster from live or saved kubectl output. */
record DetailQueries(
    ClusterQueries queries,
    FailedQueries failures,
    ContainerLogCache logs,
    CompletableFuture<KafkaState> kafka,
    CompletableFuture<MountedCertificates> certificates,
    CompletableFuture<Optional<ProvisionerReport>> provisionerReport,
    Map<String, CompletableFuture<NodeUsage>> usageByPod,
    CompletableFuture<List<Link>> brokenLinks,
    Map<String, CompletableFuture<Integer>> blockedThreadsByPod,
    Supplier<QueryResult> secretNames,
    Supplier<QueryResult> issuance)
    implements ClusterDetails {
  @Override
  public MountedCertificates certificateFiles() {
    return certificates.join();
  }

  @Override
  public FailureLog log(PodState pod, ContainerState container, boolean isPrevious) {
    return logs.get(pod, container, isPrevious);
  }

  @Override
  public Set<Unchecked> failedQueries() {
    return failures.subjects();
  }

  @Override
  public Optional<String> kubeletError(String pod) {
    return logs.kubeletError(pod);
  }

  @Override
  public CompletableFuture<Optional<CpuStats>> cpuStats(KafkaNode node) {
    return Background.run(() ->
        CpuStats.of(queries.cpuStats(node.podName(), node.container().name()).text()));
  }

  @Override
  public CompletableFuture<Integer> blockedThreads(KafkaNode node) {
    return blockedThreadsByPod.computeIfAbsent(
        node.podName(),
        pod -> Background.run(() -> {
          String count =
              queries.blockedThreads(pod, node.container().name()).text().strip();
          return Math.max(0, Digits.parseOrMinusOne(count, 6));
        }));
  }

  @Override
  public NodeUsage reportedUsage(String pod) {
    return usageByPod.containsKey(pod) ? usageByPod.get(pod).join() : NodeUsage.UNKNOWN;
  }

  @Override
  public boolean hasSecret(String name) {
    return secretNames.get().text().lines().anyMatch(line -> line.startsWith(name + " "));
  }

  @Override
  public Listing allPods() {
    return toListing(
        "the list of pods in all namespaces", failures.track(Unchecked.CLIENTS, queries.allPods()));
  }

  @Override
  public Listing certificateRequestsAndIssuers() {
    return toListing("the list of issuers", issuance.get());
  }

  @Override
  public Listing cronJobs() {
    return toListing("the list of CronJobs", failures.track(Unchecked.BACKUPS, queries.cronJobs()));
  }

  @Override
  public CompletableFuture<BackupReport> backupReport(String pod, String file) {
    return Background.run(() -> BackupReport.parse(failures
        .trackPodFile(Unchecked.BACKUPS, queries.backupReport(pod, file))
        .text()));
  }

  static Listing toListing(String name, QueryResult answer) {
    try {
      Optional<String> error =
          answer.error().isEmpty() ? Optional.empty() : Optional.of(answer.lastError());
      return new Listing(
          KubectlOutput.parseObjects(name, answer.text()), coverageOf(answer), error);
    } catch (ClusterUnreachableException e) {
      return new Listing(
          new LiveObjects(List.of()), Listing.Coverage.UNKNOWN, Optional.of(e.getMessage()));
    }
  }

  private static Listing.Coverage coverageOf(QueryResult answer) {
    if (answer.isUnknownKind()) {
      return Listing.Coverage.KIND_NOT_INSTALLED;
    }
    if (answer.isEmpty()) {
      return Listing.Coverage.UNKNOWN;
    }
    return answer.error().isEmpty() ? Listing.Coverage.COMPLETE : Listing.Coverage.PARTIAL;
  }
}
