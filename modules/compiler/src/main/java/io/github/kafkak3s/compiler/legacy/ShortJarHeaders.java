package io.github.kafkak3s.compiler.legacy;

/** The descriptions of older jars, which lack some abilities of the current programs. */
final class ShortJarHeaders {
  static final String RESTARTER_WITHOUT_RENEWALS = """
      restarter.jar calls the Kubernetes API, and does not connect to Kafka. It can:
      - evict or delete outdated Kafka pods
      - delete backup Jobs that cannot start""";

  private ShortJarHeaders() {}

  static String describe(String fileName) {
    return switch (fileName) {
      case "node.jar" -> """
          node.jar runs in Kafka's pods. It decides whether a controller may format an empty disk, reports
          readiness as a Java agent, and replaces Kafka's SSL engine factory to reload certificates.""";
      case "provision.jar" -> """
          provision.jar is the provisioner. It applies the topics, users and ACLs of kafka.yaml to the cluster
          through Kafka's Admin API.""";
      case "backup.jar" -> """
          backup.jar runs in the backup and restore Jobs, on a broker's volumes. It links segment files for
          restic, and rebuilds deleted topics from them.""";
      case "restarter.jar" -> """
          restarter.jar replaces outdated Kafka pods one at a time, through Kubernetes' Eviction API.
          It does not connect to Kafka.""";
      case "placement.jar" -> """
          placement.jar has the provisioner's classes that backup.jar uses, mainly to place restored replicas.
          It is a separate jar because both would not fit into one ConfigMap.""";
      default -> "This jar is part of a program that does not fit into one ConfigMap.";
    };
  }
}
