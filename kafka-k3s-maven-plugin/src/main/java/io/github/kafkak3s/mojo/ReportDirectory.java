package io.github.kafkak3s.mojo;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.project.MavenProject;

/**
 * Resolves a user-configured report directory for a module. If several modules inherit the same
 * directory from the command line or a parent POM, each module uses its own subdirectory, so that
 * they do not overwrite each other's reports.
 */
final class ReportDirectory {
  private ReportDirectory() {}

  /**
   * Returns the report directory of one module.
   *
   * @param modules all modules of the build, including unselected modules
   * @param configuredDirectory the configured directory
   */
  static Path resolveForModule(
      List<MavenProject> modules, MavenProject module, File configuredDirectory) {
    Path directory = configuredDirectory.toPath().toAbsolutePath().normalize();
    if (modules.size() < 2 || isInsideLeafModule(modules, module, directory)) {
      return directory;
    }
    boolean isAlone = modules.stream()
            .filter(each -> each.getArtifactId().equals(module.getArtifactId()))
            .count()
        == 1;
    return directory.resolve(
        isAlone ? module.getArtifactId() : module.getGroupId() + "." + module.getArtifactId());
  }

  /** Returns whether the directory is inside a leaf module, and therefore not shared. */
  private static boolean isInsideLeafModule(
      List<MavenProject> modules, MavenProject module, Path directory) {
    return isInsideModule(module, directory)
        && modules.stream()
            .filter(each -> each != module && each.getBasedir() != null)
            .noneMatch(each -> isInsideModule(module, each.getBasedir().toPath()));
  }

  private static boolean isInsideModule(MavenProject module, Path path) {
    return module.getBasedir() != null
        && path.startsWith(module.getBasedir().toPath().toAbsolutePath().normalize());
  }
}
