package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.schedule.Variant;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.util.Set;

/**
 * The kafka.yaml of docs/production.md, adapted to the lab. It gets the agent and automatic
 * restores, unless it has the variant {@link Variant#NO_AGENT}.
 *
 * @param storageNamespace the namespace of the S3 server for backups
 */
record ChecklistFile(String namespace, String clientNamespace, String storageNamespace) {
  private static final String BROKER_RESOURCES = """
      resources:
        requests: {cpu: 1, memory: 2Gi}
        limits: {memory: 2Gi}
      """;

  private static final String CONTROLLER_POOL = """
      controllers:
        roles: [controller]
        replicas: 3
        firstNodeId: 0
        storage: {size: 10Gi, nodes: [node-1, node-2, node-3], path: /mnt/kafka}
        resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
        %s
      kafka:
        roles: [broker]
        firstNodeId: 100
      """.formatted(TestCluster.QUICK_START_FIELD);

  /** Returns the text of the file with some variants. */
  String with(Set<Variant> variants) throws IOException {
    String file = adaptToLab();
    if (!variants.contains(Variant.NO_AGENT)) {
      file = replace(file, "agent: false", "agent: true");
      file = replace(file, "whenLost: wait", "whenLost: restore");
    }
    for (Variant variant : variants) {
      file = apply(variant, file);
    }
    return file;
  }

  private String adaptToLab() throws IOException {
    String file = Runbook.inLanguage("docs/production.md", "yaml")
        .findBlock(
            "kind: KafkaCluster",
            "namespace: kafka",
            "namespace: " + namespace,
            "namespace: shop",
            "namespace: " + clientNamespace,
            "https://s3.example.com",
            "http://s3." + storageNamespace + ".svc:9000",
            "secret: backup-storage",
            "secret: storage",
            // Starts then load a metadata snapshot, as they do in a cluster that is over an hour
            // old.
            "\n  config:\n",
            "\n  config:\n    metadata.log.max.snapshot.interval.ms: 120000\n",
            // The workload creates its own topics.
            "writes: [orders.placed]",
            "superUser: true",
            "replicas: 3\n",
            "replicas: 3\n      " + TestCluster.QUICK_START_FIELD + "\n",
            // The storage without TLS and the superuser are warnings.
            "failOn: warning",
            "failOn: error");
    // Schedules add this field themselves.
    file = file.replaceFirst("(?m)^  bootstrap: .*\n", "");
    // The lab has neither the exporter's image nor the Prometheus Operator.
    return file.replaceFirst("(?m)^  metrics:.*\n(    .*\n)+", "");
  }

  private static String apply(Variant variant, String file) {
    return switch (variant) {
      // This is Kafka's default, which clusters of earlier releases still have.
      case NO_SYNC ->
        replace(
            replace(file, ", powerCut: true", ""),
            "log.flush.interval.messages: 1 ",
            "log.flush.interval.messages: " + Long.MAX_VALUE + " ");
      case MANUAL_RECOVERY -> replace(file, "\nspec:\n", "\nspec:\n  automaticRecovery: false\n");
      case NO_AGENT, AGED -> file;
      case TWO_DISKS -> replace(file, "size: 50Gi\n", "size: 40Gi\n        volumes: 2\n");
      case DEDICATED -> replace(file, "\n    kafka:\n", "\n" + CONTROLLER_POOL.indent(4));
      // The workload creates that topic.
      case TWO_REPLICAS -> file;
      case DEFAULT_JIT -> replace(file, "\"-XX:TieredStopAtLevel=1\", ", "");
      case DEFAULT_RESOURCES -> replace(file, BROKER_RESOURCES.indent(6), "");
      case SHARED_DISK ->
        replace(
            replace(file, "path: /mnt/kafka", "path: /mnt/shared"),
            "\n  config:\n",
            "\n  config:\n    log.retention.check.interval.ms: 10000\n");
    };
  }

  private static String replace(String file, String text, String replacement) {
    assertTrue(file.contains(text), () -> "The checklist has no " + text);
    return file.replace(text, replacement);
  }
}
