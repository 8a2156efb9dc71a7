package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code init} reports addresses, objects and values that kafka.yaml does not keep. */
class ImportOmissionsTest {
  private static final String VOTERS =
      "{name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: \"1@localhost:9093\"}";
  private static final String CONTROLLER_NAMES =
      "        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}\n";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clients | ports: [{port: 9092}]                    | clients:9092",
        "pods    | clusterIP: None, ports: [{port: 9092}]   | pods:9092",
        "outside | type: LoadBalancer, ports: [{port: 9092}] | outside:9092",
        "events-bootstrap | ports: [{port: 80, targetPort: 9092}] | events-bootstrap:80"
      })
  void reportsRemovedServiceAddresses(String name, String spec, String address) throws Exception {
    writeManifest(
        "kafka.yaml",
        oneNodeManifests()
            + objectYaml("v1", "Service", name, "spec: {selector: {app: events}, " + spec + "}"));
    assertImportContains(
        "has no Service for " + address + ". Point clients to events-bootstrap:9092.");
  }

  @Test
  void doesNotReportPreservedAddress() throws Exception {
    writeManifest("kafka.yaml", oneNodeManifests());
    assertFalse(importAsSingleLine().contains("has no Service for"));
  }

  @ParameterizedTest
  @CsvSource({
    "v1, ConfigMap",
    "v1, ServiceAccount",
    "v1, PersistentVolumeClaim",
    "v1, Namespace",
    "policy/v1, PodDisruptionBudget",
    "storage.k8s.io/v1, StorageClass",
    "kafka.strimzi.io/v1, KafkaTopic"
  })
  void listsUnrelatedObjectsAsNotImported(String version, String kind) throws Exception {
    for (String kafka : List.of(oneNodeManifests(), strimziManifests())) {
      writeManifest("kafka.yaml", kafka + objectYaml(version, kind, "clerk", ""));
      assertImportContains("Objects that were not imported: " + kind + " clerk.");
    }
  }

  @Test
  void keepsConfigMapSharedWithAnotherWorkload() throws Exception {
    String envFrom = "envFrom: [{configMapRef: {name: common}}]";
    writeManifest(
        "kafka.yaml",
        oneNodeManifests().replace("env:\n", envFrom + "\n        env:\n")
            + objectYaml(
                "v1", "ConfigMap", "common", "data: {KAFKA_NUM_PARTITIONS: '5', REGION: north}")
            + objectYaml(
                "v1",
                "Pod",
                "clerk",
                "spec: {containers: [{name: clerk, image: clerk, " + envFrom + "}]}"));
    assertImportContains(
        "num.partitions: 5",
        "Environment variables that were not imported: REGION.",
        "Objects that were not imported: ConfigMap common, Pod clerk.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--partitions $SPLIT                       | --partitions",
        "--partitions=$(nproc)                     | --partitions",
        "--replication-factor $COPIES              | --replication-factor",
        "--config retention.ms=$KEEP               | --config",
        "--config retention.ms=${DAYS}000          | --config",
        "--replica-assignment 1,1,1                | --replica-assignment",
        "--partitions 3 $MORE                      | further arguments",
        "--if-not-exists $MORE                     | further arguments"
      })
  void reportsTopicArgumentsThatCannotBeEvaluated(String arguments, String expectedText)
      throws Exception {
    writeManifest("kafka.yaml", oneNodeManifests() + topicJob("topics", arguments));
    assertImportContains("Could not evaluate " + expectedText + " of the topic crossings");
  }

  @Test
  void treatsLiteralThatLooksLikeUnknownPlaceholderAsKnown() throws Exception {
    writeManifest("kafka.yaml", oneNodeManifests() + topicJob("a", "--if-not-exists '<unknown>'"));
    assertFalse(importAsSingleLine().contains("further arguments"));
  }

  @Test
  void omitsScramUserWhoseNameIsUnknown() throws Exception {
    String command = """
        command:
                - sh
                - -c
                - kafka-storage.sh format --add-scram "SCRAM-SHA-512=[name=$(whoever),password=x]"; exec /etc/kafka/docker/run
                env:""";
    writeManifest(
        "kafka.yaml",
        oneNodeManifests()
            .replace("env:", command)
            .replace("PLAINTEXT:PLAINTEXT", "PLAINTEXT:SASL_PLAINTEXT"));
    assertImportContains("Some users are missing");
    assertFalse(importAsSingleLine().contains("<unknown>"));
  }

  @Test
  void keepsFirstDefinitionOfTopicAndReportsSecond() throws Exception {
    writeManifest(
        "kafka.yaml",
        oneNodeManifests() + topicJob("a", "--partitions 3") + topicJob("b", "--partitions 1"));
    assertImportContains(
        "crossings: {partitions: 3}", "a second definition of crossings, {partitions: 1}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kafka-topics  | kafka-topics.sh --alter --topic crossings --partitions 12
      kafka-configs | kafka-configs --alter --topic crossings --add-config retention.ms=-1
      kafka-configs | kafka-configs.sh --alter --broker-defaults --add-config log.retention.ms=1
      rpk           | rpk topic create tolls -p 5
      """)
  void reportsCommandsThatChangeTopicsOrSettings(String tool, String command) throws Exception {
    writeManifest(
        "kafka.yaml", oneNodeManifests() + topicJob("topics", "--partitions 3; " + command));
    assertImportContains("crossings: {partitions: 3}", "Could not evaluate a call of " + tool);
  }

  @Test
  void keepsListValueWithSpace() throws Exception {
    writeManifest(
        "kafka.yaml",
        oneNodeManifests() + topicJob("a", "--config 'cleanup.policy=compact, delete'"));
    assertImportContains("cleanup.policy: \"compact, delete\"");
  }

  @Test
  void splitsTopicVariableAtItsSeparator() throws Exception {
    String variables = """

        - {name: KAFKA_CREATE_TOPICS, value: "a:3:1:compact,delete;b:2"}
        - {name: KAFKA_CREATE_TOPICS_SEPARATOR, value: ";"}\
        """.replace("\n", "\n        ");
    writeManifest("kafka.yaml", oneNodeManifests().replace(VOTERS, VOTERS + variables));
    assertImportContains("cleanup.policy: \"compact,delete\"", "b: {partitions: 2}");
  }

  @ParameterizedTest
  @CsvSource({"shop, events:9092", "jobs, events.shop:9092", "jobs, events.shop.svc:9092"})
  void assignsTopicToClusterOfItsBootstrapServer(String namespace, String server) throws Exception {
    String events = oneNodeManifests().replace("{name: events}", "{name: events, namespace: shop}");
    String job = topicJob("topics, namespace: " + namespace, "--partitions 6");
    writeManifest(
        "kafka.yaml",
        events + "---\n" + events.replace("events", "audit") + job.replace("events:9092", server));
    assertTrue(importAsSingleLine("events").contains("crossings: {partitions: 6}"));
    assertFalse(importAsSingleLine("audit").contains("crossings"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ''                       | clusterIP: 10.43.0.92    | true
      ''                       | clusterIPs: [10.43.0.92] | true
      ''                       | clusterIP: None          | false
      ', resourceVersion: "7"' | clusterIP: 10.43.0.92    | false
      """)
  void listsClusterIpUnlessKubernetesAssignedIt(String metadata, String address, boolean isListed)
      throws Exception {
    String spec = "spec: {selector: {app: events}, ports: [{port: 9092}], " + address + "}";
    writeManifest(
        "kafka.yaml", oneNodeManifests() + objectYaml("v1", "Service", "fixed" + metadata, spec));
    assertEquals(isListed, importAsSingleLine().contains("from Service fixed: clusterIP"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      fieldRef: {fieldPath: status.hostIP}
      resourceFieldRef: {resource: limits.cpu}
      secretKeyRef: {name: agent, key: host}
      configMapKeyRef: {name: agent, key: host}
      """)
  void listsOmittedVariableForEveryValueFromSource(String source) throws Exception {
    String variable = "\n        - {name: DD_AGENT_HOST, valueFrom: {%s}}".formatted(source);
    writeManifest("kafka.yaml", oneNodeManifests().replace(VOTERS, VOTERS + variable));
    assertImportContains("Environment variables that were not imported: DD_AGENT_HOST.");
  }

  @Test
  void listsVolumeOfConfigMapSharedWithAnotherWorkload() throws Exception {
    String volumes = "volumes: [{name: log4j, configMap: {name: logging}}]";
    writeManifest(
        "kafka.yaml",
        oneNodeManifests().replace("containers:", volumes + "\n      containers:")
            + objectYaml("v1", "ConfigMap", "logging", "data: {log4j2.yaml: ''}")
            + objectYaml(
                "v1", "Pod", "clerk", "spec: {containers: [{image: a}], " + volumes + "}"));
    assertImportContains(
        "from StatefulSet events: volumes[log4j].",
        "Objects that were not imported: ConfigMap logging");
  }

  @ParameterizedTest
  @CsvSource({"8.4.0, 4.4.", "8.4.1-1-ubi9, 4.4.", "8.3.0.arm64, 4.3."})
  void translatesConfluentRelease(String tag, String release) throws Exception {
    writeManifest(
        "kafka.yaml",
        oneNodeManifests().replace("apache/kafka:4.1.1", "confluentinc/cp-kafka:" + tag));
    assertImportContains("version: " + release, "tag: " + tag);
  }

  @ParameterizedTest
  @CsvSource({
    "broker/kafka.yaml, topics.yaml",
    "kafka.yaml, jobs/topics.yaml",
    "infra/kafka/kafka.yaml, apps/shop/topics.yaml"
  })
  void importsTopicsFromOtherDirectories(String kafka, String topics) throws Exception {
    writeManifest(kafka, oneNodeManifests());
    writeManifest(topics, topicJob("lay-topics", "--partitions 6"));
    assertImportContains(
        "crossings: {partitions: 6}", "Objects that were not imported: Job lay-topics.");
  }

  @Test
  void importsStrimziTopicsFromOtherDirectories() throws Exception {
    writeManifest("cluster/kafka.yaml", strimziManifests());
    writeManifest("topics/crossings.yaml", """
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: crossings, labels: {strimzi.io/cluster: kafka}}
        spec: {partitions: 6}
        """);
    assertImportContains("crossings: {partitions: 6}");
  }

  @Test
  void listsFilesThatWereNotImported() throws Exception {
    writeManifest("dev/kafka.yaml", oneNodeManifests().replace("events", "other"));
    writeManifest("prod/kafka.yaml", oneNodeManifests());
    writeManifest("prod/values.yaml", "topics: [crossings]\n");
    writeManifest("prod/broken.yaml", "a: [\n");
    writeManifest("jobs/topics.yaml", topicJob("lay-topics", "--partitions 6"));
    String text = importAsSingleLine("events");
    assertTrue(
        text.contains("not imported: dev/kafka.yaml, jobs/topics.yaml, prod/values.yaml."), text);
    assertTrue(text.contains("Could not be read: prod/broken.yaml"), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CONTROLLER: | VOTE:",
        "9093       | 29093",
        "{name: KAFKA_PROCESS_ROLES, value: \"broker,controller\"} | {name: TZ, value: UTC}",
        VOTERS + "  | {name: KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS, value: \"localhost:9093\"}"
      })
  void doesNotImportControllerPortAsClientListener(String original, String replacement)
      throws Exception {
    assertTrue(
        oneNodeManifests().contains(CONTROLLER_NAMES) && oneNodeManifests().contains(original));
    writeManifest(
        "kafka.yaml",
        oneNodeManifests().replace(CONTROLLER_NAMES, "").replace(original, replacement));
    String text = importAsSingleLine();
    assertFalse(text.contains("9093"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "0.41.0-kafka-3.7.0, 3.9., true",
    "latest-kafka-4.0.0, 4.0.0, false",
    "1.0.0-kafka-4.1.0-arm64, 4.1.0, false",
    "kafka_2.13-3.9.1, 3.9.1, false",
    "nightly, 4., true"
  })
  void findsKafkaVersionAnywhereInImageTag(String tag, String release, boolean mayDiffer)
      throws Exception {
    writeManifest(
        "kafka.yaml",
        oneNodeManifests().replace("apache/kafka:4.1.1", "quay.io/strimzi/kafka:" + tag));
    String text = importAsSingleLine();
    assertTrue(text.contains("version: " + release), text);
    assertEquals(mayDiffer, text.contains("may differ from the old one"), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "KAFKA_METRIC_REPORTERS | ''                    | metric.reporters (its value is empty)",
        "KAFKA_HEAP_OPTS        | -Xmx1g -XX:+UseZGC    | not imported: KAFKA_HEAP_OPTS.",
        "OTEL_SERVICE_NAME      | kafka                 | not imported: OTEL_SERVICE_NAME."
      })
  void listsPartlyImportedVariables(String name, String value, String comment) throws Exception {
    String variable = "\n        - {name: %s, value: '%s'}".formatted(name, value);
    writeManifest("kafka.yaml", oneNodeManifests().replace(VOTERS, VOTERS + variable));
    assertImportContains(comment);
  }

  /** Each row applies a modification that is common in manifests for the Bitnami image. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "KAFKA_CFG_NODE_ID      | KAFKA_NODE_ID",
        "KAFKA_KRAFT_CLUSTER_ID | KAFKA_CLUSTER_ID",
        "env:                   | env:\\n            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1'}",
        "env:                   | env:\\n            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}",
        "env:                   | command: [sh, -c, exec /entrypoint.sh /run.sh]\\n          env:",
        "(?s)env:(.*)/bitnami/kafka | env:\\n            - {name: KAFKA_CFG_LOG_DIRS, value: /srv/data}$1/srv",
        "/bitnami/kafka         | /bitnami/kafka/"
      })
  void mirroredBitnamiImageKeepsItsVolumes(String pattern, String replacement) throws Exception {
    String manifests = Files.readString(
            CaseFiles.groupDirectory("lint/bases").resolve("bitnami.yaml"))
        .replaceFirst(pattern, replacement.replace("\\n", "\n"));
    for (String image : List.of(
        "bitnamilegacy/kafka",
        "registry.lan/mirror/kafka",
        "registry.lan/queue",
        "registry.lan/kafka-mirror")) {
      writeManifest("kafka.yaml", manifests.replace("bitnamilegacy/kafka", image));
      assertImportContains(
          "This file reuses the disks", "logDir: data", "runAsUser: 1001", "size: 8Gi");
    }
  }

  private static String oneNodeManifests() throws IOException {
    return Files.readString(CaseFiles.groupDirectory("lint/bases").resolve("one-node.yaml"));
  }

  private static String strimziManifests() throws IOException {
    return Files.readString(CaseFiles.groupDirectory("import").resolve("strimzi-jbod/old.yaml"));
  }

  private static String objectYaml(String version, String kind, String name, String body) {
    return "---\napiVersion: %s\nkind: %s\nmetadata: {name: %s}\n%s\n"
        .formatted(version, kind, name, body);
  }

  private static String topicJob(String name, String arguments) {
    return objectYaml("batch/v1", "Job", name, """
        spec:
          template:
            spec:
              containers:
              - name: topics
                image: apache/kafka:4.1.1
                command:
                - sh
                - -c
                - kafka-topics.sh --bootstrap-server events:9092 --create --topic crossings %s\
        """.formatted(arguments));
  }

  private void writeManifest(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private void assertImportContains(String... parts) throws TaskFailureException {
    String text = importAsSingleLine();
    for (String part : parts) {
      assertTrue(text.contains(part), () -> part + " is missing from " + text);
    }
  }

  private String importAsSingleLine() throws TaskFailureException {
    return importAsSingleLine(null);
  }

  /** Returns the imported kafka.yaml as a single line, without comment markers. */
  private String importAsSingleLine(String cluster) throws TaskFailureException {
    ProjectPaths paths = new ProjectPaths(directory, directory);
    return new ImportTask(new SilentLog(), paths, directory.resolve("new.yaml"))
        .generateKafkaYaml(directory, cluster)
        .replaceAll("\\s+(# )?", " ");
  }
}
