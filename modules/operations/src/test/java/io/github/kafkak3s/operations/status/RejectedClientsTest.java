package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.operations.status.SimulatedStates.loadCommittedManifests;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.RejectedClientLogs;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} on the log entries of real brokers. */
class RejectedClientsTest {
  private static final String SECURED_WITH_RESTARTER = """
        agent: false
        bootstrap: false
        restarter: true
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        topics: {t: {partitions: 1}}
      """;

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

  /** Each of the three brokers has logged the same number of attempts from 10.42.2.31. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kafka-restarter-7d4f9c-x2x4k | 1 | ''
      kafka-restarter-7d4f9c-x2x4k | 4 | ''
      kafka-provision-7d4f9c-x2x4k | 4 | ''
      ''                           | 1 | ''
      ''                           | 2 | the client at 10.42.2.31
      shop                         | 1 | shop
      """)
  void reportsHandshakesOfClientsButNotOfGeneratedPrograms(
      String podWithAddress, int attemptsPerBroker, String reportedClient) throws Exception {
    CommittedManifests committed = ScaledBundles.compileWith(SECURED_WITH_RESTARTER);
    for (String entry : RejectedClientLogs.of("untrusted CA")) {
      List<YamlNode> states = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        String line = entry.replace("channelId=127.0.0.1", "channelId=10.42.0." + i);
        states.add(YamlNodes.parse("at: [kafka-" + i + "]\nlog: |\n"
            + rewrite(line.repeat(attemptsPerBroker), "10.42.2.31", "18:44:50").indent(2)));
      }
      if (!podWithAddress.isEmpty()) {
        states.add(YamlNodes.parse(
            "changes: {Pod/%1$s: {kind: Pod, metadata: {name: %1$s}, status: {podIP: 10.42.2.31}}}"
                .formatted(podWithAddress)));
      }

      List<Problem> problems =
          new SimulatedKubernetes(committed, states.toArray(YamlNode[]::new)).problems();

      assertEquals(
          reportedClient.isEmpty() ? List.of() : List.of(List.of(reportedClient)),
          problems.stream().map(Problem::pods).toList(),
          problems::toString);
    }
  }

  private static String rewrite(String entries, String address, String time) {
    return entries.replace("127.0.0.1", address).replaceAll("(?m)^\\[[^,]+", "[2026-12-20 " + time);
  }

  private static SimulatedKubernetes logging(String entries, String address, String time)
      throws Exception {
    String log = rewrite(entries, address, time);
    return new SimulatedKubernetes(
        loadCommittedManifests("smallest"), YamlNodes.parse("""
        at: [kafka-1]
        changes: {Pod/kafka-0: {status: {podIP: 10.42.0.9}}}
        log: |
        """ + log.indent(2)));
  }
}
