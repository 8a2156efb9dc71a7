package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests of TLSRoutes and of clients that are admitted by their labels. They need
 * enforced NetworkPolicies, and Traefik with its Gateway provider and an entry point on port 9094.
 * The property {@code kafka-k3s.e2e.gateway} is the IP address at which pods reach Traefik.
 */
@Requires(Requirement.GATEWAY)
@OnCluster
class GatewayE2E {
  private static final String TRAEFIK_ADDRESS = System.getProperty("kafka-k3s.e2e.gateway", "");
  private static final int RECORDS = 1000;

  private static final String SHARED_GATEWAY = """
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: traefik
        listeners:
          - name: kafka
            protocol: TLS
            port: 9094
            hostname: "*.shared.example.org"
            tls: {mode: Passthrough}
            allowedRoutes: {namespaces: {from: All}}
      """;

  private static final String CLIENT_POD = """
      apiVersion: v1
      kind: Pod
      metadata: {name: %s, labels: {app: %s}}
      spec:
        terminationGracePeriodSeconds: 1
        securityContext:
          {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
        hostAliases:
          - ip: %s
            hostnames: [kafka.example.org, kafka-0.kafka.example.org,
              kafka.shared.example.org, kafka-0.kafka.shared.example.org]
        containers:
          - name: client
            image: docker.io/apache/kafka:%s
            command: [sleep, "3600"]
            env:
              - {name: LOG_DIR, value: /tmp}
              - {name: KAFKA_HEAP_OPTS, value: -Xmx128m}
              - {name: KAFKA_JVM_PERFORMANCE_OPTS, value: -XX:TieredStopAtLevel=1}
            securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            volumeMounts: [{name: kafka, mountPath: /etc/kafka-client}]
        volumes: [{name: kafka, secret: {secretName: kafka-user-shop}}]
      """;

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("gateway");

  @BeforeAll
  static void deploySingleBroker() {
    TestNamespace edge = testCluster.createNamespace("edge");
    testCluster.project().write("edge.yaml", SHARED_GATEWAY);
    edge.kubectl("apply", "-f", "edge.yaml");
    testCluster.writeKafkaYaml("""
        version: %s
        nodePools:
          kafka: {replicas: 1, %s}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        listeners:
          OWN: {port: 9097, for: clients, expose: {type: TLSRoute, host: kafka.example.org, port: 9094}}
          SHARED:
            port: 9098
            for: clients
            expose:
              type: TLSRoute
              host: kafka.shared.example.org
              port: 9094
              gateway: {name: edge, namespace: %s, sectionName: kafka}
        networkPolicy:
          clients: [{namespace: %s, podLabels: {app: shop}}]
        users:
          shop: {writes: [drill], reads: [drill], groups: [shop-*]}
        """.formatted(
            TestCluster.KAFKA_VERSION,
            TestCluster.SMALL_POOL_FIELDS,
            edge.name(),
            testCluster.namespace().name()));
    testCluster.deploy();
    testCluster.applySecrets();
    startClientPod("admitted", "shop");
    startClientPod("stranger", "reports");
    testCluster.awaitRollout();
  }

  private static void startClientPod(String name, String app) {
    testCluster
        .project()
        .write(
            name + ".yaml",
            CLIENT_POD.formatted(name, app, TRAEFIK_ADDRESS, TestCluster.KAFKA_VERSION));
    testCluster.namespace().kubectl("create", "-f", name + ".yaml");
  }

  /** The stranger cannot use the internal listener, so its records must pass through Traefik. */
  @Test
  @Order(10)
  void producesAndConsumesThroughGeneratedAndSharedGateway() {
    produce("stranger", "client-own.properties", 1);
    assertEquals(numbersUpTo(RECORDS), consume("stranger", "client-shared.properties", RECORDS));
    produce("stranger", "client-shared.properties", RECORDS + 1);
    assertEquals(
        numbersUpTo(2 * RECORDS), consume("stranger", "client-own.properties", 2 * RECORDS));
  }

  @Test
  @Order(20)
  void admitsOnlyPodsWithTheLabels() {
    assertEquals(numbersUpTo(2 * RECORDS), consume("admitted", "client.properties", 2 * RECORDS));
    assertEquals(0, connectToInternalListener("admitted").status());
    assertNotEquals(0, connectToInternalListener("stranger").status());
    String status = testCluster.project().startMvn("status").awaitExit().output();
    assertTrue(status.contains("stranger"), status);

    testCluster.namespace().kubectl("label", "pod", "stranger", "app=shop", "--overwrite");
    Wait.until(
        "the relabelled pod can connect",
        () -> connectToInternalListener("stranger").status() == 0);
  }

  private static Command.Result connectToInternalListener(String pod) {
    String connect = "timeout 10 bash -c ': </dev/tcp/kafka-bootstrap/9095'";
    return testCluster.namespace().tryKubectl("exec", pod, "--", "sh", "-c", connect);
  }

  private static void produce(String pod, String config, int firstNumber) {
    String numbers = "seq %s %s | ".formatted(firstNumber, firstNumber + RECORDS - 1);
    testCluster.namespace().exec(pod, "client", numbers + toolCommand("producer", config));
  }

  /** Reads the topic from the beginning, and returns the sorted values. */
  private static List<Integer> consume(String pod, String config, int records) {
    String options =
        " --group shop-$$ --from-beginning --timeout-ms 120000 --max-messages " + records;
    return testCluster
        .namespace()
        .exec(pod, "client", toolCommand("consumer", config) + options)
        .lines()
        .filter(line -> line.matches("[0-9]+"))
        .map(Integer::valueOf)
        .sorted()
        .toList();
  }

  private static String toolCommand(String tool, String config) {
    String file = "/etc/kafka-client/" + config;
    return ("/opt/kafka/bin/kafka-console-%s.sh --topic drill --command-config %s"
            + " --bootstrap-server $(sed -n 's/^bootstrap.servers=//p' %s)")
        .formatted(tool, file, file);
  }

  private static List<Integer> numbersUpTo(int last) {
    return IntStream.rangeClosed(1, last).boxed().toList();
  }
}
