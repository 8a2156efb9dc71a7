package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** KK9005: reports a missing, incomplete or invalid kustomization. */
public final class NoKustomization implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    Optional<SourceLocation> location = bundle.bundleLocation();
    // An error in the kustomization may be the reason why no brokers were found.
    if (location.isEmpty() && set.kustomizeOutcome().problems().isEmpty()) {
      return;
    }
    if (set.kustomizations().isEmpty() && set.kustomizeOutcome().problems().isEmpty()) {
      reporter
          .at(location.get(), "the directory has no kustomization.yaml")
          .severity(Severity.INFO)
          .impact(Impact.IN_PRODUCTION)
          .consequence(
              "without a list of the files, it is easy to forget one when you apply them by hand")
          .help("add a kustomization.yaml that lists the files");
      return;
    }
    List<KustomizeOutcome.Problem> faults = set.kustomizeOutcome().problems();
    List<KustomizeOutcome.Problem> invalid = faults.stream()
        .filter(fault -> fault.effect() == KustomizeOutcome.BuildEffect.INVALID)
        .toList();
    (invalid.isEmpty() ? faults : invalid).forEach(fault -> report(fault, reporter));
    if (!invalid.isEmpty() || location.isEmpty()) {
      return;
    }
    Map<String, K8sObject> unlisted = new LinkedHashMap<>();
    set.kustomizeOutcome()
        .unlistedObjects()
        .forEach(object -> unlisted.putIfAbsent(object.file(), object));
    for (K8sObject first : unlisted.values()) {
      reporter
          .at(first.location(), "the kustomization does not list this file")
          .consequence("kubectl, Argo CD and Flux do not apply the objects in this file")
          .help("add the file to resources or patches in kustomization.yaml, or delete the file")
          .related(
              set.kustomizations().get(0).keyLocationOf("resources"),
              "the resources of the kustomization");
    }
  }

  private static void report(KustomizeOutcome.Problem problem, Reporter reporter) {
    Reporter.FindingBuilder finding =
        reporter.at(problem.location(), problem.message()).help(problem.help()).failsSync();
    ManifestModel bundle = reporter.bundle();
    if (!bundle.nodes().isEmpty()
        && bundle.set().importedFiles().containsKey(problem.location().file())) {
      // A patch of Flux or Argo CD is not evaluated in the directory that defines it.
      finding.affectsKafka();
    }
    switch (problem.effect()) {
      case IGNORED -> finding.consequence("Kustomize silently ignores the entry");
      case NEEDS_FILE ->
        finding.consequence(
            "Kustomize fails if the file is missing, and lint cannot check the file's content");
      case REJECTED_BY_RELEASE ->
        finding.consequence("kubectl 1.32 (Kustomize 5.5) rejects the whole kustomization");
      default ->
        finding
            .severity(Severity.ERROR)
            .impact(Impact.NOT_APPLIED)
            .consequence("kubectl, Argo CD and Flux reject the whole kustomization");
    }
  }
}
