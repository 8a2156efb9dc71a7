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
      config: {}                                            | max.connections | 3000
      nodePools: {kafka: {heap: 256m}}                      | max.connections | 800
      nodePools: {kafka: {heap: 200m}}                      | max.connections | 800
      nodePools: {kafka: {heap: 384m}}                      | max.connections | 2080
      nodePools: {kafka: {config: {max.connections: 7}}}    | max.connections | 7
      config: {listener.name.client.max.connections: 5000}  | max.connections | 5000
      config: {}                                            | max.connections.per.ip | 900
      config: {max.connections: 10000}                      | max.connections.per.ip | 3000
      config: {max.connections: 2}                          | max.connections.per.ip | 240
      config: {max.connections.per.ip: 2000}                | max.connections.per.ip | 2000
      EXPOSED                                               | listener.name.out.max.connections | 1800
      EXPOSED, config: {listener.name.out.max.connections: 9} | listener.name.out.max.connections | 9
      config: {}                                            | producer.id.expiration.ms | 3600000
      nodePools: {kafka: {heap: 200m}}                      | producer.id.expiration.ms | 1800000
      config: {transaction.max.timeout.ms: 7200000}         | producer.id.expiration.ms | 7200000
      config: {transaction.max.timeout.ms: 90000000}        | producer.id.expiration.ms |
      config: {}                                            | log.cleaner.dedupe.buffer.size | 33554432
      config: {log.cleaner.threads: 64}                     | log.cleaner.dedupe.buffer.size | 67108864
      SCRAM                                                 | connection.failed.authentication.delay.ms | 1000
      SCRAM, config: {connections.max.idle.ms: 1000}        | connection.failed.authentication.delay.ms |
      SCRAM                                                 | connections.max.reauth.ms | 600000
      SCRAM, config: {queued.max.request.bytes: 200000000}  | connections.max.reauth.ms |
      config: {}                                            | queued.max.request.bytes | 106954752
      config: {socket.request.max.bytes: 200000000}         | queued.max.request.bytes | 200000000
      version: 4.1.2                                        | queued.max.request.bytes |
      SCRAM                                                 | queued.max.request.bytes |
      OAUTH                                                 | queued.max.request.bytes |
      SCRAM, config: {connections.max.reauth.ms: 60000}     | queued.max.request.bytes |
      SCRAM, config: {connections.max.reauth.ms: 0}         | queued.max.request.bytes | 106954752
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
      assertEquals(node.id() == 100, node.options().containsKey("max.connections"));
    }
  }
}
