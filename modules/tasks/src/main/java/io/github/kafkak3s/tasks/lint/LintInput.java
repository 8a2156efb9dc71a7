package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parameters that select the manifests to lint and the findings that fail the build. Each is
 * null if it is not set.
 */
public record LintInput(
    File file,
    File outputDirectory,
    String environment,
    File manifests,
    String nodes,
    String failOn,
    File baseline) {
  public Project createProject(BuildModule module) {
    return new Project(module, file, outputDirectory, environment);
  }

  /**
   * Returns the module's baseline file. Falls back to the root project's baseline, which earlier
   * plugin versions wrote for all modules.
   */
  public Optional<Path> findBaselineFile(BuildModule module) {
    if (baseline == null) {
      return Optional.empty();
    }
    ProjectPaths paths = module.paths();
    Path atRoot = paths.root().resolve(paths.relativeToProject(baseline.toPath()));
    return Optional.of(!baseline.exists() && Files.exists(atRoot) ? atRoot : baseline.toPath());
  }

  /** Returns a label that distinguishes this run's reports from other lint runs in the module. */
  String reportLabel(ProjectPaths paths) {
    if (manifests != null) {
      return "manifests=" + paths.relativeToProject(manifests.toPath());
    }
    List<String> subject = new ArrayList<>();
    if (file != null
        && !paths.relativeToProject(file.toPath()).equals(KafkaYaml.DEFAULT_FILE_NAME)) {
      subject.add("file=" + paths.relativeToProject(file.toPath()));
    }
    if (environment != null) {
      subject.add("environment=" + environment);
    }
    return String.join("/", subject);
  }
}
