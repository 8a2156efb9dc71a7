package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.operations.git.BaseCommit;
import io.github.kafkak3s.operations.git.GitException;
import io.github.kafkak3s.operations.git.GitRepository;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps CI from approving manifests that are up to date on disk, but not in Git. */
record UncommittedOutput(Project project) {
  /** The relation of the manifests on disk to the commit that is being built. */
  private enum State {
    /** The manifests equal the commit, or are not meant to be in Git. */
    CLEAN,
    UNCOMMITTED,
    /** The manifests have changed in a repository that the commit cannot update. */
    UNCOMMITTED_ELSEWHERE
  }

  /** Records a write for a later {@link #check} in the same build. */
  void recordWrite(WriteResult result) {
    if (!result.writtenFiles().isEmpty() || !result.removedFiles().isEmpty()) {
      BuildModule module = project.module();
      module
          .rewrittenOutputs()
          .merge(project.outputDirectory(), module.isCommandLineInvocation(), Boolean::logicalAnd);
    }
  }

  /**
   * Returns the failure message for a CI job that has changed the manifests. Only warns if the job
   * has done so on purpose.
   */
  Optional<String> check(Compilation compilation, BaseCommit ci) {
    if (!ci.isCiBuild() || new OutputDirectory(project).isBuildOutput()) {
      return Optional.empty();
    }
    State state = readState(compilation, ci);
    if (state == State.CLEAN) {
      return Optional.empty();
    }
    String cause =
        "This job has changed %s, so the manifests in Git are not the manifests that were checked"
            .formatted(project.outputDisplayPath());
    Optional<String> help = helpForAccident(ci);
    if (state == State.UNCOMMITTED && help.isPresent()) {
      return Optional.of(
          String.join(
              "\n",
              "",
              cause + ". Argo CD and Flux would deploy the old manifests.",
              "1. Run this command on your computer, and commit the result: "
                  + project.generateCommandLine(),
              "2. " + help.get()
                  + ". If this job is meant to update the manifests, let it commit them before it runs the check goal"));
    }
    project.log().warn(cause + ". Commit the changes");
    return Optional.empty();
  }

  /**
   * Returns how to keep the job from rewriting the manifests, or empty if it rewrites them on
   * purpose.
   */
  private Optional<String> helpForAccident(BaseCommit ci) {
    Map<Path, Boolean> rewritten = project.module().rewrittenOutputs();
    Path output = project.outputDirectory();
    if (rewritten.getOrDefault(output, false)) {
      return Optional.of(
              "In builds of pull requests, remove the goals generate and upgrade from the Maven command")
          .filter(any -> ci.isPullRequest());
    }
    // A bound goal may have written the files in an earlier Maven command of the job.
    boolean isBound = rewritten.containsKey(output) || project.module().generatesInPhase(output);
    return Optional.of("In the POM, do not bind the goals generate and upgrade to a phase")
        .filter(any -> isBound);
  }

  private State readState(Compilation compilation, BaseCommit ci) {
    Path output = project.outputDirectory();
    try {
      GitRepository repository = GitRepository.containing(output, ci.environment());
      String path = repository.pathOf(output).orElseThrow();
      Set<String> bundles = compilation.bundles().stream()
          .map(bundle -> FileNames.join(path, bundle.directory()))
          .collect(Collectors.toSet());
      if (repository.listUncommitted(path).stream()
          .noneMatch(file ->
              FileNames.isManifest(file) && bundles.contains(FileNames.parentDirectory(file)))) {
        return State.CLEAN;
      }
      return repository.owns(project.file()) || repository.superproject().isPresent()
          ? State.UNCOMMITTED
          : State.UNCOMMITTED_ELSEWHERE;
    } catch (GitException withoutGit) {
      return project.module().rewrittenOutputs().containsKey(output)
          ? State.UNCOMMITTED
          : State.CLEAN;
    }
  }
}
