package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that a finding reported as the effect of another finding disappears when its cause is
 * fixed.
 */
class CauseAndEffectTest {
  private static final String STATEFUL_SET_FILE = "kafka-statefulset.yaml";
  private static final String ENV_KEY_LINE = "        env:\n";

  /**
   * An edit that fixes one finding in the hand-written sample manifests of
   * {@code HandWrittenSample}.
   *
   * @param cause the rule whose finding the edit fixes
   * @param effects the rules whose errors disappear as a result
   * @param file the file to edit
   * @param from the text to replace
   * @param to the replacement text
   */
  private record CauseFix(
      String cause, List<String> effects, String file, String from, String to) {}

  private static final List<CauseFix> FIXES = List.of(
      new CauseFix("KK1001", List.of("KK1002"), "kafka-secrets.yaml", "\ndata:", "\nstringData:"),
      new CauseFix(
          "KK2101",
          List.of("KK2102", "KK3006"),
          STATEFUL_SET_FILE,
          ENV_KEY_LINE,
          """
                  command:
                  - sh
                  - -c
                  - |
                    export KAFKA_BROKER_ID=$((${HOSTNAME##*-} + 1))
                    exec /etc/confluent/docker/run
          """ + ENV_KEY_LINE),
      new CauseFix(
          "KK4001",
          List.of("KK3002"),
          STATEFUL_SET_FILE,
          ENV_KEY_LINE,
          ENV_KEY_LINE + "        - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}\n"),
      new CauseFix(
          "KK4002",
          List.of("KK3004"),
          STATEFUL_SET_FILE,
          ENV_KEY_LINE,
          ENV_KEY_LINE + "        - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}\n"),
      new CauseFix(
          "KK4004",
          List.of("KK4005"),
          STATEFUL_SET_FILE,
          ENV_KEY_LINE,
          "        command: [kafka-server-start, /etc/kafka/server.properties]\n" + ENV_KEY_LINE),
      new CauseFix(
          "KK4005",
          List.of("KK4003", "KK4009"),
          STATEFUL_SET_FILE,
          ENV_KEY_LINE,
          "        command: [kafka-server-start, /etc/kafka/server.properties]\n" + ENV_KEY_LINE));

  @TestFactory
  Stream<DynamicTest> fixingCauseRemovesItsEffects() {
    return FIXES.stream()
        .map(mend -> dynamicTest(mend.cause(), () -> assertFixRemovesEffects(mend)));
  }

  private static void assertFixRemovesEffects(CauseFix fix) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>(HandWrittenSample.read().texts());
    Map<String, String> causes = causesOfErrors(texts);
    fix.effects().forEach(effect -> assertEquals(fix.cause(), causes.get(effect), effect));

    String text = texts.get(fix.file());
    assertTrue(text.contains(fix.from()), fix.from());
    texts.put(fix.file(), text.replace(fix.from(), fix.to()));
    SortedSet<String> left = new TreeSet<>(causesOfErrors(texts).keySet());
    assertTrue(!left.contains(fix.cause()), fix.cause());
    left.retainAll(fix.effects());
    assertEquals(new TreeSet<>(), left);
  }

  /**
   * Maps each rule that reports an error to the rule that caused the error, or to an empty string.
   */
  private static Map<String, String> causesOfErrors(SortedMap<String, String> texts)
      throws IOException {
    return new RuleCase(texts, HandWrittenSample.read().context(), new TreeSet<>())
        .findings().stream()
            .filter(finding -> finding.severity() == Severity.ERROR)
            .collect(Collectors.toMap(
                finding -> finding.rule().id(), Finding::cause, (one, other) -> one, TreeMap::new));
  }

  /**
   * An unpinned image may resolve to a KRaft-only release. In that case, the missing KRaft settings
   * must not be reported as separate problems.
   */
  @Test
  void reportsZooKeeperModeWithoutFollowUpErrors() throws IOException {
    String deployment = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: broker}
        spec:
          selector: {matchLabels: {app: broker}}
          template:
            metadata: {labels: {app: broker}}
            spec:
              containers:
              - name: broker
                image: confluentinc/cp-kafka:latest
                env:
                - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://localhost:9092"}
        """;
    Map<String, String> causes = causesOfErrors(new TreeMap<>(Map.of("broker.yaml", deployment)));
    assertTrue(causes.containsKey("KK3019"));
    assertTrue(Collections.disjoint(causes.keySet(), List.of("KK3010", "KK4001", "KK4002")));
  }

  @Test
  void summaryCountsRootCauses() throws IOException {
    LintRun run = newLintRun();
    Bundles.lint(
        run,
        Bundles.parse(HandWrittenSample.read().texts(), HandWrittenSample.read().context()),
        LintSettings.DEFAULT);
    LintReport report = run.finish(LintSettings.DEFAULT);
    assertEquals("20 errors (12 causes), 23 warnings, 20 infos in 5 files", report.summary());
    assertEquals(
        Map.of(
            "KK1002", "KK1001",
            "KK2102", "KK2101",
            "KK3002", "KK4001",
            "KK3004", "KK4002",
            "KK3006", "KK2101",
            "KK4003", "KK4005",
            "KK4005", "KK4004",
            "KK4009", "KK4005",
            "KK7001", "KK5001"),
        report.findings().stream()
            .filter(finding -> !finding.cause().isEmpty())
            .collect(Collectors.toMap(finding -> finding.rule().id(), Finding::cause)));
  }

  @Test
  void countsEffectAsCauseWhenItsCauseIsSuppressed() throws IOException {
    SortedMap<String, String> texts = new TreeMap<>(HandWrittenSample.read().texts());
    texts.computeIfPresent(
        "kafka-secrets.yaml",
        (file, text) -> text.replace(
            "\n  ssl.key:", "\n  # kafka-k3s:ignore KK1001 made elsewhere\n  ssl.key:"));
    LintRun run = newLintRun();
    Bundles.lint(
        run, Bundles.parse(texts, HandWrittenSample.read().context()), LintSettings.DEFAULT);
    assertEquals(
        "19 errors (12 causes), 23 warnings, 20 infos in 5 files; 1 suppressed",
        run.finish(LintSettings.DEFAULT).summary());
  }

  private static LintRun newLintRun() {
    return new LintRun(RegisteredRule.all(), LocalDate.of(2027, 1, 1), Baseline.empty(), false);
  }
}
