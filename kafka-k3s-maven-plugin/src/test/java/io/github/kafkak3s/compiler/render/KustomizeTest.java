package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.lab.Kustomize;
import io.github.kafkak3s.lab.LabBundles;
import io.github.kafkak3s.lab.Manifest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that {@code kubectl kustomize} outputs exactly the objects in a bundle's files. */
class KustomizeTest {
  @BeforeEach
  void assumeKubectlIsInstalled() {
    assumeTrue(Kustomize.isAvailable(), "kubectl is not installed");
  }

  @ParameterizedTest
  @MethodSource("io.github.kafkak3s.lab.LabBundles#allBundleDirectories")
  void buildsBundleUnchanged(Path bundle) throws Exception {
    Kustomize.assertBuildOutputMatchesFiles(bundle);
  }

  @Test
  void detectsChangedObjectsAndWarnings(@TempDir Path directory) throws Exception {
    for (Manifest manifest : Manifest.readAll(LabBundles.bundle("one-combined"))) {
      Files.writeString(directory.resolve(manifest.path().getFileName()), manifest.text());
    }
    Path kustomization = directory.resolve("kustomization.yaml");
    Files.writeString(kustomization, "namespace: other\nresources: [kafka-service.yaml]\n");
    assertThrows(AssertionError.class, () -> Kustomize.assertBuildOutputMatchesFiles(directory));
    Files.writeString(kustomization, "commonLabels: {a: b}\nresources: [kafka-service.yaml]\n");
    assertThrows(AssertionError.class, () -> Kustomize.assertBuildOutputMatchesFiles(directory));
  }
}
