package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.InputPattern;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.operations.git.AbsentPath;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.nio.file.Path;
import java.util.List;

/** Stops a goal that would mistake files that Git has not checked out for deleted files. */
record IncompleteCheckout(Project project, List<InputPattern> patterns, List<AbsentPath> absent) {
  private static final List<StateLine.Kind> TEAM_DECLARATIONS =
      List.of(StateLine.Kind.TOPIC, StateLine.Kind.USER, StateLine.Kind.GROUP);

  /** Queries Git, unless kafka.yaml names no other input files. */
  static IncompleteCheckout of(Project project) {
    List<InputPattern> patterns =
        InputPattern.findAllIn(new SourceFiles(project.paths().base(), project.file()));
    List<Path> roots =
        patterns.stream().flatMap(pattern -> pattern.searchRoot().stream()).toList();
    return new IncompleteCheckout(project, patterns, AbsentPath.findBelow(roots));
  }

  /**
   * Fails if a pattern certainly misses a file. Call this first, because the compiler may advise
   * removing the pattern.
   */
  void requireSources() throws TaskFailureException {
    for (InputPattern pattern : patterns) {
      for (AbsentPath path : absentPathsOf(pattern)) {
        if (!path.isSubmodule()
            || pattern.searchRoot().filter(root -> root.startsWith(path.path())).isPresent()) {
          throw new TaskFailureException(
              "\n" + describe(path, pattern, "The manifests would lose its declarations"));
        }
      }
    }
  }

  /**
   * Fails if committed manifests are absent, or if an absent submodule may explain a removal. Other
   * submodules only cause a warning, because their content is unknown.
   */
  void requireOutputAndSubmodules(Compilation compilation, CommittedBundles committed)
      throws TaskFailureException {
    requireOutput(compilation, committed);
    for (InputPattern pattern : patterns) {
      for (AbsentPath submodule : absentPathsOf(pattern)) {
        if (compilation.bundles().stream()
            .anyMatch(bundle -> removes(
                pattern.kind(), committed.read(bundle.directory()), BundleFiles.of(bundle)))) {
          throw new TaskFailureException("\n"
              + describe(
                  submodule,
                  pattern,
                  "The manifests would lose declarations that may be in this submodule"));
        }
        project
            .log()
            .warn(describe(submodule, pattern, "The files in this submodule were not read"));
      }
    }
  }

  private void requireOutput(Compilation compilation, CommittedBundles committed)
      throws TaskFailureException {
    List<Path> missing = compilation.bundles().stream()
        .map(Bundle::directory)
        .filter(directory -> !committed.hasFile(directory, Bundle.KUSTOMIZATION))
        .map(project.outputDirectory()::resolve)
        .toList();
    for (AbsentPath path : AbsentPath.findBelow(missing)) {
      if (missing.stream()
          .anyMatch(bundle -> path.path().startsWith(bundle) || bundle.startsWith(path.path()))) {
        throw new TaskFailureException(
            "\n"
                + describe(
                    path,
                    "Without its committed manifests, a running cluster would be treated as a new cluster"));
      }
    }
  }

  private List<AbsentPath> absentPathsOf(InputPattern pattern) {
    return absent.stream()
        .filter(each -> pattern.reaches(each.path(), each.isSubmodule()))
        .toList();
  }

  private static boolean removes(InputPattern.Kind kind, BundleFiles before, BundleFiles after) {
    if (kind == InputPattern.Kind.EXTRA_MANIFESTS) {
      return !after.files().keySet().containsAll(before.files().keySet());
    }
    StateFile state = after.desiredState();
    return before.desiredState().lines().stream()
        .anyMatch(line ->
            TEAM_DECLARATIONS.contains(line.kind()) && !state.has(line.kind(), line.name()));
  }

  private String describe(AbsentPath path, InputPattern pattern, String consequence) {
    return describe(
        path,
        "It is covered by %s in %s. %s"
            .formatted(Texts.quote(pattern.text()), project.kafkaYamlDisplayPath(), consequence));
  }

  private String describe(AbsentPath path, String consequence) {
    String name = project.paths().displayPath(path.path());
    String command = path.isSubmodule()
        ? "git submodule update --init " + ShellQuoting.quoteIfNeeded(name)
        : "git sparse-checkout add "
            + ShellQuoting.quoteIfNeeded(project.paths().displayPath(path.path().getParent()));
    return "Git tracks %s, but has not checked it out. %s.\nRun: %s"
        .formatted(name, consequence, command);
  }
}
