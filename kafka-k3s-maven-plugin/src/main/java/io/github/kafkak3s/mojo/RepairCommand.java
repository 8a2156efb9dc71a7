package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.ShellQuoting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.project.MavenProject;

/** Builds Maven commands that users can paste into their shell to fix a reported problem. */
final class RepairCommand {
  private RepairCommand() {}

  /**
   * Returns the Maven command that runs a goal.
   *
   * @param cwd the directory that Maven was started in
   * @param plugin this plugin; the command uses its full coordinates if the project does not
   *     declare it, because Maven then cannot resolve the goal prefix
   * @param options the non-default parameters, keyed by property name
   */
  static String buildMavenCommand(
      Path cwd,
      MavenProject project,
      PluginDescriptor plugin,
      String goal,
      Map<String, String> options) {
    StringBuilder command = new StringBuilder("mvn");
    if (project.getFile() != null) {
      String pom =
          pomFileArgument(cwd.toAbsolutePath().normalize(), project.getFile().toPath());
      if (!pom.isEmpty()) {
        command.append(" -f ").append(ShellQuoting.quoteIfNeeded(pom));
      }
    }
    boolean isDeclared =
        new PomConfiguration(project, plugin.getPluginLookupKey()).isPluginDeclared();
    command.append(' ').append(isDeclared ? plugin.getGoalPrefix() : plugin.getId());
    command.append(':').append(goal);
    options.forEach((name, value) ->
        command.append(' ').append(ShellQuoting.quoteIfNeeded("-D" + name + "=" + value)));
    return command.toString();
  }

  /** Returns the argument for {@code -f}, or an empty string if Maven finds the POM without it. */
  private static String pomFileArgument(Path cwd, Path file) {
    Path directory = file.toAbsolutePath().normalize().getParent();
    // Plugins such as flatten and shade replace the project's POM with a generated file, so prefer
    // the user's pom.xml if it exists.
    boolean ordinary = Files.isRegularFile(directory.resolve("pom.xml"));
    return ProjectPaths.relativePath(
        cwd, ordinary ? directory : directory.resolve(file.getFileName()));
  }
}
