package io.github.kafkak3s.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Client-side apply copies each object into an annotation, whose size Kubernetes limits. */
class ObjectSizeTest {
  private static final int ANNOTATION_LIMIT = 262_144;

  /** Room for the syntax of JSON, and for the labels that users, Argo CD and Flux add. */
  private static final int RESERVE = 8_192;

  @Test
  void kubectlCanApplyEveryGeneratedObject() throws IOException {
    Map<String, Integer> sizes = new TreeMap<>();
    try (Stream<Path> cases = Files.list(CaseFiles.groupDirectory(GoldenBundles.GROUP))) {
      cases
          .filter(Files::isDirectory)
          .map(GoldenBundles::compile)
          .map(GoldenBundles::outputFiles)
          .forEach(files -> files.forEach(
              (name, text) -> sizes.merge(name, text.getBytes(UTF_8).length, Math::max)));
    }
    assertTrue(
        sizes.get("kafka/kafka-backup-program.2-configmap.yaml") > RESERVE,
        "the jars must be included");
    sizes.forEach((name, size) ->
        assertTrue(!name.matches(".*(-program|[.]jar).*") || size <= 200_000, name));
    sizes.values().removeIf(size -> size <= ANNOTATION_LIMIT - RESERVE);
    assertEquals(Map.of(), sizes);
  }
}
