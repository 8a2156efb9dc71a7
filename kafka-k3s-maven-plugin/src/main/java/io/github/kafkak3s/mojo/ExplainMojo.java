package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.explain.ExplainTask;
import io.github.kafkak3s.tasks.explain.SchemaTask;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Prints the documentation of a lint rule, or a page of the manual. A rule's documentation
 * describes the problem and its consequence, gives an example, and explains how to fix the problem
 * and when to suppress the rule. If the project defines a cluster, the example commands are adapted
 * to that cluster's names, ports and settings. This goal does not require a Maven project or
 * network access.
 */
@Mojo(name = "explain", requiresProject = false, aggregator = true, threadSafe = true)
public final class ExplainMojo extends AbstractClusterMojo {
  /**
   * The id or name of the rule to explain, for example {@code KK3501} or {@code no-write-slack}.
   */
  @Parameter(property = "rule")
  private String rule;

  /** The name of the manual page to print, for example {@code replace-a-disk}. */
  @Parameter(property = "page")
  private String page;

  /**
   * The JSON Schema to write to the project directory, for your editor: {@code cluster} for
   * kafka.yaml, or {@code team} for team files.
   */
  @Parameter(property = "schema")
  private String schema;

  /**
   * The name of the pod that the printed commands should apply to, for example the pod whose disk
   * has failed. Defaults to a controller pod, such as {@code kafka-2}.
   */
  @Parameter(property = "pod")
  private String pod;

  /**
   * The directory that contains the generated manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.explain.skip", defaultValue = "false")
  private boolean skipExplain;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    if (isSkippedInAllModules("explain", ExplainMojo.class, goal -> goal.skipExplain)) {
      return;
    }
    if (schema != null && rule == null && page == null) {
      new SchemaTask(module(), schema).run();
      return;
    }
    new ExplainTask(module(), environment(), pod, this::projectPerCluster).run(rule, page);
  }

  /** Returns a step for each kafka.yaml that {@code generate} would compile. */
  private List<Project> projectPerCluster() {
    List<Project> projects = new ArrayList<>();
    for (ModuleInvocation call : ModuleInvocation.expandPerModule(module())) {
      Project project = projectOf(call);
      if ((module().isOnlyModule() || project.findOwningModule().isEmpty())
          && projects.stream()
              .noneMatch(other -> other.file().equals(project.file())
                  && other.outputDirectory().equals(project.outputDirectory()))) {
        projects.add(project);
      }
    }
    return projects;
  }

  private Project projectOf(ModuleInvocation call) {
    if (call.isCurrentInvocation(module())) {
      return new Project(module(), file, outputDirectory, null);
    }
    MavenModule module = module().forProject(call.project());
    PomConfiguration pom = module.pom();
    return new Project(
        module,
        call.kafkaYaml(module).toFile(),
        pom.outputDirectoryOf(call.executionId()).toFile(),
        null);
  }
}
