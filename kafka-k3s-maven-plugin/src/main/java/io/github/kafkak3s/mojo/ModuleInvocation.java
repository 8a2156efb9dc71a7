package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaYaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.project.MavenProject;

/**
 * The invocation of a command-line goal for one module and one kafka.yaml. If a goal does not
 * require a project, Maven runs it only once, with the parameters of the top-level project. The
 * plugin therefore invokes the goal itself for each module, and for each kafka.yaml that an
 * execution in the module's POM configures.
 *
 * @param executionId the id of the execution whose configuration applies
 */
record ModuleInvocation(MavenProject project, String executionId) {
  private static final String FILE_PROPERTY = "kafka-k3s.file";

  /** Expands a command-line invocation into one invocation per module and kafka.yaml. */
  static List<ModuleInvocation> expandPerModule(MavenModule invokingModule) {
    String id = invokingModule.execution().getExecutionId();
    String file = invokingModule.session().getUserProperties().getProperty(FILE_PROPERTY);
    List<MavenProject> modules = invokingModule.session().getProjects();
    List<MavenProject> some = modules.stream()
        .filter(each -> file != null
            ? containsFile(each, file)
            : id.equals(PomConfiguration.CLI_EXECUTION_ID)
                || invokingModule.forProject(each).pom().hasExecution(id))
        .toList();
    if (some.isEmpty() && (file != null || modules.isEmpty())) {
      // No module matches, so invoke the goal once for the current project. That invocation reports
      // the missing file.
      return List.of(new ModuleInvocation(invokingModule.project(), id));
    }
    List<ModuleInvocation> calls = new ArrayList<>();
    for (MavenProject each : some.isEmpty() ? modules : some) {
      List<String> ids = id.equals(PomConfiguration.CLI_EXECUTION_ID)
          ? selectExecutions(invokingModule.forProject(each))
          : List.of(id);
      ids.forEach(execution -> calls.add(new ModuleInvocation(each, execution)));
    }
    return calls;
  }

  /** Returns the ids of a module's executions for the file and environment on the command line. */
  private static List<String> selectExecutions(MavenModule module) {
    PomConfiguration pom = module.pom();
    CommandLineOptions options = module.commandLine();
    Optional<Path> file =
        options.find("file").map(name -> module.paths().base().resolve(name).normalize());
    if (file.isPresent() && options.find("outputDirectory").isPresent()) {
      return List.of(PomConfiguration.CLI_EXECUTION_ID);
    }
    List<String> ids = pom.executionIdsPerCluster().stream()
        .filter(id -> file.isEmpty() || file.get().equals(pom.kafkaYamlPath(id)))
        .flatMap(id -> pom.executionIdsPerEnvironment(id, options.find("environment")).stream())
        .toList();
    return ids.isEmpty() ? List.of(PomConfiguration.CLI_EXECUTION_ID) : ids;
  }

  /**
   * Returns whether a relative path exists in a module's directory. Always returns false for an
   * absolute path.
   */
  private static boolean containsFile(MavenProject module, String file) {
    return module.getBasedir() != null
        && !Path.of(file).isAbsolute()
        && KafkaYaml.exists(module.getBasedir().toPath().resolve(file));
  }

  /** Returns the path of the kafka.yaml that this invocation was selected for. */
  Path kafkaYaml(MavenModule invokingModule) {
    MavenModule module = invokingModule.forProject(project);
    return module
        .commandLine()
        .find("file")
        .map(file -> module.paths().base().resolve(file).normalize())
        .orElseGet(() -> module.pom().kafkaYamlPath(executionId));
  }

  /** Returns whether this is the invocation that Maven itself has already configured. */
  boolean isCurrentInvocation(MavenModule invokingModule) {
    return project == invokingModule.project()
        && executionId.equals(invokingModule.execution().getExecutionId());
  }
}
