package io.github.kafkak3s.operations.status;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Compiles bundles whose desired state has an added, draining or removed broker, and other
 * variants.
 */
final class ScaledBundles {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        %s
        nodePools:
          kafka: {firstNodeId: 0, replicas: 3, storage: {size: 10Gi}}
          %s
      """;

  private static final String EXTRA_BROKER_POOL =
      "more: {roles: [broker], firstNodeId: 100, replicas: 1, storage: {size: 10Gi}}";

  private static final String THREE_BROKERS_YAML =
      KAFKA_YAML.formatted("topics: {t: {partitions: 1}}", "");
  private static final String FOUR_BROKERS_YAML =
      KAFKA_YAML.formatted("topics: {t: {partitions: 1}}", EXTRA_BROKER_POOL);

  private static final String TOPICS = "topics: {notes: {partitions: 2, replicationFactor: 2,"
      + " config: {min.insync.replicas: 1, min.cleanable.dirty.ratio: '0.50', cleanup.policy: 'compact,delete'}}}";

  private static final String ROUTE = """
      topics: {t: {partitions: 1}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        listeners:
          CLIENT: {port: 9092, for: clients}
          WEB: {port: 9097, for: clients, expose: {type: Traefik, host: kafka.example.com}}""";

  /**
   * The input for a test bundle: a kafka.yaml, and an extra line for the provisioner's desired
   * state that simulates the effect of earlier commits.
   */
  private record Source(String kafkaYaml, String placement) {}

  /**
   * The inputs of the test bundles, keyed by bundle name. In these bundles, the fourth broker is
   * {@code kafka-more-0}, with the id 100.
   */
  private static final Map<String, Source> SOURCES = Map.of(
      "one-topic",
      new Source(KAFKA_YAML.formatted(TOPICS, ""), ""),
      "restarter",
      new Source(
          KAFKA_YAML.formatted(
              "restarter: true\n  topics: {t: {partitions: 1}}", EXTRA_BROKER_POOL),
          ""),
      "network-storage",
      new Source(THREE_BROKERS_YAML.replace("size: 10Gi", "size: 50Gi, class: longhorn"), ""),
      "reformat",
      new Source(
          KAFKA_YAML.formatted(
              "agent: false\n  bootstrap: false\n  reformat: [kafka-2]\n  topics: {t: {partitions: 1}}",
              ""),
          ""),
      "idle-writes-off",
      new Source(
          KAFKA_YAML.formatted(
              "agent: false\n  bootstrap: false\n  restarter: true\n  topics: {t: {partitions: 1}}\n"
                  + "  config: {metadata.max.idle.interval.ms: 0}",
              EXTRA_BROKER_POOL.replace("replicas: 1", "replicas: 2")),
          ""),
      "routed",
      new Source(KAFKA_YAML.formatted(ROUTE, ""), ""),
      "broker-added",
      new Source(FOUR_BROKERS_YAML, "added 100"),
      "broker-draining",
      new Source(FOUR_BROKERS_YAML, "drain 100"),
      "broker-removed",
      new Source(THREE_BROKERS_YAML, "removed 100"),
      "controller-draining",
      new Source(THREE_BROKERS_YAML, "drain 2"));

  /**
   * A name suffix for a bundle whose provisioner applies each commit once, as in earlier releases.
   */
  private static final String ONE_PASS = "-one-pass";

  private ScaledBundles() {}

  static boolean hasBundle(String name) {
    return SOURCES.containsKey(name.replace(ONE_PASS, ""));
  }

  /** Compiles a bundle and returns the directory that contains its manifests. */
  static Path compileToDirectory(String name) throws IOException {
    Path deploy = compileToDirectory(name, SOURCES.get(name.replace(ONE_PASS, "")));
    if (name.endsWith(ONE_PASS)) {
      Path provisioner = deploy.resolve("kafka-provision-deployment.yaml");
      Files.writeString(
          provisioner, Files.readString(provisioner).replace("--watch=/tmp/provision", "--move"));
    }
    return deploy;
  }

  /**
   * Compiles a cluster of three Kafka nodes with further fields of {@code spec}, which must be
   * indented.
   */
  static CommittedManifests compileWith(String fields) throws IOException {
    Path deploy =
        compileToDirectory("custom", new Source(KAFKA_YAML.formatted("\n" + fields, ""), ""));
    return CommittedManifests.find(deploy, "deploy", new Findings()).get(0);
  }

  private static Path compileToDirectory(String name, Source source) throws IOException {
    Path project =
        Files.createDirectories(Jimfs.newFileSystem(Configuration.unix()).getPath("/" + name));
    Path file = Files.writeString(project.resolve("kafka.yaml"), source.kafkaYaml());
    Findings findings = new Findings();
    Bundle bundle = KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0);
    Path deploy = project.resolve("deploy");
    CaseFiles.replaceContents(deploy, bundle.files());
    Path state = deploy.resolve("kafka-provision-configmap.yaml");
    String key = "cluster.state: |\n";
    Files.writeString(
        state, Files.readString(state).replace(key, key + "    " + source.placement() + "\n"));
    return deploy;
  }
}
