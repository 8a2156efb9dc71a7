package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.files.SiblingBundles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

/** A directory tree of manifests that a test writes and lints with all rules. */
record LintedTree(Path root) {
  void write(String name, String... documents) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, String.join("\n---\n", documents));
  }

  LintReport lint() {
    return run().finish(LintSettings.DEFAULT);
  }

  LintRun run() {
    LintRun run = new LintRun(RegisteredRule.all(), LocalDate.EPOCH, Baseline.empty(), true);
    List<ManifestSource> sources = ManifestSource.findBundles(root, "", new Findings());
    SiblingBundles siblings = new SiblingBundles(sources);
    for (ManifestSource source : sources) {
      Findings parseErrors = new Findings();
      ManifestSet set = siblings.withRelatedObjects(source.readManifests(parseErrors));
      ManifestModel model = ManifestModel.of(set, LintContext.NONE, Bundles.CATALOGUES);
      Bundles.lint(run, new LintInput(model, parseErrors.sorted()), LintSettings.DEFAULT);
    }
    return run;
  }

  /**
   * Lists the errors and warnings whose rule id matches a pattern, as {@code KK3501 ERROR a.yaml}.
   */
  String findings(String ruleIds) {
    return lint().findings().stream()
        .filter(each -> each.severity() != Severity.INFO && each.rule().id().matches(ruleIds))
        .map(each -> each.rule().id() + " " + each.severity().name() + " "
            + each.location().file())
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
