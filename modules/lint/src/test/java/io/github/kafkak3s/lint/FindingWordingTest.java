package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.lint.report.ProofText;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the wording of findings for rules that choose between several consequences or help texts.
 * Also tests the summary line on fault tolerance.
 */
class FindingWordingTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KK2101 | bad-each-pod-its-own-voter | each pod forms its own quorum
      KK2101 | bad-each-pod-its-own-voter | list each pod in KAFKA_CONTROLLER_QUORUM_VOTERS
      KK2101 | bad-deployment | run a single pod, or use a StatefulSet
      KK2101 | bad-deployment-of-brokers | only one of the pods can register
      KK2102 | bad-all-voters-at-the-headless-service | as in 0@kafka-0.kafka.events.svc.cluster.local:9093
      KK3503 | bad-short-name-alone | set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3
      KK3503 | bad-short-name-before-the-usual-one | set KAFKA_DEFAULT_REPLICATION_FACTOR=3
      KK3501 | bad-topic-with-the-replicas-of-the-brokers | --config min.insync.replicas=2
      KK7003 | bad-own-image | in the Service "kafka". Set podManagementPolicy: Parallel
      KK7003 | bad-dynamic-quorum | in the Service "kafka". Set podManagementPolicy: Parallel
      KK9015 | bad-common-labels | selector of a StatefulSet is immutable
      KK9015 | bad-labels | set metadata.labels in kafka.yaml
      KK9015 | bad-labels-in-templates | restarts every Kafka pod
      KK9015 | bad-argo-cd-replicas | set replicas of the node pool
      KK1002 | bad-misspelt-volume | mount "data" instead
      KK5017 | bad-port-of-kafka-behind-traefik | advertise kafka.example.com:443
      KK6002 | bad-limit-of-a-topic | set retention.bytes=2576351232 and segment.bytes=858783744
      """)
  void reportsCaseSpecificConsequenceAndHelp(String id, String name, String expectedText)
      throws IOException {
    Finding finding = RuleCases.forRule(id).get(name).findings().stream()
        .filter(each -> each.rule().id().equals(id))
        .findFirst()
        .orElseThrow();
    String said = finding.consequence() + "\n" + finding.help();
    assertTrue(said.contains(expectedText), said);
  }

  /** Each row replaces one string in the manifests of a healthy three-node cluster. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      env: | env: | survives the loss of any one node: writes continue, and no record that was written with acks=all is lost
      KAFKA_MIN_INSYNC_REPLICAS, value: "2" | KAFKA_MIN_INSYNC_REPLICAS, value: "1" | keeps accepting writes after the loss of any one node, but acknowledged records can be lost when kafka-0 loses its disk (default topics)
      KAFKA_MIN_INSYNC_REPLICAS, value: "2" | KAFKA_MIN_INSYNC_REPLICAS, value: "3" | stops when a pod fails, and during each update. Only its records survive the loss of any one node
      KAFKA_LOG_DIRS, value: "/var/lib/kafka/data/kraft" | KAFKA_HEAP_OPTS, value: -Xmx1Gi | does not start (KK7010)
      $(POD_NAME).kafka.events.svc.cluster.local | 0.0.0.0 | does not start (KK5002)
      $(POD_NAME).kafka.events.svc.cluster.local | localhost | starts, but each partition has only one in-sync replica, because followers cannot fetch (KK5002)
      readinessProbe: | livenessProbe: {httpGet: {port: 9092}}\\n        readinessProbe: | does not start (KK7020)
      tcpSocket: {port: client} | httpGet: {port: client} | has pods that never become ready (KK7020)
      tcpSocket: {port: client} | tcpSocket: {port: clients} | has pods that never become ready (KK1007)
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3" | KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "5" | cannot create __consumer_offsets, because it has too few brokers for replication factor 5
      apiVersion: apps/v1 | {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: peers, namespace: events}, spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: kafka}}}]}]}}\\n---\\napiVersion: apps/v1 | does not serve all of its clients (KK5014)
      KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3" | KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false" | lint cannot tell which failures it survives, because clients create the topics with an unknown replication factor (kafka.yaml:36). The proof requires that the manifests state how each topic is replicated
      """)
  void summaryLineStatesEffectOfErrors(String from, String to, String line) throws IOException {
    MutationBase base = MutationBase.read("pod-index");
    SortedMap<String, String> texts = new TreeMap<>(base.texts());
    texts.replaceAll((file, text) -> text.replace(from, to.replace("\\n", "\n")));
    String last = proofLines(texts, base, RegisteredRule.all()).get(0);
    assertEquals(line, last.replaceFirst(".*?controllers\\):? ", ""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      value: "9000"                                       | false
      value: "900000"                                     | true
      valueFrom: {secretKeyRef: {name: site, key: value}} | true
      """)
  void lastLineStatesThatFaultToleranceIsNotProved(String value, boolean isUnproved)
      throws IOException {
    MutationBase base = MutationBase.read("pod-index");
    SortedMap<String, String> texts = new TreeMap<>(base.texts());
    texts.replaceAll((file, text) -> text.replace(
        "env:", "env:\n        - {name: KAFKA_BROKER_SESSION_TIMEOUT_MS, " + value + "}"));

    String summary = lint(texts, base, RegisteredRule.all()).summary();

    assertEquals(isUnproved, summary.endsWith("of 1 cluster is not proved"), summary);
  }

  @Test
  void summaryNamesSuppressedErrorThatBreaksReplication() throws IOException {
    MutationBase base = MutationBase.read("pod-index");
    SortedMap<String, String> texts = new TreeMap<>(base.texts());
    texts.put("policy.yaml", """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: quorum, namespace: events}
        spec:
          podSelector: {}
          ingress: [{ports: [{port: 9093}]}] # kafka-k3s:ignore KK5014 another policy opens the port
        """);

    String line = proofLines(texts, base, RegisteredRule.all()).get(0);

    assertTrue(
        line.endsWith(
            "This assumes that the brokers reach each other, although the error KK5014 is suppressed (policy.yaml:6)"),
        line);
  }

  /** The three StatefulSets have one pod each, and Kubernetes would update them all at once. */
  @Test
  void restarterStopsOnePodAtATimeAcrossStatefulSets() throws IOException {
    MutationBase base = MutationBase.read("set-per-broker");
    String onePodDown = "(?s).*during an update( or a drain)? no other pod may fail.*";
    String plain = String.join("\n", proofLines(base.texts(), base, List.of()));
    assertFalse(plain.matches(onePodDown), plain);

    SortedMap<String, String> texts = new TreeMap<>(base.texts());
    texts.replaceAll((file, text) -> text.replaceAll(
            "(StatefulSet\\nmetadata: \\{)(.*\\nspec:)",
            "$1annotations: {kafka-k3s/rollout: 5f3a}, $2")
        .replace("RollingUpdate", "OnDelete"));
    String proof = String.join("\n", proofLines(texts, base, List.of()));
    assertTrue(proof.matches(onePodDown), proof);
  }

  private static List<String> proofLines(
      SortedMap<String, String> texts, MutationBase base, List<RegisteredRule> rules) {
    return ProofText.lines(lint(texts, base, rules).proofs().get(0));
  }

  private static LintReport lint(
      SortedMap<String, String> texts, MutationBase base, List<RegisteredRule> rules) {
    LintRun run = new LintRun(rules, LocalDate.of(2027, 1, 1), Baseline.empty(), false);
    Bundles.lint(run, Bundles.parse(texts, base.context()), LintSettings.DEFAULT);
    return run.finish(LintSettings.DEFAULT);
  }
}
