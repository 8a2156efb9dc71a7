package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.manifests.LintContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the deadlocks that keep a hand-written dynamic quorum from starting. */
class DynamicQuorumStartTest {
  private static final String MANIFESTS = """
      apiVersion: v1
      kind: Service
      metadata: {name: bus, namespace: events}
      spec: {clusterIP: None, publishNotReadyAddresses: %s, selector: {app: bus}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus, namespace: events}
      spec:
        serviceName: bus
        replicas: %s
        podManagementPolicy: %s
        template:
          metadata: {labels: {app: bus}}
          spec:
            containers:
            - name: kafka
              image: apache/kafka:4.2.0
              readinessProbe: {tcpSocket: {port: %s}}
              command:
              - bash
              - -ec
              - |
                cat > /tmp/node.properties <<END
                node.id=${HOSTNAME##*-}
                process.roles=broker,controller
                listeners=PLAINTEXT://:9092,CONTROLLER://:9093
                advertised.listeners=PLAINTEXT://$HOSTNAME.bus:9092,CONTROLLER://$HOSTNAME.bus:9093
                controller.listener.names=CONTROLLER
                controller.quorum.bootstrap.servers=bus-0.bus:9093
                controller.quorum.auto.join.enable=%s
                END
                if [ $HOSTNAME = bus-0 ]; then flag="%s"; else flag="%s"; fi
                kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ -c /tmp/node.properties $flag
                exec kafka-server-start.sh /tmp/node.properties
      """;

  @ParameterizedTest
  @CsvSource(textBlock = """
      true, 3, OrderedReady, 9092, true, --standalone, -N, KK5008 WARNING
      true, 5, OrderedReady, 9092, true, -s, --no-initial-controllers, KK5008 WARNING
      true, 3, OrderedReady, 9092, false, -I $VOTERS, -I $VOTERS, KK5008 ERROR
      false, 3, Parallel, 9092, true, --standalone, -N, KK5001 WARNING
      true, 3, Parallel, 9092, true, --standalone, -N, ''
      false, 3, OrderedReady, 9093, true, --standalone, -N, ''
      true, 1, OrderedReady, 9092, true, --standalone, -N, ''
      true, 3, OrderedReady, 9092, false, --standalone, -N, ''
      true, 3, OrderedReady, 9092, false, --standalone, --standalone, ''
      """)
  void reportsOnlyIfTheFirstPodNeedsOtherVoters(
      boolean publishes,
      int pods,
      String policy,
      int probedPort,
      boolean joins,
      String firstFlag,
      String otherFlag,
      String expected) {
    String text =
        MANIFESTS.formatted(publishes, pods, policy, probedPort, joins, firstFlag, otherFlag);

    List<ObjectFinding> findings = Bundles.runRules(
        Bundles.rulesWithIds("KK5001", "KK5008"),
        Bundles.parse(Map.of("bus.yaml", text), LintContext.NONE));

    assertEquals(
        expected,
        findings.stream()
            .map(each -> each.ruleId() + " " + each.finding().severity().name())
            .collect(Collectors.joining(", ")));
  }
}
