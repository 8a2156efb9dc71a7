package io.github.kafkak3s.manifests;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds manifest models for tests. Unreadable manifests fail the test. */
final class TestModels {
  private TestModels() {}

  /** Builds the model of the single bundle in a test resource directory. */
  static ManifestModel fromDirectory(String resource) {
    Findings findings = new Findings();
    List<ManifestSet> sets =
        ManifestReader.readBundles(CaseFiles.groupDirectory(resource), "", findings);
    if (sets.size() != 1 || findings.hasErrors()) {
      throw new AssertionError(sets.size() + " bundles, " + findings.sorted());
    }
    return ManifestModel.of(sets.get(0), LintContext.NONE, new OptionCatalogues());
  }

  /** Builds the model of a single YAML file. */
  static ManifestModel fromYaml(String text) {
    Findings findings = new Findings();
    ManifestSet set =
        ManifestReader.parse("", new TreeMap<>(Map.of("manifests.yaml", text)), findings);
    if (findings.hasErrors()) {
      throw new AssertionError(findings.sorted());
    }
    return ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
  }

  /** Returns a single-container Pod manifest, with {@code fields} appended after the image. */
  static String podYaml(String image, String fields) {
    return """
        apiVersion: v1
        kind: Pod
        metadata: {name: kafka}
        spec:
          containers:
          - name: kafka
            image: %s
        """.formatted(image) + fields;
  }
}
