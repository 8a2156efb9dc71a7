package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Validates the generated manifests against the strict JSON schemas of seven Kubernetes releases.
 *
 * <p>The schemas are not part of this project, so the tests are skipped unless the system property
 * {@code kafka-k3s.schemas} points to a directory with them. It must contain {@code k8s-1.30} to
 * {@code k8s-1.36}, each with {@code <group>_<version>_<kind>.json} files, plus such files for
 * custom resources. {@code tools/testing/schemas} builds it, and {@code .ci/run} runs these tests.
 */
@Requires(Requirement.SCHEMAS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaTest {
  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);

  /** The project uses no package that has the schemas of these APIs. */
  private static final List<String> APIS_WITHOUT_SCHEMA =
      List.of("monitoring.coreos.com/v1", "traefik.io/v1alpha1");

  private final Map<String, Schema> schemasByText = new HashMap<>();

  @ParameterizedTest
  @MethodSource("io.github.kafkak3s.compiler.SampleBundles#allBundleDirectories")
  void acceptsEveryGeneratedManifest(Path bundle) throws Exception {
    for (Manifest manifest : Manifest.readAll(bundle)) {
      if (APIS_WITHOUT_SCHEMA.contains(manifest.root().textAt("apiVersion"))) {
        continue;
      }
      // Many kinds have the same schema in several releases.
      Set<Schema> checked = new HashSet<>();
      for (Path release : listReleaseDirectories()) {
        Schema schema = schemaOf(release, manifest);
        if (checked.add(schema)) {
          assertEquals(
              List.of(), validate(schema, manifest.text()), release + " " + manifest.path());
        }
      }
    }
  }

  @Test
  void rejectsDeeplyNestedUnknownField() throws Exception {
    Manifest statefulSet = Manifest.readAll(SampleBundles.bundle("three-combined")).stream()
        .filter(manifest -> manifest.hasKind("StatefulSet"))
        .findFirst()
        .orElseThrow();
    String broken = statefulSet.text().replace("fieldPath:", "fieldpath:");
    assertNotEquals(statefulSet.text(), broken);
    for (Path release : listReleaseDirectories()) {
      assertFalse(validate(schemaOf(release, statefulSet), broken).isEmpty(), release.toString());
    }
  }

  private static Path schemaDirectory() {
    return Path.of(System.getProperty("kafka-k3s.schemas"));
  }

  private static List<Path> listReleaseDirectories() throws IOException {
    try (Stream<Path> folders = Files.list(schemaDirectory())) {
      List<Path> releases = folders
          .filter(path -> path.getFileName().toString().startsWith("k8s-"))
          .sorted()
          .toList();
      assertEquals(7, releases.size(), "Kubernetes 1.30 to 1.36");
      return releases;
    }
  }

  private Schema schemaOf(Path release, Manifest manifest) throws IOException {
    String apiVersion = manifest.root().textAt("apiVersion");
    String group = apiVersion.contains("/") ? apiVersion : "core/" + apiVersion;
    String kind = manifest.root().textAt("kind").toLowerCase(Locale.ROOT);
    String name = group.replace('/', '_') + "_" + kind + ".json";
    Path ofRelease = release.resolve(name);
    Path file = Files.exists(ofRelease) ? ofRelease : schemaDirectory().resolve(name);
    return schemasByText.computeIfAbsent(
        Files.readString(file), json -> REGISTRY.getSchema(json, InputFormat.JSON));
  }

  private static List<String> validate(Schema schema, String text) {
    return schema.validate(text, InputFormat.YAML).stream()
        .map(Object::toString)
        .toList();
  }
}
