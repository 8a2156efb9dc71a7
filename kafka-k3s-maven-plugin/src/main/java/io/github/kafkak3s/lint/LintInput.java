package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestRules;
import java.util.List;

/**
 * A bundle to lint, with its parse errors.
 *
 * @param bundle the model of the bundle
 * @param faults the errors found while reading the files
 */
public record LintInput(ManifestModel bundle, List<Finding> faults) {
  public LintInput {
    faults = List.copyOf(faults);
  }

  /**
   * Returns whether all objects of a kind are known, so that a missing object definitely does not
   * exist.
   */
  public boolean hasAll(String kind) {
    for (Finding fault : faults) {
      if (fault.rule().equals(ManifestRules.NOT_A_MANIFEST)) {
        return false;
      }
    }
    return bundle.set().hasAll(kind);
  }
}
