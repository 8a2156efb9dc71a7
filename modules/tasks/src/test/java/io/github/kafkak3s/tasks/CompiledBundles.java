package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.time.LocalDate;

/** Lints the bundles of a compilation, as the goals do. */
final class CompiledBundles {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  private CompiledBundles() {}

  static LintReport lint(Compilation compilation, Findings findings) {
    LintRun run =
        new LintRun(RegisteredRule.all(), LocalDate.of(2026, 11, 24), Baseline.empty(), false);
    for (Bundle bundle : compilation.bundles()) {
      KafkaFile file = compilation.files().get(bundle.directory());
      ManifestSet set = ManifestSet.of(bundle, "deploy/" + bundle.directory(), findings);
      ManifestModel observation = ManifestModel.of(
          set, LintContexts.of(compilation.clusters().get(bundle.directory())), CATALOGUES);
      Bundles.lint(
          run,
          new LintInput(observation, findings.sorted()),
          LintContexts.toLintSettings(file.spec()),
          LintContexts.createOriginMapping(compilation, bundle, "deploy"));
    }
    return run.finish(LintSettings.DEFAULT);
  }
}
