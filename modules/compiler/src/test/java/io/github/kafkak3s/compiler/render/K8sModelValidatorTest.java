package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the Kubernetes models accept every generated manifest and reject invalid manifests.
 */
@Tag("slow")
class K8sModelValidatorTest {
  private static K8sModelValidator models;

  @BeforeAll
  static void loadModels() throws Exception {
    models = K8sModelValidator.load();
  }

  @AfterAll
  static void closeModels() throws Exception {
    models.close();
  }

  static Stream<Path> bundles() throws Exception {
    return SampleBundles.allBundleDirectories();
  }

  @ParameterizedTest
  @MethodSource("bundles")
  void acceptsEveryGeneratedManifest(Path bundle) throws Exception {
    List<Manifest> manifests = Manifest.readAll(bundle);
    assertFalse(manifests.isEmpty(), "a bundle has objects");
    for (Manifest manifest : manifests) {
      // Skip custom resources, because SchemaTest validates them against their own schemas.
      if (manifest
          .root()
          .textAt("apiVersion")
          .matches(
              "(cert-manager\\.io|traefik\\.io|gateway\\.networking\\.k8s\\.io|monitoring\\.coreos\\.com)/.*")) {
        continue;
      }
      assertEquals(
          List.of(), models.validateDocument(manifest.text()), manifest.path().toString());
    }
  }

  /**
   * Each test case replaces valid text in a manifest with invalid text. The third column is a word
   * that the error message must contain.
   */
  @ParameterizedTest(name = "{1} instead of {0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "terminationGracePeriodSeconds: 120 | terminationGracePeriod: 120 | terminationGracePeriod",
        "periodSeconds: 5 | period: 5 | period",
        "readOnlyRootFilesystem: true | readOnlyRootFileSystem: true | readOnlyRootFileSystem",
        "whenScaled: Retain | whenscaled: Retain | whenscaled",
        "fieldPath: metadata.name | fieldpath: metadata.name | fieldpath",
        "kafka-k3s/node: \"true\" | kafka-k3s/node: true | true",
        "replicas: 3 | replicas: \"3\" | 3",
        "enableServiceLinks: false | enableServiceLinks: \"false\" | false",
        "serviceName: kafka | serviceName: {} | serviceName",
        "- LOG_DIR=/var/log/kafka | - 8 | 8",
        "storage: 10Gi | storage: 10240Mi | 10240Mi",
        "apiVersion: apps/v1 | apiVersion: v1 | apiVersion",
        "kind: StatefulSet | kind: Statefulset | Statefulset",
      })
  void rejectsInvalidManifest(String validText, String invalidText, String expectedError)
      throws Exception {
    String text = Manifest.readAll(SampleBundles.bundle("three-combined")).stream()
        .filter(manifest -> manifest.hasKind("StatefulSet"))
        .findFirst()
        .orElseThrow()
        .text();
    String broken = text.replaceFirst(java.util.regex.Pattern.quote(validText), invalidText);
    assertNotEquals(text, broken);
    List<String> problems = models.validateDocument(broken);
    assertTrue(problems.toString().contains(expectedError), problems::toString);
  }
}
