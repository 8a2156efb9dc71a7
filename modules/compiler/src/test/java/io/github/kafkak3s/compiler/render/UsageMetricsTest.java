package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageMetricsTest {
  private static Map<String, Object> render(String metrics, String file) {
    Cluster cluster = Clusters.minimalCluster("{spec: {metrics: " + metrics + "}}");
    return TestPatches.treeOfFile(Renderer.render(cluster, List.of(), new Findings()), file);
  }

  private static long countRulesWithUsagePort(String metrics) {
    String policy = render(metrics, "kafka-networkpolicy.yaml").toString();
    return Pattern.compile("9309").matcher(policy).results().count();
  }

  @Test
  void alertsOpenAndScrapeThePortWithoutRestartingKafka() {
    assertEquals(
        render("{}", "kafka-statefulset.yaml"), render("{alerts: true}", "kafka-statefulset.yaml"));
    // One rule always opens the port to the Kafka pods.
    assertEquals(1, countRulesWithUsagePort("{}"));
    assertEquals(2, countRulesWithUsagePort("{alerts: true}"));
    assertEquals(
        UsagePort.NAME,
        Trees.valueAt(
            render("{alerts: true}", "kafka-podmonitor.yaml"),
            "spec",
            "podMetricsEndpoints",
            0,
            "port"));
  }

  @ParameterizedTest
  @CsvSource({"podMonitor: true, 9", "alerts: true, 9", "alerts: false, 5"})
  void dashboardHasAgentPanelsOnlyIfPortIsScraped(String field, int panels) {
    Map<String, Object> map =
        render("{dashboard: true, %s}".formatted(field), "kafka-dashboard-configmap.yaml");
    String dashboard = (String) Trees.valueAt(map, "data", "kafka-kafka-kafka.json");
    assertEquals(panels, Trees.listAt(Trees.parseYaml(dashboard), "panels").size());
  }

  @Test
  void avoidsPortThatIsInUse() {
    assertTrue(
        render("{jmxPort: 9309}", "kafka-statefulset.yaml").toString().contains("USAGE_PORT=9310"));
  }

  @Test
  @Requires(Requirement.PROMTOOL)
  @Tag("slow")
  void alertsFireBeforeHeapOrDiskIsFull(@TempDir Path directory) throws Exception {
    Object rules = render("{alerts: true}", "kafka-prometheusrule.yaml").get("spec");
    Files.writeString(directory.resolve("rules.yaml"), YamlWriter.write(rules));

    Promtool.assertPasses("usage-alerts-test.yaml", directory);
  }

  @Test
  @Requires(Requirement.PROMTOOL)
  @Tag("slow")
  void disksAndCertificatesAreMonitoredWithoutTheAgent(@TempDir Path directory) throws Exception {
    String fields = "{alerts: true}, agent: false, restarter: true, tls: {secret: kafka-tls}";
    Object rules = render(fields, "kafka-prometheusrule.yaml").get("spec");
    Files.writeString(directory.resolve("rules.yaml"), YamlWriter.write(rules));

    Promtool.assertPasses("node-disk-alerts-test.yaml", directory);
  }
}
