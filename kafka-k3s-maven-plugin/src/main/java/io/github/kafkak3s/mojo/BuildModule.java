package io.github.kafkak3s.mojo;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;

/**
 * The Maven module that a goal runs in. If there is no POM, the working directory is treated as the
 * module.
 */
record BuildModule(Log log, MavenSession session, MavenProject project, MojoExecution execution) {
  private static final String PROPERTY_PREFIX = "kafka-k3s.";
  private static final Pattern GOAL_COMMAND_PATTERN = Pattern.compile("mvn kafka-k3s:([a-z-]+)");
  private static final Pattern DOCS_PAGE_PATTERN = Pattern.compile("\\bdocs/([a-z0-9-]+)\\.md\\b");

  /** Returns another module of the same build. */
  BuildModule forProject(MavenProject otherProject) {
    return new BuildModule(log, session, otherProject, execution);
  }

  /** Returns whether the goal was invoked on the command line rather than bound to a phase. */
  boolean isCommandLineInvocation() {
    return execution.getSource() == MojoExecution.Source.CLI;
  }

  /** Returns this plugin's configuration in the module's POM. */
  PomConfiguration pom() {
    return new PomConfiguration(project, plugin().getPluginLookupKey());
  }

  ProjectPaths paths() {
    Path root = Path.of(session.getExecutionRootDirectory());
    return new ProjectPaths(
        root, project.getBasedir() == null ? root : project.getBasedir().toPath());
  }

  /** Returns the plugin's build directory, normally {@code target/kafka-k3s}. */
  Path buildDirectory() {
    // Without a POM, Maven supplies a stub project whose build directory is not a valid path.
    Path build = project.getFile() == null
        ? paths().root().resolve("target")
        : Path.of(project.getBuild().getDirectory());
    return build.resolve("kafka-k3s");
  }

  /**
   * Returns the output directory of this execution: the plugin's build directory, or a subdirectory
   * if the POM runs the goal for several clusters.
   */
  Path executionDirectory() {
    return buildDirectory().resolve(executionSubdirectoryName());
  }

  /**
   * Returns the name of this execution's output subdirectory, which keeps executions with different
   * inputs apart. The name is empty for the first execution of the goal.
   */
  String executionSubdirectoryName() {
    return pom().executionSubdirectory(execution.getGoal(), execution.getExecutionId());
  }

  /**
   * Returns the directory to write this module's reports to, based on the directory that the user
   * configured.
   *
   * @param name the name of the parameter that configures the directory
   * @param hasManifests whether the {@code manifests} parameter is set
   */
  Path reportDirectory(File configuredDirectory, String name, boolean hasManifests) {
    String called = session.getUserProperties().getProperty("kafka-k3s." + name);
    Path directory = configuredDirectory.toPath().toAbsolutePath().normalize();
    // A path on the command line is relative to the execution root, not to each module.
    if (isCommandLineInvocation()
        && called != null
        && directory.equals(paths().base().resolve(called))) {
      directory = paths().root().resolve(called);
    }
    boolean isOnly = hasManifests || session.getUserProperties().containsKey("kafka-k3s.file");
    return isOnly && isCommandLineInvocation()
        ? directory
        : moduleSubdirectoryIfShared(directory.toFile());
  }

  /**
   * Returns this module's own subdirectory if several modules may share the given directory, and
   * otherwise the directory itself.
   */
  Path moduleSubdirectoryIfShared(File configuredDirectory) {
    return ReportDirectory.resolveForModule(session.getAllProjects(), project, configuredDirectory);
  }

  /**
   * Returns the {@code secretsDirectory} parameter of the {@code secrets} goal, or null if unset.
   */
  File secretsDirectory() {
    String property = "kafka-k3s.secretsDirectory";
    return pom()
        .parameterValue(execution.getExecutionId(), "secretsDirectory")
        .or(() -> Optional.ofNullable(session.getUserProperties().getProperty(property)))
        .or(() -> Optional.ofNullable(project.getProperties().getProperty(property)))
        .map(path -> paths().base().resolve(path).toFile())
        .orElse(null);
  }

  /** Resolves {@code kafka-k3s.manifests}, and fails if the path does not exist. */
  Path resolveManifestsPath(File configuredPath) throws MojoFailureException {
    Path path = configuredPath.toPath().toAbsolutePath().normalize();
    if (!Files.exists(path)) {
      throw new MojoFailureException(
          "kafka-k3s.manifests: " + paths().displayPath(path) + " does not exist");
    }
    return path;
  }

  PluginDescriptor plugin() {
    return execution.getMojoDescriptor().getPluginDescriptor();
  }

  /** Returns the command that prints a rule's documentation. */
  String explainRuleCommand(String ruleId) {
    return mavenCommand("explain", Map.of("rule", ruleId));
  }

  /**
   * Returns an {@code explain} command for each documentation page that a help text mentions by its
   * path, such as {@code docs/running.md}.
   */
  List<String> explainPageCommands(String text, Map<String, String> options) {
    return DOCS_PAGE_PATTERN
        .matcher(text)
        .results()
        .map(page -> {
          Map<String, String> all = new LinkedHashMap<>(Map.of("page", page.group(1)));
          all.putAll(options);
          return mavenCommand("explain", all);
        })
        .distinct()
        .toList();
  }

  /**
   * Returns a command that reruns a goal with the current {@code kafka-k3s.*} properties and with
   * the given boolean property set to true.
   */
  String rerunCommand(String goal, String option) {
    Map<String, String> options = new TreeMap<>();
    for (String name : session.getUserProperties().stringPropertyNames()) {
      if (name.startsWith(PROPERTY_PREFIX)) {
        options.put(name, session.getUserProperties().getProperty(name));
      }
    }
    options.put(PROPERTY_PREFIX + option, "true");
    // Include the execution ID, because Maven otherwise ignores the configuration of the execution
    // when the goal is called from the command line.
    boolean isOfPom = !isCommandLineInvocation() && execution.getGoal().equals(goal);
    return mavenCommand(isOfPom ? goal + "@" + execution.getExecutionId() : goal, options);
  }

  /**
   * Rewrites each {@code mvn kafka-k3s:<goal>} in a help text into a command that works for this
   * module. The goal is fully qualified if the POM does not declare the plugin.
   */
  String qualifyCommands(String help) {
    return GOAL_COMMAND_PATTERN
        .matcher(help)
        .replaceAll(goal -> Matcher.quoteReplacement(mavenCommand(goal.group(1), Map.of())));
  }

  /**
   * Returns a copy of a finding in which the Maven commands in the help text are adapted to this
   * module.
   */
  Finding qualifyCommands(Finding finding) {
    return finding.withHelp(qualifyCommands(finding.help()));
  }

  /** Returns a shell command that runs a goal for this module. */
  String mavenCommand(String goal, Map<String, String> options) {
    return RepairCommand.buildMavenCommand(
        Path.of(System.getProperty("user.dir")), project, plugin(), goal, options);
  }
}
