package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of an application's {@code acks} and replication factors. */
class ClientReplicationTest {

  private static final String DURABILITY = "guarantees: {durability: {nodeFailures: 1}}";
  private static final String USER =
      "tls: {secret: kafka-tls}\nauthentication: scram-sha-512\nusers: {shop: {}}\n";

  @TempDir
  private Path directory;

  private int brokers = 3;
  private String fileName = "application.properties";
  private String connection =
      "{name: KAFKA_BOOTSTRAP_SERVERS, value: 'kafka-bootstrap.kafka.svc:9092'}";

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SPRING_KAFKA_PRODUCER_ACKS=1 | KK3514
      SPRING_KAFKA_PROPERTIES_ACKS=0 | KK3514
      spring.kafka.producer.properties[acks]=1 | KK3514
      spring.kafka.streams.properties.producer.acks=1 | KK3514
      spring.cloud.stream.kafka.binder.requiredAcks=1 | KK3514
      spring.cloud.stream.kafka.binder.required-acks=0 | KK3514
      spring.cloud.stream.kafka.bindings.bill-out-0.producer.configuration.acks=1 | KK3514
      kafka.acks=all mp.messaging.outgoing.payments.acks=0 | KK3514
      MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_ACKS=1 | KK3514
      %prod.kafka.acks=1 kafka.acks=all | KK3514
      kafka.producers.audit.acks=0 | KK3514
      CONNECT_PRODUCER_ACKS=1 | KK3514
      mp.messaging.outgoing.a.acks=1 mp.messaging.outgoing.a.bootstrap.servers=kafka-bootstrap:9092 | KK3514
      mp.messaging.outgoing.a.acks=1 mp.messaging.outgoing.a.bootstrap.servers=${PARTNER} | ''
      SPRING_KAFKA_PRODUCER_ACKS=-1 | ''
      spring.kafka.producer.acks=1 SPRING_KAFKA_PRODUCER_ACKS=all | ''
      spring.kafka.properties.acks=1 spring.kafka.producer.acks=all | ''
      spring.cloud.stream.kafka.binder.requiredAcks=1 spring.kafka.properties.acks=all | ''
      kafka.acks=1 mp.messaging.connector.smallrye-kafka.acks=all | ''
      kafka.acks=1 %prod.kafka.acks=all | ''
      %prod.kafka.acks=1 KAFKA_ACKS=all | ''
      %prod.kafka.acks=1 QUARKUS_PROFILE=staging | ''
      %dev.kafka.acks=1 %test.kafka.acks=0 | ''
      kafka.acks=${ACKS:1} | ''
      spring.kafka.consumer.properties.acks=1 | ''
      RABBIT_ACKS=1 LEGACY_KAFKA_ACKS=1 | ''
      CONNECT_OFFSET_STORAGE_TOPIC=offsets CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=1 | KK3503
      CONNECT_OFFSET_STORAGE_TOPIC=orders CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=1 | ''
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=-1 | ''
      OFFSET_STORAGE_REPLICATION_FACTOR=1 | ''
      SPRING_KAFKA_STREAMS_REPLICATIONFACTOR=1 | KK3503
      kafka-streams.replication.factor=1 | KK3503
      spring.kafka.streams.replication-factor=1 spring.kafka.streams.properties.replication.factor=3 | ''
      SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR=1 | KK3503
      SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR=5 | ''
      spring.cloud.stream.kafka.binder.replicationFactor=1 spring.cloud.stream.bindings.a-out-0.destination=new | KK3503
      spring.cloud.stream.kafka.binder.replicationFactor=1 spring.cloud.stream.bindings.a-out-0.destination=orders | ''
      spring.cloud.stream.kafka.binder.replicationFactor=1 spring.cloud.stream.kafka.binder.autoCreateTopics=false | ''
      spring.cloud.stream.kafka.bindings.a-out-0.producer.topic.replication-factor=1 spring.cloud.stream.bindings.a-out-0.destination=new | KK3503
      """)
  void warnsAndFailsOnlyWithGuarantee(String settings, String rule) throws IOException {
    assertEquals(rule.isEmpty() ? "" : rule + " WARNING", summary("", settings));
    assertEquals(rule.isEmpty() ? "" : rule + " ERROR", summary(DURABILITY, settings));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      writes: {nodeFailures: 1} | KAFKA_ACKS=1 | KK3514 WARNING
      durability: {nodeFailures: 0} | KAFKA_ACKS=1 | KK3514 WARNING
      durability: {powerCut: true} | KAFKA_ACKS=1 | KK3514 ERROR
      writes: {nodeFailures: 1} | kafka-streams.replication.factor=1 | KK3503 ERROR
      control: {nodeFailures: 1} | kafka-streams.replication.factor=1 | KK3503 WARNING
      durability: {powerCut: true} | kafka-streams.replication.factor=1 | KK3503 WARNING
      writes: {nodeFailures: 1} | spring.cloud.stream.kafka.binder.replicationFactor=1 | KK3503 WARNING
      writes: {nodeFailures: 1} | kafka-streams.replication.factor=4 | KK3006 WARNING
      """)
  void failsOnlyIfTheSettingBreaksTheGuarantee(String guarantee, String settings, String expected)
      throws IOException {
    assertEquals(expected, summary("guarantees: {" + guarantee + "}", settings));
  }

  @Test
  void settingThatTheSecretMayOverrideStaysWarning() throws IOException {
    connection =
        "{name: KAFKA_BOOTSTRAP_SERVERS, valueFrom: {secretKeyRef: {name: kafka-user-shop, key: bootstrap.servers}}}";
    assertEquals("KK3514 WARNING", summary(USER + DURABILITY, "kafka.acks=1"));
    assertEquals("KK3514 ERROR", summary(USER + DURABILITY, "KAFKA_ACKS=1"));
    assertEquals("", summary(USER, "KAFKA_ACKS=1 BROKERS=partner.example.com:9092"));
  }

  @Test
  void ignoresClientOfAnotherCluster() throws IOException {
    connection = "{name: KAFKA_BOOTSTRAP_SERVERS, value: 'partner.example.com:9092'}";
    assertEquals("", summary(DURABILITY, "KAFKA_ACKS=1 kafka-streams.replication.factor=1"));
  }

  @Test
  void readsThePropertiesFileOfConnect() throws IOException {
    fileName = "connect-distributed.properties";
    assertEquals("KK3503 WARNING", summary("", "config.storage.replication.factor=1"));
  }

  @Test
  void oneBrokerReportsOnlyFactorThatIsTooHigh() throws IOException {
    brokers = 1;
    assertEquals("", summary("", "KAFKA_ACKS=1 CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR=1"));
    Finding finding =
        findings("", "CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR=3").get(0);
    assertEquals(
        "Deployment \"app\" sets CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR to 3, but the cluster has one broker",
        finding.message());
    assertEquals("change the value to 1", finding.help());
    assertEquals("app.yaml", finding.location().file());
  }

  private String summary(String spec, String settings) throws IOException {
    return findings(spec, settings).stream()
        .map(finding -> finding.rule().id() + " " + finding.severity())
        .collect(Collectors.joining(", "));
  }

  /** Settings in upper case become variables, and the others become lines of the mounted file. */
  private void writeApplication(String settings) throws IOException {
    StringBuilder variables = new StringBuilder(connection);
    StringBuilder file = new StringBuilder();
    for (String setting : settings.split(" ", -1)) {
      if (Character.isUpperCase(setting.charAt(0))) {
        variables.append(", {name: %s, value: '%s'}".formatted((Object[]) setting.split("=", 2)));
      } else {
        file.append(setting).append("\\n");
      }
    }
    Files.writeString(directory.resolve("app.yaml"), """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: app, namespace: kafka}
        data: {%s: "%s"}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: app, namespace: kafka}
        spec:
          selector: {matchLabels: {app: app}}
          template:
            metadata: {labels: {app: app}}
            spec:
              containers:
                - name: app
                  image: example.org/app:1.0.0
                  env: [%s]
                  volumeMounts: [{name: config, mountPath: /config}]
              volumes: [{name: config, configMap: {name: app}}]
        """.formatted(fileName, file, variables));
  }

  private List<Finding> findings(String spec, String settings) throws IOException {
    writeApplication(settings);
    Path yaml =
        Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: 4.3.1
          agent: false
          nodePools: {kafka: {replicas: %s, storage: {size: 50Gi}}}
          topics: [orders]
          extraManifests: [app.yaml]
        """.formatted(brokers) + spec.indent(2));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, yaml, findings).orElseThrow();
    Bundle bundle = compilation.bundles().get(0);
    List<RegisteredRule> rules = RegisteredRule.all().stream()
        .filter(
            rule -> List.of("KK3006", "KK3503", "KK3514").contains(rule.rule().id()))
        .toList();
    LintRun run = new LintRun(rules, LocalDate.of(2026, 11, 24), Baseline.empty(), false);
    ManifestModel model = ManifestModel.of(
        ManifestSet.of(bundle, "deploy/kafka", findings),
        LintContexts.of(compilation.files().get(bundle.directory())),
        new OptionCatalogues());
    Bundles.lint(
        run,
        new LintInput(model, List.of()),
        LintSettings.DEFAULT,
        LintContexts.createOriginMapping(compilation, bundle, "deploy"));
    return run.finish(LintSettings.DEFAULT).findings();
  }
}
