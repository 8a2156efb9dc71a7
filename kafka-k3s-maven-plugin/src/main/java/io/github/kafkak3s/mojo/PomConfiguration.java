package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.configuration.PlexusConfiguration;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * This plugin's configuration in one module's POM, resolved as Maven resolves it for a command-line
 * goal.
 */
record PomConfiguration(MavenProject project, String pluginKey) {
  /** The execution id of a goal that is run from the command line without an explicit id. */
  static final String CLI_EXECUTION_ID = "default-cli";

  /**
   * The goals that generate or check the committed manifests. Each execution of these goals may
   * configure a different cluster.
   */
  private static final List<String> MANIFEST_GOALS = List.of("check", "generate", "lint");

  /** Returns the plugin from the build section, or else from {@code pluginManagement}. */
  private Optional<Plugin> plugin() {
    return Optional.ofNullable(project.getPlugin(pluginKey))
        .or(() -> Optional.ofNullable(project.getPluginManagement())
            .map(managed -> managed.getPluginsAsMap().get(pluginKey)));
  }

  private Optional<PluginExecution> findExecution(String id) {
    return plugin().map(plugin -> plugin.getExecutionsAsMap().get(id));
  }

  /**
   * Returns whether the POM declares the plugin, in the build section or in
   * {@code pluginManagement}.
   */
  boolean isPluginDeclared() {
    return plugin().isPresent();
  }

  /** Returns whether the build of this module runs the plugin. */
  boolean isInBuildSection() {
    return project.getPlugin(pluginKey) != null;
  }

  /** Returns the id of the first execution that runs a goal. */
  Optional<String> findExecutionOf(String goal) {
    return plugin().map(Plugin::getExecutions).orElse(List.of()).stream()
        .filter(each -> each.getGoals().contains(goal))
        .map(PluginExecution::getId)
        .findFirst();
  }

  boolean hasExecution(String executionId) {
    return findExecution(executionId).isPresent();
  }

  private Optional<Xpp3Dom> configuration(String executionId) {
    Object configuration = findExecution(executionId)
        .map(PluginExecution::getConfiguration)
        .or(() ->
            hasExecution(executionId) ? Optional.empty() : plugin().map(Plugin::getConfiguration))
        .orElse(null);
    return configuration instanceof Xpp3Dom dom ? Optional.of(dom) : Optional.empty();
  }

  /**
   * Returns the ids of the executions to run for a command-line goal, one for each kafka.yaml in
   * the module. Omits Maven's {@code default-cli} execution if its kafka.yaml does not exist and
   * there are other executions to run.
   */
  List<String> executionIdsPerCluster() {
    List<PluginExecution> keeping = manifestExecutions();
    if (keeping.isEmpty() || hasExecution(CLI_EXECUTION_ID)) {
      return List.of(CLI_EXECUTION_ID);
    }
    List<Path> called = clusterKey(CLI_EXECUTION_ID);
    Map<List<Path>, String> ids = new LinkedHashMap<>();
    for (PluginExecution each : keeping) {
      List<Path> cluster = clusterKey(each.getId());
      ids.putIfAbsent(cluster, cluster.equals(called) ? CLI_EXECUTION_ID : each.getId());
    }
    List<String> all = new ArrayList<>(ids.values());
    if (!KafkaYaml.exists(kafkaYamlPath(CLI_EXECUTION_ID)) && all.size() > 1) {
      all.remove(CLI_EXECUTION_ID);
    } else if (KafkaYaml.exists(kafkaYamlPath(CLI_EXECUTION_ID))
        && ids.values().stream()
            .noneMatch(id -> kafkaYamlPath(id).equals(kafkaYamlPath(CLI_EXECUTION_ID)))) {
      all.add(0, CLI_EXECUTION_ID);
    }
    return all;
  }

  /** Returns whether a command-line goal in this module would read the given kafka.yaml. */
  boolean usesKafkaYaml(Path file) {
    return executionIdsPerCluster().stream().anyMatch(id -> kafkaYamlPath(id).equals(file));
  }

  /** Returns the kafka.yaml that an execution reads. */
  Path kafkaYamlPath(String executionId) {
    return resolvePathParameter(executionId, "file", KafkaYaml.DEFAULT_FILE_NAME);
  }

  /**
   * Returns the name of the subdirectory for an execution's output, so that executions with
   * different inputs do not overwrite each other's files. The name is the id of the first execution
   * in the POM that has the same input, or an empty string if that is the goal's first execution.
   */
  String executionSubdirectory(String goal, String executionId) {
    Map<List<String>, String> ids = new LinkedHashMap<>();
    for (PluginExecution each : plugin().map(Plugin::getExecutions).orElse(List.of())) {
      if (each.getGoals().contains(goal)) {
        ids.putIfAbsent(inputParameterValues(each.getId()), ids.isEmpty() ? "" : each.getId());
      }
    }
    return ids.getOrDefault(
        inputParameterValues(executionId), hasExecution(executionId) ? executionId : "");
  }

  private List<String> inputParameterValues(String executionId) {
    return Stream.of("file", "environment", "manifests")
        .map(name -> parameterValue(executionId, name).orElse(""))
        .toList();
  }

  /**
   * Returns the value of a parameter in an execution's configuration, whichever goal the parameter
   * belongs to.
   */
  Optional<String> parameterValue(String executionId, String parameter) {
    return configuration(executionId).map(dom -> dom.getChild(parameter)).map(Xpp3Dom::getValue);
  }

  /** Returns a parameter as it would be written on the command line, with commas between items. */
  Optional<String> parameterText(String executionId, String parameter) {
    return parameterValue(executionId, parameter)
        .or(() -> configuration(executionId)
            .map(dom -> dom.getChild(parameter))
            .map(list -> Arrays.stream(list.getChildren())
                .map(Xpp3Dom::getValue)
                .collect(Collectors.joining(","))))
        .filter(text -> !text.isEmpty());
  }

  /** Returns whether an execution has the value that the POM sets for all goals of the plugin. */
  boolean inheritsParameter(String executionId, String parameter) {
    Optional<String> shared = plugin()
        .map(plugin -> (Xpp3Dom) plugin.getConfiguration())
        .map(dom -> dom.getChild(parameter))
        .map(Xpp3Dom::getValue);
    return shared.isPresent() && shared.equals(parameterValue(executionId, parameter));
  }

  /**
   * Returns the executions that together cover the requested environment of an execution's cluster.
   * A POM may have one execution for each environment of the same kafka.yaml.
   *
   * @param requested the environment on the command line; empty for all environments
   */
  List<String> executionIdsPerEnvironment(String executionId, Optional<String> requested) {
    if (executionId.equals(CLI_EXECUTION_ID)) {
      return List.of(executionId);
    }
    Map<Optional<String>, String> idsByEnvironment = new LinkedHashMap<>();
    for (PluginExecution each : manifestExecutions()) {
      if (clusterKey(each.getId()).equals(clusterKey(executionId))) {
        idsByEnvironment.putIfAbsent(parameterValue(each.getId(), "environment"), each.getId());
      }
    }
    String covering =
        idsByEnvironment.getOrDefault(requested, idsByEnvironment.get(Optional.<String>empty()));
    return covering == null ? List.copyOf(idsByEnvironment.values()) : List.of(covering);
  }

  private List<PluginExecution> manifestExecutions() {
    return plugin().map(Plugin::getExecutions).orElse(List.of()).stream()
        .filter(each -> each.getGoals().stream().anyMatch(MANIFEST_GOALS::contains))
        .toList();
  }

  /** Returns whether an execution with a phase writes manifests to a directory. */
  boolean generatesInPhase(Path outputDirectory) {
    return plugin().map(Plugin::getExecutions).orElse(List.of()).stream()
        .filter(each -> each.getGoals().contains("generate") || each.getGoals().contains("upgrade"))
        .filter(each -> each.getPhase() != null && !List.of("", "none").contains(each.getPhase()))
        .anyMatch(each -> outputDirectoryOf(each.getId()).equals(outputDirectory));
  }

  Path outputDirectoryOf(String executionId) {
    return resolvePathParameter(executionId, "outputDirectory", Project.DEFAULT_OUTPUT_DIRECTORY);
  }

  /**
   * Returns the kafka.yaml and output directory of an execution, which together identify a cluster.
   */
  private List<Path> clusterKey(String executionId) {
    return List.of(kafkaYamlPath(executionId), outputDirectoryOf(executionId));
  }

  private Path resolvePathParameter(String executionId, String parameter, String defaultPath) {
    Path base =
        project.getBasedir() == null ? Path.of("") : project.getBasedir().toPath();
    return base.resolve(parameterValue(executionId, parameter)
            .orElse(project.getProperties().getProperty("kafka-k3s." + parameter, defaultPath)))
        .toAbsolutePath()
        .normalize();
  }

  /**
   * Builds a goal execution for this module, merging the POM configuration with the parameter
   * defaults.
   */
  MojoExecution createMojoExecution(MojoDescriptor goal, String executionId) {
    Xpp3Dom all = new Xpp3Dom("configuration");
    Optional<Xpp3Dom> written = configuration(executionId);
    for (Parameter parameter : goal.getParameters()) {
      PlexusConfiguration declared =
          goal.getMojoConfiguration().getChild(parameter.getName(), false);
      Xpp3Dom defaults = declared == null ? null : toXpp3Dom(declared);
      Xpp3Dom own = written.map(dom -> dom.getChild(parameter.getName())).orElse(null);
      Xpp3Dom merged =
          own == null ? defaults : Xpp3Dom.mergeXpp3Dom(new Xpp3Dom(own), defaults, Boolean.TRUE);
      if (merged != null) {
        all.addChild(merged);
      }
    }
    MojoExecution execution = new MojoExecution(goal, executionId, MojoExecution.Source.CLI);
    execution.setConfiguration(all);
    return execution;
  }

  private static Xpp3Dom toXpp3Dom(PlexusConfiguration configuration) {
    Xpp3Dom dom = new Xpp3Dom(configuration.getName());
    dom.setValue(configuration.getValue(null));
    for (String name : configuration.getAttributeNames()) {
      dom.setAttribute(name, configuration.getAttribute(name, null));
    }
    Arrays.stream(configuration.getChildren())
        .map(PomConfiguration::toXpp3Dom)
        .forEach(dom::addChild);
    return dom;
  }
}
