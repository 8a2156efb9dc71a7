package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.ManifestModel;

/**
 * A check for one way in which a deployment can fail. The rule's name and severity are defined in
 * the rule table. Implementations must be stateless, because one instance checks every bundle of a
 * run.
 */
@FunctionalInterface
public interface LintRule {
  /**
   * Checks a bundle and reports its problems. Must not report anything that depends on unknown
   * values. Must not throw, even if a manifest value is missing or has the wrong type.
   */
  void check(ManifestModel bundle, Reporter reporter);
}
