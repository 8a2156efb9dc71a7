package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the Renovate regex in the docs matches only the Kafka version and its digest. */
class RenovateTest {
  private static final String DIGEST = "sha256:" + "1f0c6a35".repeat(8);

  @Test
  void regexMatchesKafkaVersionAndDigest() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/kafka-upgrades.md"));
    String json = page.substring(page.indexOf("```json\n") + 8);
    YamlNode manager = YamlReader.readSingleDocument(
            "renovate.json",
            json.substring(0, json.indexOf("```")),
            YamlLimits.KAFKA_YAML,
            new Findings())
        .orElseThrow()
        .itemsAt("customManagers")
        .get(0);
    Pattern release = Pattern.compile(manager.itemsAt("matchStrings").get(0).textAt());
    String text = """
        apiVersion: kafka-k3s/v1
        spec:
          version: 4.3.1
          metadataVersion: 4.2
          metrics: {exporter: "example.org/exporter:1.2.3@%1$s"}
        environments:
          dev: {spec: {version: "4.4.0", image: {tag: 8.1.0}}}
          flow:
            spec:
              version: 4.2.0   # with its digest
              image: {repository: harbor.lan/apache/kafka, digest: %1$s}
          block:
            spec:
              version: 4.1.0
              image:
                repository: apache/kafka
                digest: "%1$s"
          other:
            spec:
              version: 4.0.0
              image: {pullPolicy: Always}
              metrics: {exporter: "example.org/exporter@%1$s"}
        """.formatted(DIGEST);
    assertEquals(
        List.of("4.3.1", "4.4.0", "4.2.0 " + DIGEST, "4.1.0 " + DIGEST, "4.0.0"),
        release
            .matcher(text)
            .results()
            .map((MatchResult found) ->
                found.group(1) + (found.group(2) == null ? "" : " " + found.group(2)))
            .toList());
  }
}
