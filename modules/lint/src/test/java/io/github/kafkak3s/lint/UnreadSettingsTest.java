package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a mistake in a setting that Kafka never reads is an effect of KK4005. */
class UnreadSettingsTest {
  private static final String SAMPLE_COMMAND = """
      image: apache/kafka:4.1.0
              command:
              - sh
              - -ec
              - |
                /opt/kafka/bin/kafka-storage.sh format --standalone -g -t $CLUSTER_ID -c /opt/kafka/config/server.properties
                exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties\
      """;

  private static String cluster() throws IOException {
    return MutationBase.read("pod-index").texts().get("kafka.yaml");
  }

  private static String bypassEntrypoint(String manifests) {
    return manifests.replace("image: apache/kafka:4.1.0", SAMPLE_COMMAND);
  }

  /** Returns the errors that stop a pod, followed by the errors that KK4005 causes. */
  private static String blockersAndEffects(String manifests) {
    List<Finding> errors = Bundles.runRules(
            RegisteredRule.all(), Bundles.parse(Map.of("kafka.yaml", manifests), LintContext.NONE))
        .stream()
        .map(ObjectFinding::finding)
        .filter(finding -> finding.severity() == Severity.ERROR)
        .toList();
    return ruleIds(errors, error -> error.impact() == Impact.CANNOT_RUN) + " "
        + ruleIds(errors, error -> error.cause().equals("KK4005"));
  }

  private static List<String> ruleIds(List<Finding> findings, Predicate<Finding> filter) {
    return findings.stream()
        .filter(filter)
        .map(finding -> finding.rule().id())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      KK3009 | metadata.labels['apps.kubernetes.io/pod-index'] | metadata.name
      KK2102 | KAFKA_CONTROLLER_QUORUM_VOTERS | VOTERS
      KK5012 | INTERNAL:PLAINTEXT, | CLIENT:PLAINTEXT,
      KK5001 | publishNotReadyAddresses: true | publishNotReadyAddresses: false
      KK5008 | podManagementPolicy: Parallel | podManagementPolicy: OrderedReady
      """)
  void mistakeStopsPodsOnlyIfKafkaReadsTheVariables(String rule, String from, String to)
      throws IOException {
    String manifests = cluster().replace(from, to);

    assertEquals("[" + rule + "] []", blockersAndEffects(manifests));
    assertEquals("[] [" + rule + "]", blockersAndEffects(bypassEntrypoint(manifests)));
  }

  @Test
  void missingKeyOfConfigMapStillStopsPods() throws IOException {
    String manifests = cluster()
            .replace("value: \"INTERNAL\"}", "valueFrom: {configMapKeyRef: {name: names, key: b}}}")
        + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: names, namespace: events}, data: {a: x}}";

    assertEquals("[KK1002] []", blockersAndEffects(bypassEntrypoint(manifests)));
  }

  @ParameterizedTest
  @CsvSource({"/mnt/shared/config, [KK3009] []", "/config, [] [KK3009]"})
  void mistakeStopsPodOnlyIfKafkaReadsTheFile(String mountPath, String expected) {
    String manifests = """
        apiVersion: v1
        kind: Pod
        metadata: {name: kafka}
        spec:
          enableServiceLinks: false
          volumes: [{name: config, configMap: {name: config}}]
          containers:
          - name: kafka
            image: apache/kafka:4.1.0
            volumeMounts: [{name: config, mountPath: %s}]
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: config}
        data:
          server.properties: |
            process.roles=broker,controller
            node.id=1
            controller.quorum.voters=1@localhost:9093
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            advertised.listeners=PLAINTEXT://kafka.example.com:9092
            offsets.topic.replication.factor=1
            num.partitions=many
        """.formatted(mountPath);

    assertEquals(expected, blockersAndEffects(manifests));
  }
}
