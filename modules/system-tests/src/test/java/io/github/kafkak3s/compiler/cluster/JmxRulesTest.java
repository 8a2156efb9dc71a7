package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scrapes a real broker through the Prometheus JMX agent, with the rules from docs/metrics.md. */
@Tag("slow")
class JmxRulesTest {
  private static final int PORT = 9404;
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
      """;

  @TempDir
  private Path directory;

  @Test
  void everyRuleExportsMetrics() throws Exception {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/metrics.md"));
    Matcher block = Pattern.compile("(?s)\n( *# rules\\.yaml\n.*?) *```").matcher(page);
    assertTrue(block.find());
    Path rules = Files.writeString(directory.resolve("rules.yaml"), block.group(1));
    Path agent = Classpath.of("jmx-agent").jars().get(0);
    assertTrue(page.contains("jmx_prometheus_javaagent:" + agent.getParent().getFileName()));

    try (GeneratedCluster cluster = GeneratedCluster.of("4.3.1", KAFKA_YAML)) {
      BareNode node = cluster.node("kafka-0");
      node.configureJvm("-javaagent:%s=%s:%s:%s".formatted(agent, node.address(), PORT, rules));
      cluster.formatAndStartAll();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("orders.placed", 1, 1);
      assertEquals(5, client.produce("orders.placed", 5));

      String metrics = scrape(node);
      assertEquals(5, valueOf("kafka_topic_messagesin_total{topic=\"orders.placed\"}", metrics));
      assertEquals(1, valueOf("kafka_kafkacontroller_activecontrollercount", metrics));
      assertEquals(0, valueOf("kafka_replicamanager_underreplicatedpartitions", metrics));
      for (String series : List.of(
          "kafka_request_time_seconds{percentile=\"99\",request=\"Produce\"}",
          "kafka_topic_bytesin_total{topic=\"orders.placed\"}",
          "kafka_log_size_bytes{partition=\"0\",topic=\"orders.placed\"}",
          "jvm_memory_used_bytes{area=\"heap\"}")) {
        assertTrue(valueOf(series, metrics) > 0, series);
      }
      assertTrue(valueOf("kafka_networkprocessor_idle_ratio", metrics) >= 0);
      assertTrue(valueOf("kafka_requesthandler_idle_ratio", metrics) >= 0);
    }
  }

  private static String scrape(BareNode node) throws Exception {
    URI endpoint = URI.create("http://%s:%s/metrics".formatted(node.address(), PORT));
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(endpoint).timeout(Duration.ofMinutes(1)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static double valueOf(String series, String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(series + " is missing from:\n" + metrics));
  }
}
