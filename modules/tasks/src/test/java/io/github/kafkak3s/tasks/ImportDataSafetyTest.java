package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.comparison.DifferenceSummary;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an import neither adds a size limit nor silently changes a replication factor. */
class ImportDataSafetyTest {
  private static final String STRIMZI = """
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: shop}
      spec:
        kafka:
          version: 3.9.1
          replicas: 3
          storage: {type: persistent-claim, size: 8Gi}
          config: {min.insync.replicas: 2, %s}
        zookeeper: {replicas: 3}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
      spec: {replicas: %s}
      """;

  @TempDir
  Path directory;

  private ImportTask taskFor(String config, String replicas) throws IOException {
    Files.writeString(directory.resolve("old.yaml"), STRIMZI.formatted(config, replicas));
    return new ImportTask(
        new SilentLog(), new ProjectPaths(directory, directory), directory.resolve("new.yaml"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      '' | -1
      log.retention.hours: 24 | -1
      log.retention.hours: 2400 | -1
      log.retention.bytes: -1 | -1
      log.retention.bytes: lots | -1
      log.retention.bytes: 1000000000 | 1000000000
      """)
  void compiledBrokersKeepTheOldSizeLimit(String config, long expected) throws Exception {
    String text = taskFor(config, "3").generateKafkaYaml(directory, null);

    Compilation compilation = KafkaCompiler.compile(
            new SourceFiles(directory, directory.resolve("new.yaml"), text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            new Findings())
        .orElseThrow();
    ManifestSet manifests = ManifestSet.of(compilation.bundles().get(0), "", new Findings());
    KafkaNode broker = ManifestModel.of(manifests, LintContext.NONE, new OptionCatalogues())
        .nodes()
        .get(0);
    assertEquals(Optional.of(expected), broker.declaredConfig().longValue("log.retention.bytes"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      '' | 2 | replicationFactor was 2 and is now 3 (KK
      '' | 5 | replicationFactor was 5 and is now 3 (KK
      '' | many | spec.replicas of KafkaTopic orders
      offsets.topic.replication.factor: 1 | 3 | offsets.topic.replication.factor was 1 and is now 3 (KK
      """)
  void warnsAboutDroppedReplicationFactor(String config, String replicas, String expected)
      throws IOException {
    ImportTask task = taskFor(config, replicas);
    ImportResult result =
        task.importCluster(task.readClusters(directory).clusters().get(0), directory);

    String summary = String.join("\n", DifferenceSummary.format(result.differences()));
    assertTrue(summary.contains(expected), summary);
  }
}
