package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The module of the build that a task runs in. Without a build file, the working directory is
 * treated as the module.
 */
public interface BuildModule {
  /** Matches a command such as {@code mvn kafka-k3s:generate} in a help text. */
  Pattern GOAL_COMMAND_PATTERN = Pattern.compile("mvn kafka-k3s:([a-z-]+)");

  /** Matches the path of a manual page in a help text. */
  Pattern DOCS_PAGE_PATTERN = Pattern.compile("\\bdocs/((?:agent/)?[a-z0-9-]+)\\.md\\b");

  TaskLog log();

  ProjectPaths paths();

  String pluginVersion();

  /** Returns the name of the running goal, such as {@code lint}. */
  String goalName();

  /** Returns whether the goal was invoked on the command line rather than bound to a phase. */
  boolean isCommandLineInvocation();

  /** Returns false in batch mode. */
  boolean isInteractive();

  boolean isOnlyModule();

  /** Returns a lock that all modules of a parallel build share. */
  Object buildLock();

  /**
   * Returns the files that the build has compiled so far, by the identity of their clusters. All
   * modules share the map, so hold {@link #buildLock} while you use it.
   */
  Map<List<String>, List<Path>> filesByCluster();

  /**
   * Returns the output directories whose files this build has changed so far. The value is true if
   * only goals on the command line have changed them. All modules share the map, which is
   * thread-safe.
   */
  Map<Path, Boolean> rewrittenOutputs();

  /**
   * Returns whether the build file binds a goal that writes manifests in a directory to a phase.
   */
  boolean generatesInPhase(Path outputDirectory);

  /**
   * Returns true only for the first call with this key, across all goals and modules of the build.
   */
  boolean isFirstInBuild(String key);

  /** Returns the plugin's build directory, normally {@code target/kafka-k3s}. */
  Path buildDirectory();

  /**
   * Returns the output directory of this execution: the plugin's build directory, or a subdirectory
   * if the module runs the goal for several clusters.
   */
  Path executionDirectory();

  /**
   * Returns the directory to write this module's reports to, based on the directory that the user
   * configured.
   *
   * @param name the name of the parameter that configures the directory
   * @param hasManifests whether the {@code manifests} parameter is set
   */
  Path reportDirectory(File configuredDirectory, String name, boolean hasManifests);

  /**
   * Returns this module's own subdirectory if several modules may share the given directory, and
   * otherwise the directory itself.
   */
  Path moduleSubdirectoryIfShared(File configuredDirectory);

  /**
   * Returns the {@code secretsDirectory} parameter of the {@code secrets} goal, or null if unset.
   */
  File secretsDirectory();

  /** Returns the name of the module that contains a kafka.yaml and is configured to compile it. */
  Optional<String> findModuleThatCompiles(Path kafkaYaml);

  /**
   * Returns whether no module of the build has a kafka.yaml. To avoid repeated errors, only the
   * first module returns true.
   */
  boolean isFirstOfBuildWithoutKafkaYaml();

  /** Returns a shell command that runs a goal for this module. */
  String goalCommand(String goal, Map<String, String> options);

  /**
   * Returns a command that reruns a goal with the current {@code kafka-k3s.*} properties and with
   * the given boolean property set to true.
   */
  String rerunCommand(String goal, String option);

  /** Resolves {@code kafka-k3s.manifests}, and fails if the path does not exist. */
  default Path resolveManifestsPath(File configuredPath) throws TaskFailureException {
    Path path = configuredPath.toPath().toAbsolutePath().normalize();
    if (!Files.exists(path)) {
      throw new TaskFailureException(
          "kafka-k3s.manifests: " + paths().displayPath(path) + " does not exist");
    }
    return path;
  }

  /** Returns the command that prints a rule's documentation. */
  default String explainRuleCommand(String ruleId) {
    return goalCommand("explain", Map.of("rule", ruleId));
  }

  /**
   * Returns an {@code explain} command for each documentation page that a help text mentions by its
   * path, such as {@code docs/running.md}.
   */
  default List<String> explainPageCommands(String text, Map<String, String> options) {
    return DOCS_PAGE_PATTERN
        .matcher(text)
        .results()
        .map(page -> {
          Map<String, String> all = new LinkedHashMap<>(Map.of("page", page.group(1)));
          all.putAll(options);
          return goalCommand("explain", all);
        })
        .distinct()
        .toList();
  }

  /**
   * Rewrites each {@code mvn kafka-k3s:<goal>} in a help text into a command that works for this
   * module. The goal is fully qualified if the POM does not declare the plugin.
   */
  default String qualifyCommands(String help) {
    return GOAL_COMMAND_PATTERN
        .matcher(ShellQuoting.quoteProperties(help))
        .replaceAll(goal -> Matcher.quoteReplacement(goalCommand(goal.group(1), Map.of())));
  }

  /**
   * Returns a copy of a finding in which the Maven commands in the help text are adapted to this
   * module.
   */
  default Finding qualifyCommands(Finding finding) {
    return finding.withHelp(qualifyCommands(finding.help()));
  }
}
