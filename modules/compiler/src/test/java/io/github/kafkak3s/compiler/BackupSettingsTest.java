package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings by which {@code backup.jar} tells clusters and repositories apart. */
class BackupSettingsTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: shop}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 3, storage: {size: 9Gi}}}
        backup: {repository: 'nfs:nas.example.net:/kafka'}
      environments:
        prod: {}
        staging:
          spec:
            restore: {before: 2026-12-24T09:00:00Z, from: shop/kafka/prod}
      """;

  @ParameterizedTest
  @CsvSource({
    "prod/kafka-backup, sibling/, sibling/shop/kafka/staging=true",
    "prod/kafka-backup, share=, share=nfs:nas.example.net:/kafka",
    "staging/kafka-restore, ownCluster=, ownCluster=shop/kafka/staging",
    "staging/kafka-restore, defaultReplicas=, defaultReplicas=3"
  })
  void rendersSetting(String configMap, String prefix, String expected, @TempDir Path project)
      throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), KAFKA_YAML);
    Compilation compilation =
        KafkaCompiler.compile(project, file, new Findings()).orElseThrow();
    String text = GoldenBundles.outputFiles(compilation).get(configMap + "-configmap.yaml");
    assertEquals(
        List.of(expected),
        text.lines().map(String::strip).filter(line -> line.startsWith(prefix)).toList());
  }
}
