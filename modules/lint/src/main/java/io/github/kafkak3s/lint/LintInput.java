package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestRules;
import java.util.List;

/**
 * A bundle to lint, together with the errors that were found while its files were read and parsed.
 */
public record LintInput(ManifestModel bundle, List<Finding> parseErrors) {
  public LintInput {
    parseErrors = List.copyOf(parseErrors);
  }

  /**
   * Returns whether all objects of a kind are known. If so, an object that is not in the bundle
   * definitely does not exist.
   */
  public boolean hasAllObjectsOfKind(String kind) {
    for (Finding fault : parseErrors) {
      if (fault.rule().equals(ManifestRules.NOT_A_MANIFEST)) {
        return false;
      }
    }
    return bundle.set().hasAllObjectsOfKind(kind);
  }
}
