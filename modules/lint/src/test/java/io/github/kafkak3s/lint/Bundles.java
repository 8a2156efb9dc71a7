package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Test helpers that build lint inputs from in-memory files and run rules on them. */
public final class Bundles {
  static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  private Bundles() {}

  /** Parses a bundle from a map of file names to contents. */
  static LintInput parse(Map<String, String> texts, LintContext context) {
    return parse("", texts, context);
  }

  /**
   * Parses a bundle from a map of file names to contents, as if the files were in the given
   * directory.
   */
  static LintInput parse(String directory, Map<String, String> texts, LintContext context) {
    Findings faults = new Findings();
    ManifestSet set = ManifestSet.of(new Bundle("bundle", new TreeMap<>(texts)), directory, faults);
    return new LintInput(ManifestModel.of(set, context, CATALOGUES), faults.sorted());
  }

  static List<RegisteredRule> rulesWithIds(String... ids) {
    return RegisteredRule.all().stream()
        .filter(rule -> List.of(ids).contains(rule.rule().id()))
        .toList();
  }

  /** Runs the given rules on a bundle and returns their findings. */
  static List<ObjectFinding> runRules(Collection<RegisteredRule> rules, LintInput input) {
    Linter linter = new Linter(rules);
    return linter.check(input, linter.scopeOf(input.bundle()), new ArrayList<>());
  }

  /** Lints a hand-written bundle and adds the results to the run. */
  public static void lint(LintRun run, LintInput input, LintSettings settings) {
    lint(run, input, settings, Origin.HAND_WRITTEN);
  }

  /**
   * Lints a bundle and adds the results to the run. The origin maps findings back to their source
   * files.
   */
  public static void lint(LintRun run, LintInput input, LintSettings settings, Origin origin) {
    BundleFindings found = run.checkBundle(input, origin);
    run.add(found, settings);
    run.addProofs(found);
  }
}
