package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the image and the start command decide which settings reach Kafka. */
class ImageStartupTest {
  private static final String MANIFESTS = """
      {apiVersion: v1, kind: Service, metadata: {name: pods, namespace: data}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: bus}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus, namespace: data}
      spec:
        replicas: 3
        serviceName: pods
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: bus}}
        volumeClaimTemplates:
          - {metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}}
        template:
          metadata: {labels: {app: bus}}
          spec:
            containers:
              - name: kafka
                image: %s
                %s
                volumeMounts: [{name: disk, mountPath: /var/lib/kafka/data}]
                env:
                  - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                  - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
                  - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).pods.data.svc:9092"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.pods.data.svc:9093,1@bus-1.pods.data.svc:9093,2@bus-2.pods.data.svc:9093"}
                  - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}
                  - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
                  - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
      """;

  private static final String APACHE_3 = "apache/kafka:3.9.1";
  private static final String APACHE_4 = "apache/kafka:4.1.0";
  private static final String CONFLUENT = "confluentinc/cp-kafka:8.0.0";
  private static final String SAMPLE = "/opt/kafka/config/kraft/server.properties";
  private static final String START = "exec /opt/kafka/bin/kafka-server-start.sh ";

  @TempDir
  Path root;

  private static String manifests(String image, String script) {
    String command = "command: [bash, -c, '" + script.replace("'", "''") + "']";
    return MANIFESTS.formatted(image, script.isEmpty() ? "" : command);
  }

  private static String formatAndStart(String file) {
    return "/opt/kafka/bin/kafka-storage.sh format -g -t q3mBf0RzTkSVh7nXw2LdYA -c %1$s; %2$s%1$s"
        .formatted(file, START);
  }

  private static String withVariable(String manifests, String name, String value) {
    return manifests + " ".repeat(12) + "- {name: %s, value: \"%s\"}\n".formatted(name, value);
  }

  private static String withoutVariables(String manifests, String names) {
    return manifests.replaceAll(" *- \\{name: (" + names + "),.*\n", "");
  }

  /** Returns the errors and warnings of the rules that match a regular expression. */
  private List<Finding> lint(String manifests, String rules) throws IOException {
    LintedTree tree = new LintedTree(root);
    tree.write("all.yaml", manifests);
    return tree.lint().findings().stream()
        .filter(each -> each.severity() != Severity.INFO && each.rule().id().matches(rules))
        .toList();
  }

  private String errorsOf(String manifests) throws IOException {
    return lint(manifests, ".*").stream()
        .filter(each -> each.severity() == Severity.ERROR)
        .map(each -> each.rule().id())
        .distinct()
        .sorted()
        .collect(Collectors.joining(" "));
  }

  private Finding onlyFinding(String manifests, String rule) throws IOException {
    List<Finding> findings = lint(manifests, rule);
    assertEquals(1, findings.size(), findings::toString);
    return findings.get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:3.9.1, /opt/kafka/config/kraft/server.properties",
    "apache/kafka:3.8.0, config/kraft/server.properties",
    "apache/kafka:4.1.0, /opt/kafka/config/server.properties"
  })
  void bypassedEntrypointIsTheOnlyErrorAndItsHelpFixesIt(String image, String sample)
      throws IOException {
    String manifests = manifests(image, formatAndStart(sample));

    assertEquals("KK4005", errorsOf(manifests));
    assertTrue(onlyFinding(manifests, "KK4005").message().contains("bypasses the entrypoint"));
    assertTrue(onlyFinding(manifests, "KK4005").help().contains("/etc/kafka/docker/run"));
    assertEquals("", errorsOf(manifests(image, "exec /etc/kafka/docker/run")));
  }

  @Test
  void checksTheQuorumOfUnreadVariables() throws IOException {
    String manifests = manifests(APACHE_3, formatAndStart(SAMPLE));

    assertTrue(
        errorsOf(manifests.replace("serviceName: pods", "serviceName: bus")).contains("KK5016"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | num.partitions=3
      true  | log.retention.hours=1
      false | log.retention.hours=72
      false | log.retention.hours=$KAFKA_LOG_RETENTION_HOURS
      false | log.retention.hours=$(KAFKA_LOG_RETENTION_HOURS)
      false | $(printenv)
      """)
  void warnsOfVariableThatTheScriptDoesNotPassOn(boolean isReported, String line)
      throws IOException {
    String script = "echo \"%s\" > /tmp/k.properties; %s/tmp/k.properties".formatted(line, START);
    String manifests = withVariable(
        withoutVariables(manifests(APACHE_4, script), "KAFKA_\\w+"),
        "KAFKA_LOG_RETENTION_HOURS",
        "72");

    assertEquals(
        isReported ? List.of(Severity.WARNING) : List.of(),
        lint(manifests, "KK4005").stream().map(Finding::severity).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "true, apache/kafka:4.0.0, /opt/kafka/config/kraft/server.properties, true",
    "true, apache/kafka:latest, /opt/kafka/config/kraft/broker.properties, true",
    "true, apache/kafka:4.1.0, config/kraft/server.properties, true",
    "false, apache/kafka:3.9.1, /opt/kafka/config/kraft/server.properties, true",
    "false, apache/kafka:stable, /opt/kafka/config/kraft/server.properties, true",
    "false, apache/kafka:4.1.0, /opt/kafka/config/server.properties, true",
    "false, apache/kafka:4.1.0, /opt/kafka/config/kraft/server.properties, /setup.sh"
  })
  void reportsSampleThatKafka4Removed(boolean isReported, String image, String path, String before)
      throws IOException {
    String manifests =
        withoutVariables(manifests(image, before + "; " + formatAndStart(path)), "KAFKA_\\w+");

    String errors = errorsOf(manifests);

    assertEquals(isReported, errors.contains("KK1014"), errors);
    assertEquals(isReported, errors.equals("KK1014"), errors);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      registry.example/own/kafka:1.2 | '' | DEFAULT_REPLICATION_FACTOR
      wurstmeister/kafka:2.13-2.8.1  | '' | OFFSETS_TOPIC_REPLICATION_FACTOR
      registry.example/own/kafka:1.2 | exec kafka-server-start.sh /etc/own.properties | \\w+
      confluentinc/cp-kafka:8.0.0    | exec kafka-server-start /etc/kafka/own.properties | NONE
      """)
  void warnsIfReplicationCannotBeChecked(String image, String script, String removed)
      throws IOException {
    String manifests = withoutVariables(manifests(image, script), "KAFKA_" + removed);

    assertTrue(onlyFinding(manifests, "KK1015").message().startsWith("the replication of"));
    assertEquals(List.of(), lint(manifests.replace("replicas: 3", "replicas: 1"), "KK1015"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "exec kafka-server-start.sh /etc/own.properties --override default.replication.factor=3 --override offsets.topic.replication.factor=3"
      })
  void doesNotWarnIfManifestsSetTheReplication(String script) throws IOException {
    assertEquals(List.of(), lint(manifests("registry.example/own/kafka:1.2", script), "KK1015"));
  }

  @ParameterizedTest
  @CsvSource({
    "confluentinc/cp-kafka:8.0.0, KAFKA_ADVERTISED_LISTENERS, PLAINTEXT://$POD.pods.data.svc:9092, ''",
    "confluentinc/cp-kafka:7.7.1, CLUSTER_ID, q3mBf0RzTkSVh7nXw2LdYA, ''",
    "confluentinc/cp-server, CLUSTER_ID, q3mBf0RzTkSVh7nXw2LdYA, ''",
    "confluentinc/cp-kafka:8.0.0, KAFKA_ADVERTISED_LISTENERS, '', KK4003",
    "confluentinc/cp-kafka:8.0.0, KAFKA_PROCESS_ROLES, broker, KK4001"
  })
  void assignmentNeedsNoExportIfTheImageDeclaresTheVariable(
      String image, String name, String value, String error) throws IOException {
    String script = name + "=" + value + "; exec /etc/confluent/docker/run";

    String errors = errorsOf(withoutVariables(manifests(image, script), name));

    assertTrue(error.isEmpty() ? errors.isEmpty() : errors.contains(error), errors);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((sleep 30 && %s) &) &&",
        "((sleep 30; %s) > /dev/null &);",
        "(((%s) &) &);",
        "((echo \"))\"; %s) &);",
        "((n = (1 + 2) * 3)); (%s) &"
      })
  void findsTopicInNestedSubshells(String start) throws IOException {
    String create =
        "kafka-topics --bootstrap-server localhost:9092 --create --topic tides --replication-factor 1";
    String manifests =
        manifests(CONFLUENT, start.formatted(create) + " exec /etc/confluent/docker/run");

    assertTrue(onlyFinding(manifests, "KK3503|KK1015").message().contains("tides"));
  }

  @ParameterizedTest
  @CsvSource({
    "KAKFA_NUM_PARTITIONS, true",
    "KAFA_NUM_PARTITIONS, true",
    "KAFFKA_NUM_PARTITIONS, true",
    "kafka_NUM_PARTITIONS, true",
    "KAFKA2_NUM_PARTITIONS, false",
    "KAKFA_OWNER, false",
    "KAFKA_NUM_PARTITIONS, false"
  })
  void reportsMisspelledPrefix(String name, boolean isReported) throws IOException {
    assertEquals(
        isReported ? List.of("rename the variable to KAFKA_NUM_PARTITIONS") : List.of(),
        lint(withVariable(manifests(APACHE_4, ""), name, "3"), "KK3008").stream()
            .map(Finding::help)
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "bitnami/kafka:3.9.0, KAFKA_CREATE_TOPICS",
    "bitnami/kafka:3.9.0, RACK_COMMAND",
    "apache/kafka:4.1.0, KAFKA_CREATE_TOPICS"
  })
  void doesNotInventVariableForImageWithoutSuchFeature(String image, String name)
      throws IOException {
    String manifests = withoutVariables(manifests(image, ""), "KAFKA_\\w+|CLUSTER_ID");

    Finding finding = onlyFinding(withVariable(manifests, name, "tides:2:1"), "KK4017");

    assertEquals("remove this variable", finding.help());
    assertFalse(finding.toString().contains("create.topics is not set"), finding::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Deployment  | hostname: first | first.pods.data.svc.cluster.local:9092
      Deployment  | ''              | a Service that selects the pod
      StatefulSet | hostname: first | bus-0.pods.data.svc.cluster.local:9092
      """)
  void advisesHostNameThatResolves(String kind, String field, String advice) throws IOException {
    String manifests = manifests(APACHE_4, "")
        .replace("StatefulSet", kind)
        .replace("$(POD).pods.data.svc", "localhost")
        .replace("containers:", field + "\n      subdomain: pods\n      containers:");

    String help = lint(manifests, "KK5002").get(0).help();

    assertTrue(help.contains(advice), help);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "# resources: [all.yaml]\n", "---\n", "{}"})
  void reportsEmptyKustomization(String text) throws IOException {
    new LintedTree(root).write("kustomization.yaml", text);

    Finding finding = onlyFinding(manifests(APACHE_4, ""), "KK9005");

    assertEquals(Severity.ERROR, finding.severity());
    assertEquals("the kustomization is empty", finding.message());
  }

  @ParameterizedTest
  @CsvSource({
    "true, 7.9.1, /etc/kafka/kraft/server.properties, true",
    "true, 7.6.0, /etc/kafka/kraft/broker.properties, true",
    "true, 8.0.0, /etc/kafka/server.properties, mkdir -p /tmp/logs",
    "false, 8.0.0, /etc/kafka/server.properties, cp -r /mnt/own/. /etc/kafka",
    "false, 8.0.0, /etc/kafka/server.properties, printenv >> /etc/kafka/server.properties",
    "false, 8.0.0, /etc/kafka/kafka.properties, /etc/confluent/docker/configure"
  })
  void reportsBypassedEntrypointOfConfluent(
      boolean isReported, String tag, String file, String before) throws IOException {
    String image = "confluentinc/cp-kafka:" + tag;
    String errors = errorsOf(manifests(image, before + "; exec kafka-server-start " + file));

    assertEquals(isReported, errors.contains("KK4005"), errors);
    assertEquals("", errorsOf(manifests(image, "exec /etc/confluent/docker/run")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      [ERROR]   # set -e; sed /^log.dirs/d SAMPLE > /tmp/k.properties
      [ERROR]   # set -e; cp SAMPLE /tmp/k.properties
      [ERROR]   # set -e; cd /opt/kafka; cat < config/kraft/broker.properties > /tmp/k.properties
      [WARNING] # grep -v log.dirs SAMPLE > /tmp/k.properties
      [WARNING] # cp SAMPLE /tmp/k.properties && echo copied
      []        # set -e; cp SAMPLE /tmp/k.properties || cp /opt/kafka/config/server.properties /tmp/k.properties
      []        # set -e; if [ -f SAMPLE ]; then cp SAMPLE /tmp/k.properties; fi
      []        # set -e; mkdir -p /opt/kafka/config/kraft; echo a=b >> SAMPLE; cp SAMPLE /tmp/k.properties
      """)
  void reportsScriptThatReadsRemovedSample(String severities, String commands) throws IOException {
    String script = commands.replace("SAMPLE", SAMPLE) + "; " + formatAndStart("/tmp/k.properties");

    assertEquals(
        severities,
        lint(manifests(APACHE_4, script), "KK1014").stream()
            .map(each -> each.severity().name())
            .toList()
            .toString());
    assertEquals(List.of(), lint(manifests(APACHE_3, script), "KK1014"));
  }
}
