package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Kafka cluster read from third-party manifests, either plain workloads or Strimzi resources.
 *
 * @param name the cluster name, derived from its workloads or Strimzi resource
 * @param namespace the namespace, or empty if none is set
 * @param location the source location to show to the user
 * @param fields other {@code spec} fields for kafka.yaml, keyed by name
 * @param nodes the Kafka nodes; at least one
 * @param listeners the client listeners
 * @param addresses the Service addresses that clients can use, as {@code name:port}
 * @param users the users in kafka.yaml form, keyed by name
 * @param topics the topics in kafka.yaml form, keyed by name
 * @param notes the comments about changed or unsupported settings
 * @param source the facts of the old cluster, which the compiled kafka.yaml is compared with
 */
public record ImportedCluster(
    String name,
    String namespace,
    String location,
    Map<String, Object> fields,
    List<ImportedNode> nodes,
    List<ImportedListener> listeners,
    List<String> addresses,
    Map<String, Map<String, Object>> users,
    Map<String, Map<String, Object>> topics,
    List<Note> notes,
    ClusterFacts source) {
  static final String CLUSTER_ID = "clusterId";

  /**
   * An imported client listener.
   *
   * @param protocol the security protocol
   * @param mechanisms the SASL mechanisms; empty if they are unknown or SASL is not used
   * @param requiresClientCertificate whether clients authenticate with a certificate
   * @param certificate the Secret with the listener's own certificate; empty if it uses the broker
   *     certificate
   * @param expose the {@code expose} field; empty for an internal listener or if
   *     {@code unsupportedAccess} is set
   * @param unsupportedAccess a description of external access that {@code expose} cannot represent,
   *     or empty
   */
  record ImportedListener(
      String name,
      int port,
      SecurityProtocol protocol,
      List<String> mechanisms,
      boolean requiresClientCertificate,
      String certificate,
      Map<String, Object> expose,
      String unsupportedAccess) {
    /**
     * Returns whether the listener uses TLS in the imported kafka.yaml. SASL listeners always do,
     * because kafka.yaml requires TLS for authentication.
     */
    boolean isEncrypted() {
      return protocol.isSecured();
    }

    boolean isSasl() {
      return protocol.isSasl();
    }

    boolean isAuthenticated() {
      return isSasl() || requiresClientCertificate;
    }

    /** Describes the security settings that the listener's clients use. */
    String describeClientSecurity() {
      return protocol
          + (mechanisms.isEmpty() ? "" : " with " + String.join(", ", mechanisms))
          + (requiresClientCertificate && !isSasl() ? " with a certificate" : "");
    }
  }

  public ImportedCluster withLocation(String location) {
    return new ImportedCluster(
        name, namespace, location, fields, nodes, listeners, addresses, users, topics, notes,
        source);
  }

  /** Returns a copy with additional notes. */
  public ImportedCluster withNotes(List<Note> added) {
    List<Note> all = Stream.concat(notes.stream(), added.stream()).toList();
    return new ImportedCluster(
        name, namespace, location, fields, nodes, listeners, addresses, users, topics, all, source);
  }

  /** Returns whether kafka.yaml can reuse the disks of the cluster. */
  public boolean canReuseDisks() {
    return ClusterIds.findProblem(storedClusterId()).isEmpty() && hasKnownLogDirectories();
  }

  /** Returns the cluster id on the old disks, or an empty string if it is unknown. */
  String storedClusterId() {
    return fields.getOrDefault(CLUSTER_ID, "").toString();
  }

  /** Returns whether the log directory of every Kafka node is known. */
  boolean hasKnownLogDirectories() {
    return nodes.stream()
        .noneMatch(node -> node.poolProperties().disk().logDir().isEmpty());
  }

  /** Returns {@code namespace/name}, or only the name if there is no namespace. */
  public String qualifiedName() {
    return namespace.isEmpty() ? name : namespace + "/" + name;
  }
}
