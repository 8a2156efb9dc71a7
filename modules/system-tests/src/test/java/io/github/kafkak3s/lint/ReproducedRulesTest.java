package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.compiler.render.TlsAllReleasesTest;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.lint.rules.image.ImageAllReleasesTest;
import io.github.kafkak3s.lint.rules.options.StartAllReleasesTest;
import io.github.kafkak3s.lint.rules.quorum.QuorumAllReleasesTest;
import io.github.kafkak3s.lint.rules.replication.ReplicationAllReleasesTest;
import io.github.kafkak3s.lint.rules.security.SecurityAllReleasesTest;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.operations.runbook.RunbookAllReleasesTest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Keeps tools/reproduced-rules.md in sync with the tests. That page lists the rules whose
 * consequences are reproduced on real brokers, and the affected releases. It also explains why the
 * other rules have no such test.
 */
class ReproducedRulesTest {
  private static final List<Class<?>> CONSEQUENCE_TEST_CLASSES = List.of(
      StartAllReleasesTest.class,
      QuorumAllReleasesTest.class,
      ReplicationAllReleasesTest.class,
      RunbookAllReleasesTest.class,
      SecurityAllReleasesTest.class,
      TlsAllReleasesTest.class,
      ImageAllReleasesTest.class);

  private static final String KUBERNETES_BEHAVIOUR_REASON =
      "the behaviour comes from Kubernetes, not Kafka";
  private static final String ADVICE_ONLY_REASON = "advice only; nothing fails";

  /** The reason why a rule category has no test, keyed by the first two digits of the rule ID. */
  private static final Map<String, String> REASONS_BY_AREA = Map.of(
      "00", "checks kafka.yaml only",
      "10", KUBERNETES_BEHAVIOUR_REASON,
      "31", "checks declared topics and users",
      "40", "the behaviour comes from the image's start scripts or from Kubernetes",
      "50", KUBERNETES_BEHAVIOUR_REASON,
      "60", KUBERNETES_BEHAVIOUR_REASON,
      "70", KUBERNETES_BEHAVIOUR_REASON,
      "80", "a security exposure, or behaviour of Kubernetes",
      "90", "the behaviour comes from Kubernetes or a GitOps controller");

  /** The reason why an individual rule has no test, which overrides the reason for its category. */
  private static final Map<String, String> REASONS_BY_RULE = Map.of(
      "KK2104", "depends on the pod's DNS search domains",
      "KK2105", ADVICE_ONLY_REASON,
      "KK2114", KUBERNETES_BEHAVIOUR_REASON,
      "KK2119", "compares two successive bundles",
      "KK3508", "a proof; other tests check it against Kafka's replica placement",
      "KK5020", "appears only when a certificate expires",
      "KK7026", "a sizing guideline from tools/bench/capacity",
      "KK3513", "needs two hosts",
      "KK3514", "a setting of clients, not of brokers");

  private static Map<String, List<Method>> testsByRule() {
    Map<String, List<Method>> cases = new TreeMap<>();
    for (Class<?> type : CONSEQUENCE_TEST_CLASSES) {
      Arrays.stream(type.getDeclaredMethods())
          .filter(method -> method.isAnnotationPresent(Reproduces.class))
          .sorted(Comparator.comparing(Method::getName))
          .forEach(method -> {
            for (String rule : method.getAnnotation(Reproduces.class).value()) {
              cases.computeIfAbsent(rule, key -> new ArrayList<>()).add(method);
            }
          });
    }
    return cases;
  }

  private static Optional<String> reasonForMissingTest(String rule) {
    return Optional.ofNullable(REASONS_BY_RULE.get(rule))
        .or(() -> Optional.ofNullable(REASONS_BY_AREA.get(rule.substring(2, 4))));
  }

  private static String renderPage() {
    Map<String, List<Method>> cases = testsByRule();
    StringBuilder with = new StringBuilder();
    StringBuilder without = new StringBuilder();
    for (RuleTable.Row row : RuleIndex.activeRuleRows()) {
      String id = row.rule().id();
      String start = "| [%s](../docs/rules/%s) | %s | "
          .formatted(id, row.rule().pageFileName(), row.rule().slug());
      List<Method> methods = cases.getOrDefault(id, List.of());
      if (!methods.isEmpty()) {
        with.append(start)
            .append(methods.get(0).getAnnotation(Reproduces.class).from())
            .append(" | ")
            .append(methods.stream()
                .map(method ->
                    "`" + method.getDeclaringClass().getSimpleName() + "#" + method.getName() + "`")
                .collect(Collectors.joining("<br>")))
            .append(" |\n");
      }
      if (!row.check().isEmpty() && !cases.containsKey(id)) {
        without.append(start).append(reasonForMissingTest(id).orElse("?")).append(" |\n");
      }
    }
    return """
        # Rules reproduced on real brokers

        <!-- Generated from the tests. Do not edit: CONTRIBUTING.md explains how to regenerate it. -->

        Many rules describe broker behaviour. For these rules, a test starts real Kafka nodes with the smallest
        broken configuration and asserts the documented consequence: an exit code and log message, a rejected
        request, or an effective config value. The tested releases are %s.

        ```sh
        .ci/all-releases                             # every release
        .ci/all-releases -Dkafka-k3s.releases=4.3.1  # one release
        ```

        ## Rules with a test

        | rule | name | from | tests |
        |---|---|---|---|
        """.formatted(String.join(", ", SampleBundles.RELEASES)) + with + """

        ## Rules without a test

        | rule | name | why |
        |---|---|---|
        """ + without;
  }

  @Test
  void everyTestReferencesExistingRule() {
    testsByRule().keySet().forEach(rule -> assertTrue(RuleTable.find(rule).isPresent(), rule));
  }

  @Test
  void everyRuleHasTestOrReason() {
    Map<String, List<Method>> cases = testsByRule();
    List<String> neither = RuleTable.rows().stream()
        .filter(row -> !row.check().isEmpty())
        .map(row -> row.rule().id())
        .filter(rule -> !cases.containsKey(rule) && reasonForMissingTest(rule).isEmpty())
        .toList();
    assertEquals(List.of(), neither);
    List<String> both =
        REASONS_BY_RULE.keySet().stream().filter(cases::containsKey).sorted().toList();
    assertEquals(List.of(), both);
  }

  @Test
  void reproducedRulesPageIsUpToDate() throws Exception {
    GoldenFiles.assertFileMatches(
        CaseFiles.repositoryRoot().resolve("tools/reproduced-rules.md"), renderPage());
  }
}
