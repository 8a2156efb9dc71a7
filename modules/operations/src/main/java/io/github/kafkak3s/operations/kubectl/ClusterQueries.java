package io.github.kafkak3s.operations.kubectl;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Read-only queries about one namespace of a Kubernetes cluster. Implementations are thread-safe.
 */
public interface ClusterQueries {
  /** Returns the pods in the namespace as a JSON list. This is the fastest query. */
  QueryResult pods();

  /** Returns the objects in the namespace, excluding Secrets, as a JSON list. */
  QueryResult namespaceObjects();

  /** Returns the Kubernetes nodes, PersistentVolumes and StorageClasses as a JSON list. */
  QueryResult clusterObjects();

  /** Returns the pods and StatefulSets in all namespaces as a JSON list. */
  QueryResult allPods();

  /** Returns the cert-manager Certificates as a JSON list. */
  QueryResult certificates();

  /** Returns the cert-manager CertificateRequests, Issuers and ClusterIssuers as a JSON list. */
  QueryResult certificateRequestsAndIssuers();

  /**
   * Returns the content of a PEM certificate file in a pod, followed by the {@code ca.crt} from the
   * same directory. If the pod reloads certificates, its reload state comes first.
   */
  QueryResult certificate(ToolPod pod, String file);

  /**
   * Returns which of the given objects exist, as {@code kind.group/name} lines in the format of
   * {@code kubectl get -o name}. The result can include other objects of the kind. It contains an
   * error if the query has failed.
   *
   * @param namespace the namespace of the objects; empty for the default namespace
   * @param names the objects to look for, as {@code kind.group/name}; all must be of the same kind
   */
  QueryResult findExistingObjects(String namespace, List<String> names);

  /** Returns a table whose first column has the names of the Secrets. */
  QueryResult secretNames();

  /** Returns the CoreDNS pods in {@code kubectl get pods -o wide} format. */
  QueryResult coreDnsPods();

  /** Returns the tail of a container's log. */
  QueryResult log(String pod, String container, boolean isPrevious);

  /**
   * Returns Kafka's quorum state, partitions, dynamic settings, brokers and disks. A live cluster
   * returns the JSON lines of the inspect program, which also list the users. Saved output has the
   * formats of {@code kafka-metadata-quorum describe --status}, {@code kafka-topics --describe},
   * {@code kafka-configs --describe --entity-type brokers}, {@code kafka-cluster list-endpoints}
   * and {@code kafka-log-dirs --describe}.
   */
  QueryResult queryKafkaState(ToolPod pod);

  /**
   * Returns the output of {@code nproc}, {@code /proc/loadavg} and the files {@code cpu.pressure}
   * and {@code cpu.stat} of a container.
   */
  QueryResult cpuStats(String pod, String container);

  /** Returns the number of a container's threads that stay in uninterruptible sleep for seconds. */
  QueryResult blockedThreads(String pod, String container);

  /** Returns the report of the agent in a Kafka pod about its heap, connections and disks. */
  QueryResult usageReport(String pod);

  /** Returns the CronJobs of the namespace as a JSON list. */
  QueryResult cronJobs();

  /** Returns the Roles and RoleBindings of the namespace as a JSON list. */
  QueryResult roles();

  /** Returns the report that a backup or restore has left in a file on a broker's volume. */
  QueryResult backupReport(String pod, String file);

  /**
   * Describes the queried cluster, for example {@code context k3s}. Returns an empty string for
   * saved output.
   */
  String describeSource();

  /**
   * Returns the time of the queries, or empty if it must be inferred from the newest timestamp in
   * the results.
   */
  Optional<Instant> queryTime();

  /** Returns the JSON report of the provisioner's last pass. */
  QueryResult provisionerReport(String pod);

  /**
   * Opens connections from a container, and returns a line {@code <pod> <state>} for each target.
   *
   * @param agentPort the port for the test of large packets, or 0
   */
  QueryResult probeLinks(String pod, String container, int agentPort, List<ProbeTarget> targets);
}
