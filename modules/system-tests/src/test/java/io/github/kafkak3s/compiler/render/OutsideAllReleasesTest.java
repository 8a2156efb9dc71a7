package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/**
 * Tests that external clients, which cannot resolve cluster DNS names, can bootstrap, produce and
 * consume through the advertised addresses, both before and after a rolling update.
 */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class OutsideAllReleasesTest {
  private static final int RECORDS = 200;

  private static final String PLAINTEXT_KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
        topics: {ports: {}, balanced: {}, web: {}}
        listeners:
          PORTS: {port: 9101, for: clients, expose: {type: NodePort, host: k3s.lan, port: 31090}}
          BALANCED: {port: 9102, for: clients, expose: {type: LoadBalancer, host: nodes.lan, port: 9194}}
      """;

  private static final String SECURED_KAFKA_YAML = PLAINTEXT_KAFKA_YAML + """
          WEB: {port: 9103, for: clients, expose: {type: Traefik, host: kafka.lan, port: %s}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users: {shop: {writes: [ports, balanced, web], reads: [ports, balanced, web]}}
      """;

  /** The expected advertised broker addresses, keyed by the topic that each client uses. */
  private static final Map<String, List<String>> ADVERTISED_ADDRESSES_BY_TOPIC = Map.of(
      "ports", List.of("k3s.lan:31091", "k3s.lan:31092", "k3s.lan:31093"),
      "balanced", List.of("nodes.lan:9195", "nodes.lan:9196", "nodes.lan:9197"),
      "web", List.of("kafka-0.kafka.lan:8443", "kafka-1.kafka.lan:8443", "kafka-2.kafka.lan:8443"));

  @Reproduces({})
  void externalClientsReachEveryBroker(String release) throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, PLAINTEXT_KAFKA_YAML.formatted(release))) {
      Map<String, Path> clients = new LinkedHashMap<>();
      clients.put("ports", cluster.plaintextClientConfig("k3s.lan:31090"));
      clients.put("balanced", cluster.plaintextClientConfig("nodes.lan:9194"));
      assertServesExternalClients(cluster, clients);
    }
  }

  @Reproduces({})
  void externalUsersReachEveryBrokerOverTls(String release) throws Exception {
    String kafkaYaml =
        SECURED_KAFKA_YAML.formatted(release, ExternalAccessProxy.TRAEFIK_WEBSECURE_PORT);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, kafkaYaml)) {
      Map<String, Path> clients = new LinkedHashMap<>();
      for (String way : List.of("ports", "balanced", "web")) {
        clients.put(
            way,
            cluster.clientConfigFromSecret("kafka-user-shop", "client-" + way + ".properties"));
      }
      assertServesExternalClients(cluster, clients);
    }
  }

  private static void assertServesExternalClients(
      GeneratedCluster cluster, Map<String, Path> clients) throws Exception {
    cluster.formatAndStartAll();
    cluster.runProvisioner();
    try (ExternalAccessProxy doors = new ExternalAccessProxy(cluster);
        LoopbackClient client = cluster.connectExternalClient(doors.hostsFileLines(
            "k3s.lan",
            "nodes.lan",
            "kafka.lan",
            "kafka-0.kafka.lan",
            "kafka-1.kafka.lan",
            "kafka-2.kafka.lan"))) {
      for (Map.Entry<String, Path> each : clients.entrySet()) {
        String topic = each.getKey();
        client.loadConfig(each.getValue());
        assertEquals(
            ADVERTISED_ADDRESSES_BY_TOPIC.get(topic),
            client.brokersById().values().stream()
                .map(node -> node.host() + ":" + node.port())
                .toList());
        assertEquals(RECORDS, client.produce(topic, RECORDS));
      }
      cluster.runRollingUpdate();
      for (Map.Entry<String, Path> each : clients.entrySet()) {
        String topic = each.getKey();
        client.loadConfig(each.getValue());
        assertEquals(RECORDS, client.produce(topic, RECORDS));
        assertEquals(RECORDS, client.consume(topic, "shop", RECORDS));
      }
    }
  }
}
