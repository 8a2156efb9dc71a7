package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskLog;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The Maven module that a goal runs in. If there is no POM, the working directory is treated as the
 * module.
 */
record MavenModule(TaskLog log, MavenSession session, MavenProject project, MojoExecution execution)
    implements BuildModule {
  private static final String PROPERTY_PREFIX = "kafka-k3s.";

  /** Returns another module of the same build. */
  MavenModule forProject(MavenProject otherProject) {
    return new MavenModule(log, session, otherProject, execution);
  }

  @Override
  public boolean isCommandLineInvocation() {
    return execution.getSource() == MojoExecution.Source.CLI;
  }

  /** Returns this plugin's configuration in the module's POM. */
  PomConfiguration pom() {
    return new PomConfiguration(project, plugin().getPluginLookupKey());
  }

  CommandLineOptions commandLine() {
    return new CommandLineOptions(this);
  }

  // The cast is safe, because only this method uses the key.
  @SuppressWarnings("unchecked")
  @Override
  public Map<List<String>, List<Path>> filesByCluster() {
    return (Map<List<String>, List<Path>>) session
        .getRequest()
        .getData()
        .computeIfAbsent(PROPERTY_PREFIX + "filesByCluster", key -> new HashMap<>());
  }

  // The cast is safe, because only this method uses the key.
  @SuppressWarnings("unchecked")
  @Override
  public Map<Path, Boolean> rewrittenOutputs() {
    synchronized (buildLock()) {
      return (Map<Path, Boolean>) session
          .getRequest()
          .getData()
          .computeIfAbsent(PROPERTY_PREFIX + "rewrittenOutputs", key -> new ConcurrentHashMap<>());
    }
  }

  @Override
  public boolean generatesInPhase(Path outputDirectory) {
    return pom().generatesInPhase(outputDirectory);
  }

  @Override
  public boolean isFirstInBuild(String key) {
    synchronized (buildLock()) {
      return session.getRequest().getData().putIfAbsent(PROPERTY_PREFIX + key, true) == null;
    }
  }

  @Override
  public ProjectPaths paths() {
    Path root = Path.of(session.getExecutionRootDirectory());
    return new ProjectPaths(
        root, project.getBasedir() == null ? root : project.getBasedir().toPath());
  }

  @Override
  public Path buildDirectory() {
    // Without a POM, Maven supplies a stub project whose build directory is not a valid path.
    Path build = project.getFile() == null
        ? paths().root().resolve("target")
        : Path.of(project.getBuild().getDirectory());
    return build.resolve("kafka-k3s");
  }

  @Override
  public Path executionDirectory() {
    return buildDirectory().resolve(executionSubdirectoryName());
  }

  /**
   * Returns the name of this execution's output subdirectory, which keeps executions with different
   * inputs apart. The name is empty for the first execution of the goal.
   */
  String executionSubdirectoryName() {
    return pom().executionSubdirectory(execution.getGoal(), execution.getExecutionId());
  }

  @Override
  public Path reportDirectory(File configuredDirectory, String name, boolean hasManifests) {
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

  @Override
  public Path moduleSubdirectoryIfShared(File configuredDirectory) {
    return ReportDirectory.resolveForModule(session.getAllProjects(), project, configuredDirectory);
  }

  @Override
  public File secretsDirectory() {
    String property = "kafka-k3s.secretsDirectory";
    return pom()
        .parameterValue(execution.getExecutionId(), "secretsDirectory")
        .or(() -> Optional.ofNullable(session.getUserProperties().getProperty(property)))
        .or(() -> Optional.ofNullable(project.getProperties().getProperty(property)))
        .map(path -> paths().base().resolve(path).toFile())
        .orElse(null);
  }

  PluginDescriptor plugin() {
    return execution.getMojoDescriptor().getPluginDescriptor();
  }

  @Override
  public String rerunCommand(String goal, String option) {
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
    return goalCommand(isOfPom ? goal + "@" + execution.getExecutionId() : goal, options);
  }

  @Override
  public String goalCommand(String goal, Map<String, String> options) {
    return RepairCommand.buildMavenCommand(
        Path.of(System.getProperty("user.dir")), project, plugin(), goal, options);
  }

  @Override
  public String pluginVersion() {
    return plugin().getVersion();
  }

  @Override
  public String goalName() {
    return execution.getGoal();
  }

  @Override
  public boolean isInteractive() {
    return session.getRequest().isInteractiveMode();
  }

  @Override
  public boolean isOnlyModule() {
    return session.getProjects().size() < 2;
  }

  @Override
  public Object buildLock() {
    return session.getRequest();
  }

  @Override
  public Optional<String> findModuleThatCompiles(Path kafkaYaml) {
    List<MavenProject> others = new ArrayList<>(session.getAllProjects());
    for (MavenProject each = project.getParent(); each != null; each = each.getParent()) {
      others.add(each);
    }
    return others.stream()
        .filter(each -> each.getBasedir() != null
            && kafkaYaml.startsWith(each.getBasedir().toPath().toAbsolutePath().normalize()))
        .max(Comparator.comparing(each -> each.getBasedir().toPath().getNameCount()))
        .filter(each -> forProject(each).pom().isInBuildSection()
            && forProject(each).pom().usesKafkaYaml(kafkaYaml))
        .map(MavenProject::getArtifactId);
  }

  @Override
  public boolean isFirstOfBuildWithoutKafkaYaml() {
    return session.getProjects().indexOf(project) <= 0
        && buildsAllModules()
        && session.getAllProjects().stream().noneMatch(MavenModule::hasKafkaYaml);
  }

  /**
   * Returns whether the build includes all modules. If a module is built alone, another module may
   * have the kafka.yaml.
   */
  private boolean buildsAllModules() {
    List<MavenProject> projects = session.getAllProjects();
    return isCommandLineInvocation()
        || projects.stream()
            .map(MavenProject::getParent)
            .noneMatch(parent -> parent != null
                && parent.getBasedir() != null
                && projects.stream().noneMatch(p -> parent.getBasedir().equals(p.getBasedir())));
  }

  private static boolean hasKafkaYaml(MavenProject project) {
    return project.getBasedir() != null
            && KafkaYaml.exists(project.getBasedir().toPath().resolve(KafkaYaml.DEFAULT_FILE_NAME))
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
