package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.cluster.ClusterNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the default limits for clients, and how they follow the user's config. */
class ClientLimitsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      config: {}                                            | max.connections |
      config: {}                                            | listener.name.client.max.connections | 3000
      config: {}                                            | listener.name.replication.max.connections |
      nodePools: {kafka: {heap: 256m}}                      | listener.name.client.max.connections | 800
      nodePools: {kafka: {heap: 200m}}                      | listener.name.client.max.connections | 800
      nodePools: {kafka: {heap: 384m}}                      | listener.name.client.max.connections | 2080
      config: {max.connections: '2147483647'}               | listener.name.client.max.connections |
      config: {listener.name.client.max.connections: 5000}  | listener.name.client.max.connections | 5000
      config: {listener.name.client.max.connections: 5000}  | max.connections.per.ip | 1500
      config: {}                                            | max.connections.per.ip | 900
      nodePools: {kafka: {heap: 256m}}                      | max.connections.per.ip | 600
      config: {max.connections: 10000}                      | max.connections.per.ip | 3000
      config: {max.connections: 2}                          | max.connections.per.ip | 600
      config: {max.connections.per.ip: 2000}                | max.connections.per.ip | 2000
      EXPOSED                                               | listener.name.out.max.connections | 1800
      EXPOSED                                               | listener.name.client_tls.max.connections | 3000
      EXPOSED, config: {listener.name.out.max.connections: 9} | listener.name.out.max.connections | 9
      config: {}                                            | producer.id.expiration.ms |
      config: {}                                            | queued.max.request.bytes |
      config: {}                                            | log.cleaner.dedupe.buffer.size | 33554432
      config: {log.cleaner.threads: 32}                     | log.cleaner.dedupe.buffer.size | 67108864
      config: {log.cleaner.threads: 64}                     | log.cleaner.dedupe.buffer.size |
      SCRAM                                                 | connection.failed.authentication.delay.ms | 1000
      SCRAM, config: {connections.max.idle.ms: 1000}        | connection.failed.authentication.delay.ms |
      SCRAM                                                 | connections.max.reauth.ms | 600000
      SCRAM, config: {queued.max.request.bytes: 200000000}  | connections.max.reauth.ms |
      OAUTH                                                 | queued.max.request.bytes |
      """)
  void derivesLimitFromHeapAndConfig(String fields, String property, String expected) {
    String spec = fields
        .replace("SCRAM", "tls: {secret: tls}, authentication: scram-sha-512")
        .replace(
            "OAUTH",
            "tls: {secret: tls}, authentication: oauth,"
                + " oauth: {issuer: 'https://sso.example.org/realms/shop', audience: kafka}")
        .replace(
            "EXPOSED",
            "tls: {secret: tls}, authentication: mutual-tls, listeners:"
                + " {OUT: {port: 9097, for: clients, expose: {type: NodePort, host: k3s.lan, port: 30000}}}");

    ClusterNode broker = Clusters.minimalCluster("spec: {" + spec + "}").nodes().get(0);

    assertEquals(expected, broker.options().get(property));
  }

  @Test
  void limitsOnlyBrokers() {
    for (ClusterNode node : Clusters.withDedicatedControllers(1, "{}").nodes()) {
      assertEquals(node.id() == 100, node.options().containsKey("max.connections.per.ip"));
    }
  }
}
