package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtraManifestsTest {

  @Test
  void namesCollidingFilesAfterTheirPathsOnEveryPlatform(@TempDir Path directory)
      throws IOException {
    for (String module : List.of("app", "app2", "APP3")) {
      Files.writeString(
          Files.createDirectory(directory.resolve(module)).resolve("app.yaml"),
          "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + module + "}}\n");
    }
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: shop}
        spec:
          version: 4.3.1
          nodePools: {shop: {replicas: 1, storage: {size: 10Gi}}}
          extraManifests: ["app*/app.yaml"]
        """);
    assertEquals(
        Map.of("shop/app.yaml", "app/app.yaml", "shop/app2-app.yaml", "app2/app.yaml"),
        KafkaCompiler.compile(directory, file, new Findings())
            .orElseThrow()
            .extraManifestSources());
  }
}
