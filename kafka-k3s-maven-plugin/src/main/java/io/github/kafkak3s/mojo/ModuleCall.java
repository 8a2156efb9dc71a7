package io.github.kafkak3s.mojo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.project.MavenProject;

/**
 * One per-module invocation of a goal that was run from the command line. Maven runs a goal that
 * needs no project only once, with the top-level project's parameters. Each module, and each
 * kafka.yaml configured by an execution in its POM, needs its own invocation and parameters.
 *
 * @param executionId the execution whose configuration applies
 */
record ModuleCall(MavenProject project, String executionId) {
  private static final String FILE = "kafka-k3s.file";

  /** Expands a command-line invocation into one invocation per module and kafka.yaml. */
  static List<ModuleCall> of(BuildModule called) {
    String id = called.execution().getExecutionId();
    String file = called.session().getUserProperties().getProperty(FILE);
    List<MavenProject> modules = called.session().getProjects();
    List<MavenProject> some = modules.stream()
        .filter(each -> file != null
            ? containsFile(each, file)
            : id.equals(PomConfiguration.CLI_EXECUTION_ID)
                || called.forProject(each).pom().hasExecution(id))
        .toList();
    if (some.isEmpty() && (file != null || modules.isEmpty())) {
      // Fall back to a single invocation for the current project, which reports that the file does
      // not exist.
      return List.of(new ModuleCall(called.project(), id));
    }
    List<ModuleCall> calls = new ArrayList<>();
    for (MavenProject each : some.isEmpty() ? modules : some) {
      List<String> ids = file == null && id.equals(PomConfiguration.CLI_EXECUTION_ID)
          ? called.forProject(each).pom().executionsByCluster()
          : List.of(id);
      ids.forEach(execution -> calls.add(new ModuleCall(each, execution)));
    }
    return calls;
  }

  /** Returns whether a module contains the file. An absolute path is not resolved per module. */
  private static boolean containsFile(MavenProject module, String file) {
    return module.getBasedir() != null
        && !Path.of(file).isAbsolute()
        && KafkaYaml.exists(module.getBasedir().toPath().resolve(file));
  }

  /** Returns whether this is the invocation that Maven itself has already configured. */
  boolean isCurrentInvocation(BuildModule called) {
    return project == called.project() && executionId.equals(called.execution().getExecutionId());
  }
}
