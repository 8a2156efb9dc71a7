package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.Kustomize;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Tests that {@code kubectl kustomize} outputs exactly the objects in a bundle's files. */
@Requires(Requirement.KUBECTL)
@Tag("slow")
class KustomizeTest {
  @ParameterizedTest
  @MethodSource("io.github.kafkak3s.compiler.SampleBundles#allBundleDirectories")
  void buildsBundleUnchanged(Path bundle) throws Exception {
    assertBuildOutputMatchesFiles(bundle);
  }

  @Test
  void detectsChangedObjectsAndWarnings(@TempDir Path directory) throws Exception {
    for (Manifest manifest : Manifest.readAll(SampleBundles.bundle("one-combined"))) {
      Files.writeString(directory.resolve(manifest.path().getFileName()), manifest.text());
    }
    Path kustomization = directory.resolve("kustomization.yaml");
    Files.writeString(kustomization, "namespace: other\nresources: [kafka-service.yaml]\n");
    assertThrows(AssertionError.class, () -> assertBuildOutputMatchesFiles(directory));
    Files.writeString(kustomization, "commonLabels: {a: b}\nresources: [kafka-service.yaml]\n");
    assertThrows(AssertionError.class, () -> assertBuildOutputMatchesFiles(directory));
  }

  /** Asserts that a bundle builds with no warnings and yields exactly the objects in its files. */
  private static void assertBuildOutputMatchesFiles(Path bundle)
      throws IOException, InterruptedException {
    Kustomize.Output output = Kustomize.build(bundle);
    assertEquals("", output.err());
    assertEquals(0, output.exitCode());
    List<String> texts = new ArrayList<>();
    for (Manifest manifest : Manifest.readAll(bundle)) {
      texts.add(manifest.text());
    }
    assertEquals(parseObjects(texts), parseObjects(List.of(output.out())));
  }

  /** Parses YAML documents into a map keyed by kind and name, preserving scalar types. */
  private static Map<String, Object> parseObjects(List<String> texts) {
    Map<String, Object> objects = new TreeMap<>();
    for (String text : texts) {
      for (Object object : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text)) {
        Map<?, ?> map = (Map<?, ?>) object;
        String id = map.get("kind") + " " + ((Map<?, ?>) map.get("metadata")).get("name");
        if (objects.put(id, object) != null) {
          throw new IllegalArgumentException("twice: " + id);
        }
      }
    }
    return objects;
  }
}
