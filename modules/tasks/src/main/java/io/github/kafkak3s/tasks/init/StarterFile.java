package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kubernetes.Names;
import java.util.List;
import java.util.Map;

/** The starter kafka.yaml of a new project. */
final class StarterFile {
  /** The fallback cluster name if the proposed name is invalid. */
  static final String DEFAULT_NAME = "kafka";

  /**
   * The maximum length of a cluster name. It leaves room for the suffixes of derived names within
   * the 63-character limit of Kubernetes.
   */
  private static final int MAX_NAME_LENGTH = 40;

  /**
   * The names that the starter file cannot use. It gives the cluster and its node pool the same
   * name, so this list has the reserved names of both: {@code gitops} for clusters, and the others
   * for node pools.
   */
  static final List<String> RESERVED =
      List.of("gitops", "topics", "bootstrap", "config", "namespace");

  /** The guarantees are on one line, which a user who switches to one node can remove. */
  private static final String GUARANTEES = """
        # The build fails unless writes and acknowledged records survive the loss of any one K3s node.
        guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
      """;

  private StarterFile() {}

  /** Returns whether a name is valid for both a cluster and its node pool. */
  static boolean isValidName(String name) {
    // Require a leading letter, because other YAML parsers read an all-digit name as a number.
    return name.length() <= MAX_NAME_LENGTH
        && Names.checkDnsLabel(name).isEmpty()
        && Character.isLetter(name.charAt(0))
        && !RESERVED.contains(name);
  }

  /**
   * Returns the content of the starter file.
   *
   * @param name a valid name for the cluster, its namespace and its node pool
   * @param clusterId 22 characters of base64url
   * @param schema the file name of the JSON Schema in the same directory
   * @param isSingleNode whether the cluster has one Kafka node, and therefore no guarantees
   */
  static String render(
      String name, String clusterId, String schema, boolean hasAgent, boolean isSingleNode) {
    return Template.fill(
        "starter-kafka.yaml",
        Map.of(
            "schema",
            schema,
            "name",
            name,
            "version",
            KafkaReleases.forNewClusters().version(),
            "clusterId",
            clusterId,
            "agent",
            Boolean.toString(hasAgent),
            "replicas",
            isSingleNode ? "1" : "3",
            "guarantees",
            isSingleNode ? "" : GUARANTEES));
  }
}
