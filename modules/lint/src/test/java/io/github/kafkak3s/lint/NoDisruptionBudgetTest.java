package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the consequence text of KK7005 matches the roles and the placement of the pods that
 * have no PodDisruptionBudget.
 */
class NoDisruptionBudgetTest {
  private static final Map<String, String> EVICTION_TEXT_BY_PLACEMENT = Map.of(
      "together", "kubectl drain can evict several Kafka pods at once. Then ",
      "apart",
          "if several nodes are drained at the same time, their Kafka pods are evicted together. Then ");
  private static final Map<String, String> OUTAGE_TEXT_BY_ROLE = Map.of(
      "all", "the quorum is lost, and writes with acks=all fail",
      "brokers", "partitions go offline, and writes with acks=all fail",
      "controllers", "the quorum is lost, and Kafka cannot elect partition leaders");
  private static final String AFFINITY = """
      affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kafka}}}
            containers:""";

  @ParameterizedTest
  @CsvSource({
    "set-per-broker, x, x, together, all",
    "set-per-broker, containers:, AFFINITY, apart, all",
    "apache-script, x, x, together, all",
    "apache-script, containers:, AFFINITY, apart, all",
    "roles-apart, 'name: broker, namespace: shop}\nspec:\n  serviceName: broker\n  replicas: 1',"
        + " 'name: broker, namespace: shop}\nspec:\n  serviceName: broker\n  replicas: 3',"
        + " together, brokers",
    "roles-apart, 'name: ctl, namespace: shop}\nspec:\n  serviceName: ctl\n  replicas: 1',"
        + " 'name: ctl, namespace: shop}\nspec:\n  serviceName: ctl\n  replicas: 3',"
        + " together, controllers",
  })
  void describesOutageByRoleAndPlacement(
      String base, String from, String to, String evicted, String lost) throws IOException {
    Map<String, String> texts = new TreeMap<>(MutationBase.read(base).texts());
    if (!from.equals("x")) {
      String with = to.equals("AFFINITY") ? AFFINITY : to;
      texts.replaceAll((file, text) -> text.replace(from, with));
    }
    List<String> found =
        Bundles.runRules(Bundles.rulesWithIds("KK7005"), Bundles.parse(texts, LintContext.NONE))
            .stream()
            .map(ObjectFinding::finding)
            .map(Finding::consequence)
            .toList();
    assertEquals(
        List.of(EVICTION_TEXT_BY_PLACEMENT.get(evicted) + OUTAGE_TEXT_BY_ROLE.get(lost)), found);
  }
}
