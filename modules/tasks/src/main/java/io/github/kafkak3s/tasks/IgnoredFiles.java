package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.GeneratedOutput;
import io.github.kafkak3s.operations.git.CommittedFiles;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns about generated files that Git ignores, and that therefore never reach a commit. */
public record IgnoredFiles(Project project) {
  private static final int MAX_NAMES = 5;

  /** Checks the manifests, the image list and the public CA certificates. */
  public void warn(Compilation compilation) {
    Path output = project.outputDirectory();
    if (new OutputDirectory(project).isBuildOutput()) {
      return;
    }
    Set<String> generated = new HashSet<>(Set.of(GeneratedOutput.IMAGE_LIST_FILE));
    for (Bundle bundle : compilation.bundles()) {
      String prefix = bundle.directory() + "/";
      bundle.manifestFiles().keySet().forEach(file -> generated.add(prefix + file));
      generated.add(prefix + compilation.files().get(bundle.directory()).name() + "-ca.crt");
    }
    List<String> ignored =
        CommittedFiles.findIgnored(output).stream().filter(generated::contains).toList();
    // A project that is ignored as a whole is not meant to be committed.
    if (ignored.isEmpty() || CommittedFiles.isIgnored(project.file())) {
      return;
    }
    String directory = project.outputDisplayPath();
    String files = ignored.size() <= MAX_NAMES
        ? Texts.joinWithAnd(ignored)
        : ignored.size() + " generated files";
    String arguments = ignored.size() <= MAX_NAMES
        ? ignored.stream().map(ShellQuoting::quoteIfNeeded).collect(Collectors.joining(" "))
        : ".";
    project
        .log()
        .warn(
            "Git ignores %s in %s, so other clones get an incomplete bundle. Correct .gitignore, or run: git -C %s add --force %s"
                .formatted(files, directory, ShellQuoting.quoteIfNeeded(directory), arguments));
  }
}
