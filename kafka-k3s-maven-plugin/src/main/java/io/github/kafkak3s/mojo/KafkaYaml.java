package io.github.kafkak3s.mojo;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Decides whether a missing kafka.yaml is an error. */
final class KafkaYaml {
  /** The default file name, relative to the project directory. */
  static final String DEFAULT_FILE_NAME = "kafka.yaml";

  private KafkaYaml() {}

  /**
   * Returns whether anything exists at a path. Directories, unreadable files and dangling links
   * count, so that they are reported as errors instead of being skipped.
   */
  static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Reports a missing kafka.yaml if the module has manifests that were generated from it, or if no
   * module in the build has a kafka.yaml. Otherwise reports nothing, because a goal invoked at the
   * root also runs in modules that do not use Kafka.
   *
   * @param outputName the output directory, relative to the project
   * @param hasBundles whether the output directory contains generated files
   */
  static void reportMissing(
      BuildModule module, String outputName, boolean hasBundles, Findings findings) {
    SourceLocation location = SourceLocation.ofFile(DEFAULT_FILE_NAME);
    if (hasBundles) {
      findings.add(
          InputRules.UNREADABLE_INPUT,
          location,
          "there is no such file, but " + outputName + " has manifests generated from it",
          "restore it, set kafka-k3s.file to its new path, or delete " + outputName);
    } else if (module.session().getProjects().indexOf(module.project()) <= 0
        && buildsAllModules(module)
        && module.session().getAllProjects().stream().noneMatch(KafkaYaml::hasKafkaYaml)) {
      findings.add(
          InputRules.UNREADABLE_INPUT,
          location,
          "there is no such file in any module",
          "run " + module.mavenCommand("init", Map.of()) + " to write a starter file");
    }
  }

  /**
   * Returns whether the build includes all modules. If a module is built alone, another module may
   * have the kafka.yaml.
   */
  private static boolean buildsAllModules(BuildModule module) {
    List<MavenProject> projects = module.session().getAllProjects();
    return module.isCommandLineInvocation()
        || projects.stream()
            .map(MavenProject::getParent)
            .noneMatch(parent -> parent != null
                && parent.getBasedir() != null
                && projects.stream().noneMatch(p -> parent.getBasedir().equals(p.getBasedir())));
  }

  private static boolean hasKafkaYaml(MavenProject project) {
    return project.getBasedir() != null
            && exists(project.getBasedir().toPath().resolve(DEFAULT_FILE_NAME))
        || hasFileParameter(project);
  }

  private static boolean hasFileParameter(MavenProject project) {
    Plugin plugin = project.getPlugin("io.github.kafkak3s:kafka-k3s-maven-plugin");
    return plugin != null
        && Stream.concat(Stream.of(plugin), plugin.getExecutions().stream())
            .map(each -> each.getConfiguration())
            .anyMatch(c -> c instanceof Xpp3Dom dom && dom.getChild("file") != null);
  }
}
