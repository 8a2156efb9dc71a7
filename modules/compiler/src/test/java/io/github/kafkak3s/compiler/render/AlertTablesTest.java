package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests that the manual's tables list exactly the alerts that each mode generates. */
class AlertTablesTest {
  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `(Kafka\\w+)` \\|");
  private static final Pattern RULE = Pattern.compile("\\balert=(\\w+)");

  /** Turns on every feature that has an alert. */
  private static final String SPEC = """
      spec:
        agent: %s
        restarter: true
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        topics: {orders: {}}
        users: {shop: {writes: [orders]}}
        backup: {repository: "s3:https://s3.example.com/backups/kafka", secret: backup-storage}
        metrics: {alerts: true}
      """;

  @Test
  void mainPageListsTheAlertsOfUnmodifiedKafka() throws IOException {
    assertEquals(generatedAlerts(false), documentedAlerts("docs/metrics.md"));
  }

  @Test
  void agentPageListsTheAlertsThatTheAgentAdds() throws IOException {
    Set<String> documented = documentedAlerts("docs/metrics.md");
    documented.addAll(documentedAlerts("docs/agent/metrics.md"));

    assertEquals(generatedAlerts(true), documented);
  }

  private static Set<String> generatedAlerts(boolean hasAgent) {
    Cluster cluster = Clusters.minimalCluster(SPEC.formatted(hasAgent));
    List<?> rules = Renderer.render(cluster, List.of(), new Findings()).stream()
        .map(RenderedObject::tree)
        .filter(object -> "PrometheusRule".equals(object.get("kind")))
        .toList();
    return findNames(RULE, rules.toString());
  }

  private static Set<String> documentedAlerts(String page) throws IOException {
    return findNames(TABLE_ROW, Files.readString(CaseFiles.repositoryRoot().resolve(page)));
  }

  private static Set<String> findNames(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
