package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.BundleStore;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.GeneratedOutput;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.util.List;
import java.util.Optional;

/** Compares a project's output directory with compiled manifests. */
public record OutputDirectory(Project project) {
  /** Parses a compiled bundle, using the file names that it would have in the output directory. */
  public ManifestSet readManifests(Bundle bundle) {
    return ManifestSet.of(
        bundle, project.relativeOutputPath() + "/" + bundle.directory(), new Findings());
  }

  /** Returns whether the directory is in the build directory, whose files are never committed. */
  public boolean isBuildOutput() {
    return project
        .outputDirectory()
        .startsWith(project.module().buildDirectory().getParent());
  }

  public BundleStore store() {
    return new BundleStore(project.outputDirectory(), project.relativeOutputPath());
  }

  /** Returns the generated files on disk. Each result reads and caches the files by itself. */
  public CommittedBundles bundles() {
    return CommittedBundles.of(project.outputDirectory(), project.relativeOutputPath());
  }

  /** Compares the compiled files with the files on disk, and fails if those cannot be read. */
  public OutputComparison compareWith(Compilation compilation) throws TaskFailureException {
    Findings findings = new Findings();
    Optional<OutputComparison> comparison = store()
        .compare(
            new GeneratedOutput(
                compilation.bundles(), compilation.images(), project.compilesAllEnvironments()),
            findings);
    failOnErrors(findings);
    return comparison.orElseThrow();
  }

  /** Prints findings about the output directory, and fails if any is an error. */
  public void failOnErrors(Findings findings) throws TaskFailureException {
    new Console(project.module()).failOnErrors(project.relativeOutputPath(), findings);
  }

  boolean hasBundles(Findings findings) {
    // Compare the output directory with an empty output. Every generated bundle on disk is then
    // reported as obsolete (GONE), which shows whether there are any.
    return store().compare(new GeneratedOutput(List.of(), "", true), findings).stream()
        .flatMap(comparison -> comparison.driftedFiles().stream())
        .anyMatch(item -> item.state() == FileState.GONE);
  }
}
