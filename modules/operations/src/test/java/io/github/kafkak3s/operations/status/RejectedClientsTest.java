package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.operations.status.SimulatedStates.loadCommittedManifests;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.RejectedClientLogs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} on the log entries of real brokers. */
class RejectedClientsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SSL to SASL_SSL | security.protocol to SASL_SSL
      PLAINTEXT to SASL_SSL | fails the TLS handshake
      untrusted CA | trusts the cluster
      no certificate | has a certificate
      wrong mechanism | sasl.mechanism
      token without scope | OAuth token
      SSL to PLAINTEXT | TLS on a plaintext listener
      SASL_SSL to SASL_PLAINTEXT | TLS on a plaintext listener
      HTTP to PLAINTEXT | sends HTTP
      wrong password | rejects the password
      no ACL | authorization error
      """)
  void namesClientAndItsMistake(String client, String expected) throws Exception {
    for (String entry : RejectedClientLogs.of(client)) {
      SimulatedKubernetes cluster = logging(entry.repeat(3), "10.42.2.31", "18:44:50");
      assertEquals(1, cluster.problems().size(), entry);
      assertContains(expected, cluster.statusMessages());
      assertContains("10.42.2.31", cluster.statusMessages());
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      1 | 10.42.2.31 | 18:44:50
      3 | 10.42.2.31 | 18:40:00
      3 | 10.42.0.9 | 18:44:50
      """)
  void ignoresSingleAttemptsStoppedClientsAndBrokers(int attempts, String address, String time)
      throws Exception {
    for (String entry : RejectedClientLogs.of("untrusted CA")) {
      assertEquals(List.of(), logging(entry.repeat(attempts), address, time).problems());
    }
  }

  private static SimulatedKubernetes logging(String entries, String address, String time)
      throws Exception {
    String log =
        entries.replace("127.0.0.1", address).replaceAll("(?m)^\\[[^,]+", "[2026-12-20 " + time);
    return new SimulatedKubernetes(
        loadCommittedManifests("smallest"), YamlNodes.parse("""
        at: [kafka-1]
        changes: {Pod/kafka-0: {status: {podIP: 10.42.0.9}}}
        log: |
        """ + log.indent(2)));
  }
}
