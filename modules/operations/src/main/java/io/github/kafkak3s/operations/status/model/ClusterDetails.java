package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The facts about a cluster that are slow to collect, and are therefore collected in the background
 * or on demand. A failed query gives an empty or unknown value.
 */
public interface ClusterDetails {
  /** Returns the state of Kafka, which arrives later than the objects. */
  CompletableFuture<KafkaState> kafka();

  /** Returns the links between running Kafka pods that have failed a probe. */
  CompletableFuture<List<Link>> brokenLinks();

  MountedCertificates certificateFiles();

  FailureLog log(PodState pod, ContainerState container, boolean isPrevious);

  /** Returns the subjects of the queries that have failed so far. */
  Set<Unchecked> failedQueries();

  /** Returns the error of a log query for which the pod's Kubernetes node did not respond. */
  Optional<String> kubeletError(String pod);

  CompletableFuture<Optional<CpuStats>> cpuStats(KafkaNode node);

  /** Returns the number of Kafka's threads that are stuck in disk I/O; 0 if unknown. */
  CompletableFuture<Integer> blockedThreads(KafkaNode node);

  /** Returns the usage that the agent in a Kafka pod has reported. */
  NodeUsage reportedUsage(String pod);

  /** Returns whether a Secret is known to exist. */
  boolean hasSecret(String name);

  /** Returns the pods and StatefulSets of all namespaces. */
  Listing allPods();

  Listing certificateRequestsAndIssuers();

  Listing cronJobs();

  /** Returns the report that a backup or restore has left on a broker's volume. */
  CompletableFuture<BackupReport> backupReport(String pod, String file);

  /**
   * Returns the provisioner's last report; empty if it writes none, or the report cannot be read.
   */
  CompletableFuture<Optional<ProvisionerReport>> provisionerReport();
}
