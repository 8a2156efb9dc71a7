package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.EncryptedDocument;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.kustomize.KustomizeFiles;

/**
 * KK1008: reports YAML documents that would be applied but are not Kubernetes objects. Invalid YAML
 * is reported by the parser instead.
 */
public final class NotAManifest implements LintRule {
  private static final String NEITHER = "no apiVersion and kind";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    for (YamlNode stray : set.otherDocuments()) {
      boolean isApplied = set.kustomizations().isEmpty() || isListed(set, stray.file());
      if (isApplied && !isHelmChartFile(stray) && !EncryptedDocument.is(stray)) {
        String absent = absent(stray);
        // The directory may also hold other programs' YAML files, which kubectl apply may never be
        // given.
        boolean isMeant = !set.kustomizations().isEmpty()
            || !absent.equals(NEITHER)
            || stray.at("metadata") != null
            || stray.at("spec") != null;
        reporter
            .at(stray.place(), "not a Kubernetes object: the document has %s".formatted(absent))
            .severity(isMeant ? Severity.ERROR : Severity.INFO)
            .consequence(
                "kubectl rejects the file; Kustomize, Argo CD and Flux reject the whole directory")
            .help("add %s, or move the file to another directory".formatted(absent.substring(3)));
      }
    }
  }

  private static String absent(YamlNode stray) {
    boolean hasVersion = !stray.textAt("apiVersion").isEmpty();
    boolean hasKind = !stray.textAt("kind").isEmpty();
    return hasVersion ? "no kind" : hasKind ? "no apiVersion" : NEITHER;
  }

  /** Returns whether a document is a Helm values file or Chart.yaml, judging by its file name. */
  static boolean isHelmChartFile(YamlNode stray) {
    String file = stray.file().substring(stray.file().lastIndexOf('/') + 1);
    return file.startsWith("values") || file.endsWith("values.yaml") || file.equals("Chart.yaml");
  }

  private static boolean isListed(ManifestSet set, String file) {
    return set.kustomizations().stream()
        .map(each -> KustomizeFiles.of(FileNames.directory(each.file()), each.node()))
        .anyMatch(files -> files.included().contains(file));
  }
}
