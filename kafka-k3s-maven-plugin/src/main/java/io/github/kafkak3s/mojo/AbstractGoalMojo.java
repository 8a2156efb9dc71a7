package io.github.kafkak3s.mojo;

import java.util.ArrayList;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MavenPluginManager;
import org.apache.maven.plugin.Mojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginContainerException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/** Base class of all goals. Provides access to the Maven build and the global skip flag. */
abstract class AbstractGoalMojo extends AbstractMojo {
  @Parameter(defaultValue = "${session}", readonly = true, required = true)
  private MavenSession session;

  @Parameter(defaultValue = "${project}", readonly = true, required = true)
  private MavenProject project;

  @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
  private MojoExecution execution;

  @Inject
  private MavenPluginManager plugins;

  /** Whether this instance was configured for one module by another instance of the goal. */
  private boolean isDelegate;

  /** Skips every goal of this plugin. */
  @Parameter(property = "kafka-k3s.skip", defaultValue = "false")
  private boolean skip;

  /** An action that a goal performs on a module, a kafka.yaml or a lint task. */
  interface Work<T> {
    void on(T subject) throws MojoExecutionException, MojoFailureException;
  }

  /**
   * Returns whether this goal is skipped, and logs the responsible flag if so.
   *
   * @param group the goal or group of goals that {@code kafka-k3s.<group>.skip} applies to
   * @param isGroupSkipped the value of that flag
   */
  final boolean isSkipped(String goal, String group, boolean isGroupSkipped) {
    if (skip || isGroupSkipped) {
      String flag = skip ? "kafka-k3s.skip" : "kafka-k3s." + group + ".skip";
      getLog().info("Skipping " + goal + ": " + flag + " is set");
    }
    return skip || isGroupSkipped;
  }

  /** Returns the module that this goal runs in. */
  final BuildModule module() {
    return new BuildModule(getLog(), session, project, execution);
  }

  /**
   * Runs an action for each selected module and each kafka.yaml configured in its POM, using the
   * parameters from that POM. Failures are collected and thrown together at the end.
   */
  final void forEachModule(Work<BuildModule> work)
      throws MojoExecutionException, MojoFailureException {
    BuildModule called = module();
    List<ModuleCall> calls =
        isDelegate || !called.isCommandLineInvocation() ? List.of() : ModuleCall.of(called);
    if (calls.isEmpty() || calls.size() == 1 && calls.get(0).isCurrentInvocation(called)) {
      work.on(called);
      return;
    }
    List<String> failures = new ArrayList<>();
    for (ModuleCall call : calls) {
      try {
        execute(call);
      } catch (MojoFailureException e) {
        failures.add(e.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new MojoFailureException(String.join("\n", failures));
    }
  }

  /** Executes this goal for one module, using the parameters from that module's POM. */
  final void execute(ModuleCall call) throws MojoExecutionException, MojoFailureException {
    MavenProject other = call.project();
    MojoExecution its =
        module().of(other).pom().execution(execution.getMojoDescriptor(), call.executionId());
    MavenSession within = session.clone();
    within.setCurrentProject(other);
    AbstractGoalMojo goal;
    try {
      goal = (AbstractGoalMojo) plugins.getConfiguredMojo(Mojo.class, within, its);
    } catch (PluginConfigurationException | PluginContainerException e) {
      throw new MojoExecutionException(
          "The parameters of " + other.getArtifactId() + " cannot be used: " + e.getMessage(), e);
    }
    try {
      goal.isDelegate = true;
      goal.execute();
    } finally {
      plugins.releaseMojo(goal, its);
    }
  }
}
