package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that Kafka patch releases newer than the plugin can be used. */
class LaterReleaseTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: %s%s
        config: {brand.new.option: 1}
        nodePools:
          kafka: {replicas: 3, storage: {size: 10Gi}}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4.3.99 | | 4.3.99 | kafka.yaml:5:12: info KK0005 unsupported-version: Kafka 4.3.99 is newer"
            + " than this plugin, so the plugin checks your config properties against those of Kafka <newest>",
        "4.3.1 | 4.3.99 | 4.3.99 | kafka.yaml:6:42: info KK4016 version-mismatch: the image has Kafka"
            + " 4.3.99, not 4.3.1, so config properties are checked against the image's version"
      })
  void compilesNewerPatchReleaseWithInfoFinding(
      String version, String tag, String image, String finding, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("kafka.yaml");
    String written = tag == null ? "" : "\n  image: {repository: apache/kafka, tag: " + tag + "}";
    Files.writeString(file, KAFKA_YAML.formatted(version, written));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(folder, file, findings).orElseThrow();
    assertTrue(compilation.images().contains("docker.io/apache/kafka:" + image + "\n"));
    assertEquals(1, findings.sorted().size(), findings.sorted().toString());
    String newest = KafkaReleases.all().stream()
        .map(KafkaRelease::version)
        .filter(known -> known.startsWith("4.3."))
        .reduce((one, other) -> other)
        .orElseThrow();
    assertEquals(finding.replace("<newest>", newest), findings.sorted().get(0).toString());
  }
}
