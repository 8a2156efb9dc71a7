package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.core.diagnostics.EnvironmentAdvice;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.BundleFindings;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.Origin;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.bundle.OrderedParallel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.files.SiblingBundles;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs the lint rules on bundles and collects the findings. */
public final class BundleLinter {
  private static final int MIN_BUNDLES_FOR_PARALLEL_LINT = 8;

  private final LintOptions options;
  private final LintMode mode;
  private final LintRun run;
  private final OptionCatalogues catalogues = new OptionCatalogues();
  private final Map<String, ManifestFile> files = new HashMap<>();

  private record BundleResult(BundleFindings findings, LintSettings settings) {}

  public BundleLinter(
      LintOptions options, Collection<RegisteredRule> rules, Baseline baseline, LintMode mode) {
    this.options = options;
    this.mode = mode;
    this.run =
        new LintRun(rules, LocalDate.now(ZoneOffset.UTC), baseline, options.updateBaseline());
  }

  public LintRun lintRun() {
    return run;
  }

  /** Returns the contents of kafka.yaml and the compiled manifests, keyed by file name. */
  Map<String, ManifestFile> files() {
    return files;
  }

  /** Adds findings that do not belong to a bundle. */
  void addNonBundleFindings(List<Finding> findings, LintSettings settings) {
    findings.forEach(finding -> run.add(finding, settings));
  }

  /**
   * Lints manifests that already exist on disk. Returns the lint settings to use for findings that
   * do not belong to a bundle.
   */
  public LintSettings lintExistingManifests(List<ManifestSource> sources) {
    LintSettings settings = applyFailOnOverride(LintSettings.DEFAULT);
    SiblingBundles neighbours = new SiblingBundles(sources);
    OrderedParallel.mapInOrder(
        sources,
        MIN_BUNDLES_FOR_PARALLEL_LINT,
        source -> {
          Findings faults = new Findings();
          return neighbours.asDeployed(source.readManifests(faults)).stream()
              .map(set -> lintBundle(set, LintContext.NONE, faults, Origin.HAND_WRITTEN, settings))
              .toList();
        },
        results -> results.forEach(this::addBundleResult));
    return settings;
  }

  /**
   * Lints the manifests compiled from a kafka.yaml. Returns the lint settings to use for findings
   * that do not belong to a bundle.
   *
   * @param fileName the path of kafka.yaml, relative to the project
   * @param outputName the output directory, relative to the project
   * @param minIsr the {@code min.insync.replicas} in effect on each running cluster, keyed by
   *     bundle directory
   */
  public LintSettings lintCompiledManifests(
      String fileName, String outputName, Compilation compilation, Map<String, Integer> minIsr) {
    Map<String, String> sources = new TreeMap<>(Map.of(fileName, compilation.text()));
    compilation.teamFiles().forEach(team -> sources.put(team.name(), team.text()));
    files.putAll(ManifestFile.ofEach(sources));
    run.addSuppressionComments(sources);
    run.setEnvironmentAdvice(new EnvironmentAdvice(
        fileName,
        compilation.teamFiles().stream().map(TeamFile::name).toList(),
        compilation.environments()));
    LintSettings last = LintSettings.DEFAULT;
    for (Bundle bundle : compilation.bundles()) {
      String directory = outputName + "/" + bundle.directory();
      bundle
          .manifestFiles()
          .forEach((name, file) -> files.put(FileNames.join(directory, name), file));
      last = applyFailOnOverride(LintContexts.toLintSettings(
          compilation.files().get(bundle.directory()).spec()));
    }
    OrderedParallel.mapInOrder(
        compilation.bundles(),
        MIN_BUNDLES_FOR_PARALLEL_LINT,
        bundle -> {
          KafkaFile file = compilation.files().get(bundle.directory());
          LintContext context = LintContexts.of(compilation.clusters().get(bundle.directory()));
          Integer kept = minIsr.get(bundle.directory());
          Findings faults = new Findings();
          return lintBundle(
              ManifestSet.of(bundle, outputName + "/" + bundle.directory(), faults),
              kept == null ? context : context.withMinIsr(kept),
              faults,
              LintContexts.createOriginMapping(compilation, bundle, outputName),
              applyFailOnOverride(LintContexts.toLintSettings(file.spec())));
        },
        linted -> {
          String directory = linted.findings().input().bundle().set().directory();
          run.registerCompilerFindings(
              compilation.findings().get(directory.substring(outputName.length() + 1)),
              linted.settings());
          addBundleResult(linted);
        });
    return last;
  }

  private BundleResult lintBundle(
      ManifestSet set,
      LintContext lintContext,
      Findings readErrors,
      Origin origin,
      LintSettings settings) {
    LintContext context = options.hosts().map(lintContext::withNodes).orElse(lintContext);
    ManifestModel bundle = ManifestModel.of(set, context, catalogues);
    return new BundleResult(
        run.checkBundle(new LintInput(bundle, readErrors.sorted()), origin), settings);
  }

  private void addBundleResult(BundleResult result) {
    run.add(result.findings(), result.settings());
    if (mode == LintMode.REPORT) {
      run.addProofs(result.findings());
    }
  }

  private LintSettings applyFailOnOverride(LintSettings configuredSettings) {
    return options.failOn().map(configuredSettings::withFailOn).orElse(configuredSettings);
  }
}
