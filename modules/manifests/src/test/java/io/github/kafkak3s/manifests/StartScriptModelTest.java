package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the analysis of Kafka nodes that are started by shell scripts. */
class StartScriptModelTest {
  private static List<Optional<Integer>> nodeIdsOf(ManifestModel bundle) {
    return bundle.nodes().stream().map(KafkaNode::nodeId).toList();
  }

  @Test
  void derivesNodeIdFromPodOrdinal() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka, namespace: shop}
        spec:
          serviceName: kafka
          replicas: 3
          template:
            spec:
              containers:
              - name: kafka
                image: confluentinc/cp-kafka:8.1.0
                command:
                - bash
                - -c
                - |
                  export KAFKA_NODE_ID=${HOSTNAME##*-}
                  export KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://${HOSTNAME}.kafka.shop.svc.cluster.local:9092"
                  exec /etc/confluent/docker/run
                env:
                - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                - {name: CLUSTER_ID, value: "q1Sh-9_ISia_zwGINzRvyQ"}
                - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093"}
        """);
    assertEquals(List.of(Optional.of(0), Optional.of(1), Optional.of(2)), nodeIdsOf(bundle));
    assertEquals(List.of(), bundle.unresolvedConstructs());
    KafkaNode node = bundle.nodes().get(2);
    assertTrue(node.effectiveConfig().isComplete());
    assertEquals(KafkaStartMethod.Mechanism.IMAGE, node.startMethod().mechanism());
    assertEquals(PropertyOrigin.SCRIPT, node.nodeIdProperty().orElseThrow().origin());
    assertEquals(16, node.nodeIdProperty().orElseThrow().definitionLocation().line());
    assertEquals(
        Optional.of("PLAINTEXT://0.0.0.0:9092"), node.effectiveConfig().value("listeners"));
    assertEquals(FormatCommand.Formatter.IMAGE, node.formatCommand().formatter());
    assertEquals(Optional.of("q1Sh-9_ISia_zwGINzRvyQ"), node.formatCommand().clusterId());
  }

  @Test
  void analyzesMountedScriptThatWritesConfigAndFormats() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: scripts}
        data:
          start.sh: |
            #!/bin/bash
            set -e
            ID=$(( ${HOSTNAME##*-} + 100 ))
            cat > /tmp/server.properties <<EOF
            node.id=$ID
            process.roles=broker
            controller.quorum.bootstrap.servers=ctl:9093
            log.dirs=/data/kafka
            EOF
            CLUSTER=$(/opt/kafka/bin/kafka-storage.sh random-uuid)
            if [ ! -f /data/kafka/meta.properties ]; then
              /opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER" -c /tmp/server.properties
            fi
            exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: own}
        spec:
          replicas: 2
          template:
            spec:
              containers:
              - name: main
                image: registry.lan/streaming/kafka:17
                command: [/scripts/start.sh]
                volumeMounts: [{name: s, mountPath: /scripts}]
              volumes: [{name: s, configMap: {name: scripts, defaultMode: 0755}}]
        """);
    assertEquals(List.of(Optional.of(100), Optional.of(101)), nodeIdsOf(bundle));
    KafkaNode node = bundle.nodes().get(1);
    assertEquals(KafkaStartMethod.Mechanism.COMMAND, node.startMethod().mechanism());
    assertEquals(KafkaImage.UNKNOWN, node.image());
    assertFalse(node.isReleaseKnown());
    assertEquals(
        PropertyOrigin.SCRIPT,
        node.effectiveConfig().findOrDefault("log.dirs").orElseThrow().origin());
    assertEquals(
        13,
        node.effectiveConfig()
            .findOrDefault("log.dirs")
            .orElseThrow()
            .keyLocation()
            .line());
    assertEquals(FormatCommand.Formatter.SCRIPT, node.formatCommand().formatter());
    assertTrue(node.formatCommand().hasRandomClusterId());
    assertEquals(FormatCommand.EmptyDiskGuard.NONE, node.formatCommand().guard());
    assertEquals(17, node.formatCommand().location().line());
  }

  @Test
  void readsConfigWrittenByInitContainer() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: conf}
        data:
          server.properties: |
            process.roles=broker,controller
            node.id=@ID@
            log.dirs=/data
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          replicas: 2
          template:
            spec:
              initContainers:
              - name: config
                image: busybox:1.36
                command: [sh, -c, 'sed "s/@ID@/${HOSTNAME##*-}/" /in/server.properties > /work/server.properties']
                volumeMounts: [{name: in, mountPath: /in}, {name: made, mountPath: /work}]
              containers:
              - name: kafka
                image: apache/kafka:4.3.1
                command: [/opt/kafka/bin/kafka-server-start.sh]
                args: [/config/server.properties]
                volumeMounts: [{name: made, mountPath: /config}]
              volumes:
              - {name: in, configMap: {name: conf}}
              - {name: made, emptyDir: {}}
        """);
    assertEquals(List.of(Optional.of(0), Optional.of(1)), nodeIdsOf(bundle));
    assertTrue(bundle.nodes().get(0).effectiveConfig().isComplete());
    assertEquals(List.of(), bundle.nodes().get(0).unreadFiles());
  }

  @Test
  void valueSetUnderUnknownConditionIsUnknown() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: v1
        kind: Pod
        metadata: {name: kafka-0}
        spec:
          containers:
          - name: kafka
            image: apache/kafka:4.3.1
            command:
            - /bin/bash
            - -c
            - |
              if curl -s http://registry/ready; then
                export KAFKA_MIN_INSYNC_REPLICAS=1
              else
                export KAFKA_MIN_INSYNC_REPLICAS=2
              fi
              export KAFKA_NODE_ID=7
              exec /etc/kafka/docker/run
        """);
    KafkaNode node = bundle.nodes().get(0);
    assertEquals(Optional.of(7), node.nodeId());
    assertTrue(
        node.effectiveConfig().findExplicitOrImageDefault("min.insync.replicas").isPresent());
    assertEquals(Optional.empty(), node.effectiveConfig().value("min.insync.replicas"));
  }

  @Test
  void reportsMissingScriptOncePerWorkload() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          replicas: 3
          template:
            spec:
              containers:
              - name: kafka
                image: apache/kafka:4.3.1
                command: [bash, /scripts/start.sh]
                volumeMounts: [{name: s, mountPath: /scripts}]
              volumes: [{name: s, configMap: {name: elsewhere}}]
        """);
    assertEquals(3, bundle.nodes().size());
    assertEquals(
        KafkaStartMethod.Mechanism.UNKNOWN, bundle.nodes().get(0).startMethod().mechanism());
    assertFalse(bundle.nodes().get(0).declaredConfig().isComplete());
    assertEquals(1, bundle.unresolvedConstructs().size());
    assertEquals(
        "the script /scripts/start.sh, which is not in the manifests",
        bundle.unresolvedConstructs().get(0).description());
  }

  @Test
  void evalOfUnknownTextMakesConfigIncomplete() {
    ManifestModel bundle =
        TestModels.fromYaml(TestModels.podYaml("confluentinc/cp-kafka:8.1.0", """
            command: [bash, -c, 'eval "$(curl -s http://settings)"; exec /etc/confluent/docker/run']
            env: [{name: KAFKA_NODE_ID, value: "1"}]
        """));
    KafkaNode node = bundle.nodes().get(0);
    assertFalse(node.effectiveConfig().isComplete());
    assertFalse(node.effectiveConfig().isDefinitelyUnset("process.roles"));
    assertEquals(Optional.empty(), node.nodeId());
  }

  @Test
  void recordsCommandsOfInitContainers() {
    ManifestModel seed = TestModels.fromDirectory("lint/hand-written/manifests");
    ContainerRun copying = seed.nodes().get(0).runs().get(0);
    assertTrue(copying.isInit());
    assertTrue(copying.runs().stream().allMatch(ScriptRun::isFullyAnalyzed));
    assertEquals(
        "cp -r /etc/kafka/secrets/* /etc/kafka/secrets-data/",
        copying.runs().get(0).commands().get(0).text());
    assertEquals(31, copying.runs().get(0).commands().get(0).location().line());
  }

  private static final String SHARED_CONFIG_MANIFEST = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kafka-3}
      spec:
        initContainers:
        - name: config
          image: %s
          volumeMounts: [{name: made, mountPath: /work}]
        containers:
        - name: kafka
          image: apache/kafka:4.3.1
          volumeMounts: [{name: made, mountPath: /mnt/shared/config}]
        volumes: [{name: made, emptyDir: {}}]
      """;

  @Test
  void entrypointReadsConfigWrittenByInitContainer() {
    ManifestModel bundle = TestModels.fromYaml(SHARED_CONFIG_MANIFEST.formatted(
        "busybox\n    command: [sh, -c, 'echo node.id=3 > /work/server.properties']"));
    assertEquals(List.of(Optional.of(3)), nodeIdsOf(bundle));
    assertTrue(bundle.nodes().get(0).effectiveConfig().isComplete());
  }

  @Test
  void configWrittenByUnknownImageIsUnknown() {
    ManifestModel bundle =
        TestModels.fromYaml(SHARED_CONFIG_MANIFEST.formatted("example/config-maker:1"));
    assertFalse(bundle.nodes().get(0).effectiveConfig().isComplete());
    assertEquals(
        "the file /mnt/shared/config/server.properties, which is not in the manifests",
        bundle.unresolvedConstructs().get(0).description());
  }
}
