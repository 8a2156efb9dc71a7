package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how kafka.yaml fields affect the pods and config of the minimal cluster. */
class PodTemplateTest {
  @Test
  void usesLog4j1BeforeKafka4() {
    Object pod = renderPodSpec("{spec: {version: 3.9.2}}");
    assertTrue(Trees.listAt(pod, "containers", 0, "command")
        .contains("KAFKA_LOG4J_OPTS=-Dlog4j.configuration=file:/etc/kafka-k3s/log4j.properties"));
    Map<String, String> data = renderConfigMapData("""
        spec: {version: 3.9.2, logging: {root: WARN, loggers: {kafka.request.logger: DEBUG}}}
        """);
    assertEquals(
        List.of(
            "kafka-0.properties",
            "kafka-1.properties",
            "kafka-2.properties",
            "log4j.properties",
            "format.sh",
            "format.policy"),
        List.copyOf(data.keySet()));
    assertEquals("""
        log4j.rootLogger=WARN, stdout
        log4j.appender.stdout=org.apache.log4j.ConsoleAppender
        log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
        log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
        log4j.appender.stdout.filter.rejectedWrites=org.apache.log4j.varia.StringMatchFilter
        log4j.appender.stdout.filter.rejectedWrites.StringToMatch=Unexpected error handling request RequestHeader(apiKey=PRODUCE,
        log4j.appender.stdout.filter.rejectedWrites.AcceptOnMatch=false
        log4j.appender.stdout.filter.aclQueries=org.apache.log4j.varia.StringMatchFilter
        log4j.appender.stdout.filter.aclQueries.StringToMatch=Unexpected error handling request RequestHeader(apiKey=DESCRIBE_ACLS,
        log4j.appender.stdout.filter.aclQueries.AcceptOnMatch=false
        log4j.logger.kafka.request.logger=DEBUG
        """, data.get("log4j.properties"));
  }

  @Test
  void rendersNamedLoggersAfterRootLogger() {
    String text = renderConfigMapData(
            "{spec: {logging: {root: ERROR, loggers: {b: 'OFF', a.x: TRACE}}}}")
        .get("log4j2.yaml");
    assertEquals("""
          Loggers:
            Root:
              level: ERROR
              AppenderRef:
                - ref: STDOUT
            Logger:
              - name: a.x
                level: TRACE
              - name: b
                level: "OFF"
        """, text.substring(text.indexOf("  Loggers:")));
  }

  @Test
  void usesConfluentToolPaths() {
    String cpKafka = """
        spec:
          version: 4.0.0
          image:
            {repository: confluentinc/cp-kafka, tag: 8.0.0, pullPolicy: Always, pullSecrets: [hub, lan]}
        """;
    Object pod = renderPodSpec(cpKafka);
    List<?> command = Trees.listAt(pod, "containers", 0, "command");
    assertEquals("/usr/bin/kafka-server-start", command.get(command.size() - 1));
    for (String list : List.of("initContainers", "containers")) {
      assertEquals("docker.io/confluentinc/cp-kafka:8.0.0", Trees.valueAt(pod, list, 0, "image"));
      assertEquals("Always", Trees.valueAt(pod, list, 0, "imagePullPolicy"));
    }
    assertEquals(
        List.of(Map.of("name", "hub"), Map.of("name", "lan")),
        Trees.valueAt(pod, "imagePullSecrets"));
    assertTrue(
        renderConfigMapData(cpKafka).get("format.sh").contains("\n/usr/bin/kafka-storage format "));
  }

  @Test
  void passesMetadataVersionToFormatScript() {
    assertTrue(renderConfigMapData("{spec: {metadataVersion: 4.2-IV1}}")
        .get("format.sh")
        .contains("""
                  --cluster-id=q3mBf0RzTkSVh7nXw2LdYA --release-version=4.2-IV1 --config "$config"
                """));
  }

  @Test
  void listsReformatPodsOnlyBeforeKafka41() {
    String reformat = "bootstrap: false, reformat: [kafka-2, kafka-0]";
    String brokers = """
        broker.0=kafka-0.kafka.kafka.svc.cluster.local:9091
        broker.1=kafka-1.kafka.kafka.svc.cluster.local:9091
        broker.2=kafka-2.kafka.kafka.svc.cluster.local:9091
        """;
    assertEquals(
        "bootstrap=false\nreformat=kafka-0\nreformat=kafka-2\n" + brokers,
        renderConfigMapData("{spec: {version: 4.0.2, " + reformat + "}}").get("format.policy"));
    assertEquals(
        "bootstrap=false\n" + brokers,
        renderConfigMapData("{spec: {" + reformat + "}}").get("format.policy"));
  }

  @Test
  void jbodUsesOnePvcPerDiskWithMetadataOnFirst() {
    String threeDisks = poolOverride("storage: {size: 20Gi, class: longhorn, volumes: 3}");
    Map<String, Object> set = renderStatefulSet(threeDisks);
    assertEquals(
        List.of("data-0", "data-1", "data-2"),
        Trees.listAt(set, "spec", "volumeClaimTemplates").stream()
            .map(claim -> Trees.valueAt(claim, "metadata", "name"))
            .toList());
    assertEquals(
        List.of(
            "/etc/kafka-k3s",
            "/var/lib/kafka/data-0",
            "/var/lib/kafka/data-1",
            "/var/lib/kafka/data-2",
            "/var/log/kafka",
            "/tmp",
            "/etc/kafka-k3s-copy"),
        Trees.listAt(set, "spec", "template", "spec", "initContainers", 0, "volumeMounts").stream()
            .map(mount -> Trees.valueAt(mount, "mountPath"))
            .toList());
    assertTrue(renderConfigMapData(threeDisks)
        .get("format.sh")
        .contains("\nmetadata=/var/lib/kafka/data-0/kraft\n"));
    assertNull(Trees.valueAt(set, "spec", "template", "spec", "tolerations"));
  }

  @Test
  void putsJvmOptionsBeforeStartScript() {
    List<?> command = Trees.listAt(
        renderPodSpec(poolOverride("jvmOptions: ['-XX:+UseZGC', '-Da=b']")),
        "containers",
        0,
        "command");
    assertEquals(
        List.of(
            "KAFKA_OPTS=-XX:-UseG1GC -javaagent:/etc/kafka-k3s/node.jar=/etc/kafka-k3s/$(POD_NAME)"
                + ".properties,/tmp/readiness -XX:+ExitOnOutOfMemoryError"
                + " -Dkafka-k3s.recovery=true -Dkafka-k3s.diskWatchdog=true"
                + " -Dkafka-k3s.producerIdLimit=true -Dkafka-k3s.hostsFile=/tmp/peer-hosts"
                + " -Dsun.net.inetaddr.ttl=1 -Dkafka-k3s.peerChecks=true"
                + " -Dkafka-k3s.startProgress=true -Dkafka-k3s.spaceGuard=true -XX:+UseZGC -Da=b",
            "USAGE_PORT=9309",
            "/bin/bash"),
        command.subList(command.indexOf("-c") - 3, command.indexOf("-c")));
    assertEquals("/opt/kafka/bin/kafka-server-start.sh", command.get(command.size() - 1));
  }

  @Test
  void appliesPoolSchedulingFieldsAndAnnotations() {
    String changes = poolOverride("""
        zone: a, nodeSelector: {disk: ssd}, priorityClassName: high, restart: 2026-11-22 certificates,
        podLabels: {tier: data}, podAnnotations: {a/b: c}
        """);
    Object pod = renderPodSpec(changes);
    assertEquals(Trees.parseYaml("""
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - {key: topology.kubernetes.io/zone, operator: In, values: [a]}
            """), Trees.valueAt(pod, "affinity", "nodeAffinity"));
    assertEquals(Map.of("disk", "ssd"), Trees.valueAt(pod, "nodeSelector"));
    assertEquals("high", Trees.valueAt(pod, "priorityClassName"));
    Map<String, String> annotations = Trees.stringMapAt(
        renderStatefulSet(changes), "spec", "template", "metadata", "annotations");
    assertEquals("2026-11-22 certificates", annotations.get("kafka-k3s/restart"));
    assertEquals("c", annotations.get("a/b"));
    assertEquals(
        "data",
        Trees.stringMapAt(renderStatefulSet(changes), "spec", "template", "metadata", "labels")
            .get("tier"));
  }

  @Test
  void poolTolerationsExtendAndOverrideDefaults() {
    assertEquals(
        Trees.parseYaml("""
            - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
            - {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}
            - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
            """),
        roundTripThroughYaml(Trees.valueAt(renderPodSpec(poolOverride("""
                tolerations: [
                  {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule},
                  {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60},
                  {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}]
                """)), "tolerations")));
  }

  @Test
  void preferredSpreadUsesWeight100() {
    Object affinity = Trees.valueAt(
        renderPodSpec(poolOverride("spread: preferred")), "affinity", "podAntiAffinity");
    assertEquals(Trees.parseYaml("""
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {kafka-k3s/cluster: kafka, kafka-k3s/broker: "true"}
            """), affinity);
  }

  @Test
  void addingBrokerPoolKeepsExistingPodTemplate() {
    assertEquals(
        Trees.valueAt(renderStatefulSet("{}"), "spec", "template"),
        Trees.valueAt(renderStatefulSet(overrideAddingTwoNodePool("broker")), "spec", "template"));
  }

  @Test
  void addsAntiAffinityForDedicatedControllers() {
    Object affinity = Trees.valueAt(
        renderPodSpec(overrideAddingTwoNodePool("controller")),
        "affinity",
        "podAntiAffinity",
        "requiredDuringSchedulingIgnoredDuringExecution");
    assertEquals(2, ((List<?>) affinity).size());
  }

  @ParameterizedTest
  @CsvSource({"10Gi, 15", "29Gi, 15", "100Gi, 30", "1Ti, 240", "4Ti, 960", "1Ei, 15360"})
  void portStartupProbeScalesWithVolumeSize(String size, int minutes) {
    Cluster cluster = Clusters.minimalCluster(
        poolOverride("storage: {size: %s, class: longhorn}".formatted(size)));
    Probe probe = Probes.portStartupProbe(cluster, cluster.pools().get(0));
    assertEquals(minutes * 60, probe.getPeriodSeconds() * probe.getFailureThreshold());
  }

  @Test
  void networkPolicyAllowsMetricsClients() {
    Object rule = Trees.valueAt(
        TestPatches.treeOfFile(
            render("{spec: {metrics: {jmxPort: 9404, clients: [{namespace: monitoring}]}}}"),
            "kafka-networkpolicy.yaml"),
        "spec",
        "ingress",
        2);
    assertEquals(Trees.parseYaml("""
            from:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
            ports:
            - {port: 9404, protocol: TCP}
            """), rule);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, restricted",
    "kafka-prod, restricted",
    "shop-kafka, restricted",
    "monitoring,",
    "orders, restricted",
    "kafkas,"
  })
  void enforcesPodSecurityOnlyInDedicatedNamespace(String namespace, String enforced) {
    Map<String, Object> object = TestPatches.treeOfFile(
        render("{metadata: {name: orders, namespace: %s}}".formatted(namespace)),
        "orders-namespace.yaml");
    Map<String, String> labels = Trees.stringMapAt(object, "metadata", "labels");
    assertEquals(enforced, labels.get("pod-security.kubernetes.io/enforce"));
    assertEquals("restricted", labels.get("pod-security.kubernetes.io/warn"));
  }

  @Test
  void omitsAffinityWithoutSpreadOrZone() {
    assertNull(Trees.valueAt(renderPodSpec(poolOverride("spread: none")), "affinity"));
  }

  @Test
  void preservesResourceQuantities() {
    assertEquals(
        Trees.parseYaml("""
            limits: {memory: 1536Mi}
            requests: {cpu: 1500m, ephemeral-storage: 1G, memory: 1536Mi}
            """),
        Trees.valueAt(renderPodSpec(poolOverride("""
                resources: {
                  limits: {memory: 1536Mi},
                  requests: {memory: 1536Mi, cpu: 1500m, ephemeral-storage: 1G}}
                """)), "containers", 0, "resources"));
  }

  @Test
  void networkPolicyAllowsOnlyListedNamespacesAndKafkaPods() {
    Object rule = Trees.valueAt(
        TestPatches.treeOfFile(
            render("{spec: {networkPolicy: {clients: [{namespace: shop}, {namespace: billing}]}}}"),
            "kafka-networkpolicy.yaml"),
        "spec",
        "ingress",
        1);
    assertEquals(Trees.parseYaml("""
            from:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: billing}}
            - podSelector: {matchLabels: {kafka-k3s/cluster: kafka, kafka-k3s/node: "true"}}
            ports:
            - {port: 9092, protocol: TCP}
            """), rule);
  }

  /** Returns an override that sets the given fields on the pool. */
  private static String poolOverride(String fields) {
    return "{spec: {nodePools: {kafka: {" + fields + "}}}}";
  }

  private static String overrideAddingTwoNodePool(String role) {
    return """
        spec:
          nodePools: {more: {roles: [%s], replicas: 2, firstNodeId: 100, storage: {size: 10Gi}}}
        """.formatted(role);
  }

  /** Round-trips a tree through YAML so that int and long values compare equal. */
  private static Object roundTripThroughYaml(Object tree) {
    return Trees.parseYaml(YamlWriter.write(tree));
  }

  private static Object renderPodSpec(String changes) {
    return Trees.valueAt(renderStatefulSet(changes), "spec", "template", "spec");
  }

  private static Map<String, Object> renderStatefulSet(String changes) {
    return TestPatches.treeOfFile(render(changes), "kafka-statefulset.yaml");
  }

  private static Map<String, String> renderConfigMapData(String changes) {
    return Trees.stringMapAt(
        TestPatches.treeOfFile(render(changes), "kafka-configmap.yaml"), "data");
  }

  private static List<RenderedObject> render(String changes) {
    return Renderer.render(Clusters.minimalCluster(changes), List.of(), new Findings());
  }
}
