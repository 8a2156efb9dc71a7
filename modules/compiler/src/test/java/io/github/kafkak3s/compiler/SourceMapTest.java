package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that generated values map to the kafka.yaml line that the user would edit. */
class SourceMapTest {
  private static final String FULL_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata:
        name: shop
        namespace: team
        labels: {team: shop}
      spec:
        version: 4.3.1
        image: {repository: apache/kafka, tag: 4.3.1, pullPolicy: Always, pullSecrets: [harbor]}
        config:
          num.partitions: 3
          log.segment.bytes: 268435456
        logging: {root: WARN}
        nodePools:
          shop:
            roles: [controller]
            replicas: 3
            firstNodeId: 0
            storage: {size: 1Gi}
          brokers:
            roles: [broker]
            replicas: 4
            firstNodeId: 10
            zone: a
            storage: {size: 9Gi, class: fast, volumes: 2}
            resources:
              requests: {cpu: 1}
              limits:
                memory: 4Gi
            heap: 1g
            jvmOptions: [-ea]
            config:
              log.segment.bytes: 134217728
            spread: preferred
            nodeSelector: {disk: ssd}
            tolerations: [{key: kafka, operator: Exists}]
            priorityClassName: high
            terminationGracePeriodSeconds: 90
            podLabels: {backup: "no"}
            podAnnotations: {scrape: "no"}
        listeners:
          CLIENT: {port: 9092, for: clients}
        namespace: {create: true}
        networkPolicy: {clients: [{namespace: shop}]}
        podDisruptionBudget: 1
        patches:
          - target: {kind: StatefulSet, name: shop-brokers}
            patch:
              - {op: add, path: /spec/minReadySeconds, value: 9}
              - {op: add, path: /spec/template/spec/hostNetwork, value: true}
      """;
  private static final String MINIMAL_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 3, storage: {size: 10Gi}}
      """;

  private static Compilation compile(String text) {
    Findings findings = new Findings();
    Path base = Path.of("").toAbsolutePath();
    return KafkaCompiler.compile(
            new SourceFiles(base, base.resolve("kafka.yaml"), text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  /** Returns the kafka.yaml text from a value's source location to the end of the line. */
  private static String sourceTextOf(
      String text, String field, String property, SourceMap.GeneratedValue value) {
    SourceMap sourceMap = compile(text).sourceMaps().values().iterator().next();
    SourceLocation location = sourceMap.locate(field, property, value);
    String line = text.lines().toList().get(location.line() - 1);
    return line.substring(location.column() - 1);
  }

  @Test
  void mapsObjectWithHashedNameToItsPatchOrSection() {
    String text = MINIMAL_KAFKA_YAML + """
          backup: {repository: "s3:https://s3.example.org/kafka", secret: s3}
          patches:
            - target: {kind: Job, name: kafka-check}
              patch:
                - {op: add, path: /spec/template/spec/hostNetwork, value: true}
        """;
    String name = ManifestSet.of(compile(text).bundles().get(0), "", new Findings())
        .ofKind("Job")
        .get(0)
        .name();

    assertTrue(sourceTextOf(
            text, "", "", new SourceMap.GeneratedValue("Job", name, "/spec/backoffLimit", "10"))
        .startsWith("backup:"));
    assertEquals(
        "{op: add, path: /spec/template/spec/hostNetwork, value: true}",
        sourceTextOf(
            text,
            "",
            "",
            new SourceMap.GeneratedValue("Job", name, "/spec/template/spec/hostNetwork", "")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Deployment | shop-provision | /spec/template/spec/nodeSelector/disk | | nodeSelector:
      Deployment | shop-provision | /spec/template/spec/tolerations/0 | | tolerations:
      Deployment | shop-provision | /spec/template/spec/priorityClassName | | topics:
      Deployment | shop-exporter | /spec/template/spec/nodeSelector | | metrics:
      NetworkPolicy | shop-exporter | /spec/ingress | | metrics:
      ConfigMap | shop-provision | /data/state | allow web read topic orders | web:
      ConfigMap | shop-provision | /data/state | deny web read topic orders | web:
      Certificate | shop-tls | /spec/issuerRef | | tls:
      """)
  void mapsProvisionerExporterAndCertificateValues(
      String kind, String name, String pointer, String line, String expected) {
    String text = FULL_KAFKA_YAML + """
          tls: {certManager: {issuer: ca}}
          authentication: scram-sha-512
          topics: {orders: {}}
          users: {web: {reads: [orders]}}
          metrics: {}
        """;
    String found = sourceTextOf(
        text, "", "", new SourceMap.GeneratedValue(kind, name, pointer, line == null ? "" : line));
    assertEquals(expected, found.substring(0, expected.length()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      /spec/replicas | replicas: 4
      /spec/volumeClaimTemplates/1/spec/accessModes | class: fast
      /spec/volumeClaimTemplates/0/spec/storageClassName | class: fast
      /spec/volumeClaimTemplates/0/spec/resources/requests/storage | size: 9Gi
      /spec/volumeClaimTemplates | storage: {size: 9Gi
      /spec/persistentVolumeClaimRetentionPolicy | brokers:
      /spec/minReadySeconds | {op: add, path: /spec/minReadySeconds
      /spec/template/spec/hostNetwork | {op: add, path: /spec/template/spec/hostNetwork
      /spec/template/spec | brokers:
      /spec/template/metadata/labels/backup | backup: "no"
      /spec/template/metadata/annotations/scrape | scrape: "no"
      /spec/template/spec/nodeSelector/disk | nodeSelector:
      /spec/template/spec/tolerations/2 | tolerations:
      /spec/template/spec/priorityClassName | priorityClassName:
      /spec/template/spec/terminationGracePeriodSeconds | terminationGracePeriodSeconds: 90
      /spec/template/spec/affinity/nodeAffinity/x | zone: a
      /spec/template/spec/affinity/podAntiAffinity | spread: preferred
      /spec/template/spec/imagePullSecrets/0 | pullSecrets:
      /spec/template/spec/initContainers/0/image | tag: 4.3.1
      /spec/template/spec/containers/0/image | tag: 4.3.1
      /spec/template/spec/containers/0/imagePullPolicy | pullPolicy: Always
      /spec/template/spec/containers/0/resources/limits/memory | memory: 4Gi
      /spec/template/spec/containers/0/resources/requests/cpu | cpu: 1
      /spec/template/spec/containers/0/resources/limits/cpu | limits:
      /spec/template/spec/containers/0/ports/0 | listeners:
      /spec/template/spec/containers/0/livenessProbe | brokers:
      /metadata/name | brokers:
      /metadata/namespace | namespace: team
      /metadata/labels/team | team: shop
      /metadata/annotations | metadata:
      """)
  void mapsStatefulSetValues(String pointer, String expected) {
    String found = sourceTextOf(
        FULL_KAFKA_YAML,
        "",
        "",
        new SourceMap.GeneratedValue("StatefulSet", "shop-brokers", pointer, ""));
    assertEquals(expected, found.substring(0, Math.min(expected.length(), found.length())));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KAFKA_HEAP_OPTS=-Xmx1g | heap: 1g
      KAFKA_OPTS=-ea | jvmOptions:
      KAFKA_LOG4J_OPTS=-D | logging:
      """)
  void mapsCommandArguments(String text, String expected) {
    String pointer = "/spec/template/spec/containers/0/command/3";
    String found = sourceTextOf(
        FULL_KAFKA_YAML,
        "",
        "",
        new SourceMap.GeneratedValue("StatefulSet", "shop-brokers", pointer, text));
    assertEquals(expected, found.substring(0, expected.length()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      num.partitions=3 | num.partitions: 3
      log.segment.bytes=1 | log.segment.bytes: 134217728
      process.roles=broker | roles: [broker]
      node.id=10 | firstNodeId: 10
      broker.rack=a | zone: a
      log.dirs=/x | storage: {size: 9Gi
      listeners=X | listeners:
      controller.quorum.voters=0@a:1 | replicas: 3
      default.replication.factor=3 | replicas: 4
      transaction.state.log.min.isr=2 | replicas: 4
      auto.create.topics.enable=false | config:
      """)
  void mapsKafkaProperties(String line, String expected) {
    SourceMap.GeneratedValue value = new SourceMap.GeneratedValue(
        "ConfigMap", "shop-brokers-config", "/data/a.properties", line);
    assertEquals(
        expected, sourceTextOf(FULL_KAFKA_YAML, "", "", value).substring(0, expected.length()));
  }

  @Test
  void mapsOmittedPropertyToEnclosingSection() {
    SourceMap.GeneratedValue value = new SourceMap.GeneratedValue(
        "ConfigMap", "kafka-config", "/data/a.properties", "process.roles=x");
    assertEquals(
        "kafka: {replicas: 3, storage: {size: 10Gi}}",
        sourceTextOf(MINIMAL_KAFKA_YAML, "", "", value));
    assertEquals("spec:", sourceTextOf(MINIMAL_KAFKA_YAML, "", "log.retention.bytes", value));
    SourceMap.GeneratedValue of =
        new SourceMap.GeneratedValue("ConfigMap", "shop-brokers-config", value.pointer(), "");
    assertEquals(
        "log.segment.bytes: 134217728", sourceTextOf(FULL_KAFKA_YAML, "", "log.segment.bytes", of));
    assertEquals("num.partitions: 3", sourceTextOf(FULL_KAFKA_YAML, "", "num.partitions", of));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      PodDisruptionBudget | podDisruptionBudget: 1
      NetworkPolicy | networkPolicy:
      Service | listeners:
      Namespace | namespace: {create
      ServiceAccount | spec:
      """)
  void mapsClusterLevelObjects(String kind, String expected) {
    String name = ManifestSet.of(compile(FULL_KAFKA_YAML).bundles().get(0), "", new Findings())
        .ofKind(kind)
        .get(0)
        .name();
    String found = sourceTextOf(
        FULL_KAFKA_YAML, "", "", new SourceMap.GeneratedValue(kind, name, "/spec", ""));
    assertEquals(expected, found.substring(0, expected.length()));
  }

  @Test
  void usesFieldRequestedByRule() {
    SourceMap.GeneratedValue replicas =
        new SourceMap.GeneratedValue("StatefulSet", "shop-brokers", "/spec/replicas", "4");
    assertEquals("roles: [broker]", sourceTextOf(FULL_KAFKA_YAML, "roles", "", replicas));
    assertEquals(
        "podDisruptionBudget: 1",
        sourceTextOf(FULL_KAFKA_YAML, "podDisruptionBudget", "", replicas));
    assertEquals("listeners:", sourceTextOf(FULL_KAFKA_YAML, "listeners", "", replicas));
    assertEquals("spec:", sourceTextOf(FULL_KAFKA_YAML, "metrics", "", replicas));
  }
}
