package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.SopsDetector;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * KK1008: reports YAML documents that would be applied but are not Kubernetes objects. Invalid YAML
 * is reported by the parser instead.
 */
public final class NotAManifest implements LintRule {
  private static final List<String> REQUIRED_FIELDS = List.of("apiVersion", "kind");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    for (YamlNode stray : set.otherDocuments()) {
      boolean isListed = set.isReadByKustomize(stray.file());
      boolean isApplied = set.kustomizations().isEmpty() || isListed;
      if (isApplied && !isHelmChartFile(stray) && !SopsDetector.isFullyEncrypted(stray)) {
        List<String> absent = REQUIRED_FIELDS.stream()
            .filter(field -> stray.textAt(field).isEmpty())
            .toList();
        String fields = String.join(" and ", absent);
        // Report an error only if the document appears to be intended as a manifest, because the
        // directory may also contain YAML files of other programs that are never passed to kubectl
        // apply.
        boolean isMeant =
            isListed || stray.at("apiVersion") != null || countManifestFields(stray) > 1;
        reporter
            .at(
                stray.location(),
                "this YAML document is not a Kubernetes object, because it has no " + fields)
            .severity(isMeant ? Severity.ERROR : Severity.INFO)
            .failsSync()
            .impact(isListed ? Impact.NOT_APPLIED : Impact.REJECTED)
            .consequence(
                "kubectl rejects the file. Kustomize, Argo CD and Flux reject the whole directory")
            .help("add %s, or move the file to another directory".formatted(fields));
      }
    }
  }

  /**
   * Counts the typical fields of a manifest. Other data, such as a sample record, can have one by
   * chance.
   */
  private static long countManifestFields(YamlNode document) {
    return Stream.of(document.at("kind"), document.at("metadata", "name"), document.at("spec"))
        .filter(Objects::nonNull)
        .count();
  }

  /** Returns whether a document is a Helm values file or Chart.yaml, judging by its file name. */
  static boolean isHelmChartFile(YamlNode document) {
    String file = document.file().substring(document.file().lastIndexOf('/') + 1);
    return file.startsWith("values") || file.endsWith("values.yaml") || file.equals("Chart.yaml");
  }
}
