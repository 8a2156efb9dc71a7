package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the help of the replication rules for every small combination of their settings. */
class ReplicationHelpTest {
  private static final List<RegisteredRule> RULES =
      Bundles.rulesWithIds("KK3006", "KK3501", "KK3502", "KK3503", "KK3504", "KK3505");
  private static final Pattern SETTING = Pattern.compile("(KAFKA_\\w+)=(\\d)");
  private static final int MAX_STEPS = 4;
  private static final String STATEFUL_SET = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus}
      spec:
        replicas: %s
        template:
          spec:
            containers:
            - name: kafka
              image: apache/kafka:4.1.0
              env:
              - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
              - {name: KAFKA_PROCESS_ROLES, value: broker}
              - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "9@controller:9093"}
      """;

  private record Cluster(int brokers, Map<String, String> settings) {
    List<Finding> findings() {
      StringBuilder text = new StringBuilder(STATEFUL_SET.formatted(brokers));
      settings.forEach((name, value) ->
          text.append("        - {name: %s, value: \"%s\"}\n".formatted(name, value)));
      return Bundles.runRules(
              RULES, Bundles.parse(Map.of("kafka.yaml", text.toString()), LintContext.NONE))
          .stream()
          .map(ObjectFinding::finding)
          .toList();
    }

    Cluster follow(Finding finding) {
      Map<String, String> changed = new TreeMap<>(settings);
      SETTING
          .matcher(finding.help().replaceFirst("To stay with two brokers.*", ""))
          .results()
          .forEach(each -> changed.put(each.group(1), each.group(2)));
      return new Cluster(finding.help().startsWith("run a third broker") ? 3 : brokers, changed);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void helpAddsNoErrorAndEndsWithoutFindings(int brokers) {
    Map<Cluster, List<Finding>> findings = new LinkedHashMap<>();
    List<String> failures = new ArrayList<>();
    for (Cluster cluster : combinations(brokers)) {
      List<Finding> before = findings.computeIfAbsent(cluster, Cluster::findings);
      for (Finding finding : before) {
        Cluster next = cluster.follow(finding);
        List<Finding> after = findings.computeIfAbsent(next, Cluster::findings);
        if (!errorsOf(before).containsAll(errorsOf(after))) {
          failures.add("%s: %s adds one of %s".formatted(cluster, finding.help(), errorsOf(after)));
        }
        for (int step = 0; step < MAX_STEPS && !after.isEmpty(); step++) {
          next = next.follow(after.get(0));
          after = findings.computeIfAbsent(next, Cluster::findings);
        }
        if (!after.isEmpty()) {
          failures.add("%s: %s never ends".formatted(cluster, finding.help()));
        }
      }
    }

    assertFalse(findings.values().stream().allMatch(List::isEmpty));
    assertEquals("", String.join("\n", failures));
  }

  private static Set<String> errorsOf(List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(finding -> finding.rule().id())
        .collect(Collectors.toSet());
  }

  private static List<Cluster> combinations(int brokers) {
    List<String> values = List.of("1", "2", "3");
    List<Cluster> clusters = new ArrayList<>();
    for (String factor : values) {
      for (String minIsr : values) {
        for (String internalFactor : values) {
          for (String transactionMinIsr : values) {
            clusters.add(new Cluster(
                brokers,
                new TreeMap<>(Map.of(
                    "KAFKA_DEFAULT_REPLICATION_FACTOR", factor,
                    "KAFKA_MIN_INSYNC_REPLICAS", minIsr,
                    "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", internalFactor,
                    "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", internalFactor,
                    "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", transactionMinIsr))));
          }
        }
      }
    }
    return clusters;
  }
}
