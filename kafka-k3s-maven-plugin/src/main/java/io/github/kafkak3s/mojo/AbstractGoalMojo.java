package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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

  /**
   * Whether this is a delegate: a copy of the goal that was created to run in one module of a
   * multi-module build.
   */
  private boolean isDelegate;

  /** Skips every goal of this plugin. */
  @Parameter(property = "kafka-k3s.skip", defaultValue = "false")
  private boolean skip;

  /** An action that a goal performs on a module or a kafka.yaml. */
  interface GoalAction<T> {
    void runOn(T subject) throws TaskExecutionException, TaskFailureException;
  }

  @Override
  public final void execute() throws MojoExecutionException, MojoFailureException {
    // Keep the original cause, because Maven prints the messages of all causes.
    try {
      run();
    } catch (TaskFailureException e) {
      MojoFailureException failure =
          new MojoFailureException(ShellQuoting.quoteProperties(e.getMessage()), e.getCause());
      failure.addSuppressed(e);
      throw failure;
    } catch (TaskExecutionException e) {
      MojoExecutionException failure =
          new MojoExecutionException(ShellQuoting.quoteProperties(e.getMessage()), e.getCause());
      failure.addSuppressed(e);
      throw failure;
    }
  }

  /** Passes the goal's parameters to its task. */
  abstract void run() throws TaskExecutionException, TaskFailureException;

  /**
   * Returns whether this goal is skipped. If it is, logs the property that caused the skip.
   *
   * @param group the goal or group of goals that {@code kafka-k3s.<group>.skip} applies to
   * @param isGroupSkipped the value of that property
   */
  final boolean isSkipped(String goal, String group, boolean isGroupSkipped) {
    if (skip || isGroupSkipped) {
      String flag = skip ? "kafka-k3s.skip" : "kafka-k3s." + group + ".skip";
      getLog().info("Skipping " + goal + ": " + flag + " is set");
    }
    return skip || isGroupSkipped;
  }

  /**
   * Returns whether every module skips this goal, and if so logs the property that caused the skip.
   * This is for goals that run once per build: Maven configures them from the top-level project,
   * but any module may override the skip properties.
   *
   * @param type the class of this goal
   * @param isGoalSkipped reads {@code kafka-k3s.<goal>.skip} from an instance of the goal
   */
  final <T extends AbstractGoalMojo> boolean isSkippedInAllModules(
      String goal, Class<T> type, Predicate<T> isGoalSkipped) throws TaskExecutionException {
    boolean isSkippedHere = isGoalSkipped.test(type.cast(this));
    if (skip || isSkippedHere) {
      for (ModuleInvocation call : moduleCalls()) {
        if (!isSkippedIn(call, type, isGoalSkipped)) {
          return false;
        }
      }
    }
    return isSkipped(goal, goal, isSkippedHere);
  }

  /**
   * Returns whether a module's POM skips this goal.
   *
   * @param type the class of this goal
   * @param isGoalSkipped reads the goal's own skip flag from an instance of the goal
   */
  private <T extends AbstractGoalMojo> boolean isSkippedIn(
      ModuleInvocation call, Class<T> type, Predicate<T> isGoalSkipped)
      throws TaskExecutionException {
    MojoExecution its = executionOf(call);
    AbstractGoalMojo goal = createConfiguredMojo(call, its);
    try {
      return goal.skip || isGoalSkipped.test(type.cast(goal));
    } finally {
      plugins.releaseMojo(goal, its);
    }
  }

  /**
   * Returns the invocations needed to run this goal in each module when it is called from the
   * command line. Returns an empty list if this instance is bound to a lifecycle phase or is a
   * delegate, because it then runs in its own module only.
   */
  private List<ModuleInvocation> moduleCalls() {
    MavenModule called = module();
    return isDelegate || !called.isCommandLineInvocation()
        ? List.of()
        : ModuleInvocation.expandPerModule(called);
  }

  final MavenModule module() {
    return new MavenModule(new MavenLog(getLog()), session, project, execution);
  }

  /**
   * Runs an action for each selected module and each kafka.yaml configured in its POM, using the
   * parameters from that POM. Failures are collected and thrown together at the end.
   *
   * <p>Callers must not check the skip properties first, because a module may enable a goal that
   * its parent skips. This method checks them for each module.
   *
   * @param isGoalSkipped the value of {@code kafka-k3s.<goal>.skip}
   */
  final void forEachModule(String goal, boolean isGoalSkipped, GoalAction<MavenModule> work)
      throws TaskExecutionException, TaskFailureException {
    MavenModule called = module();
    List<ModuleInvocation> calls = moduleCalls();
    if (calls.isEmpty() || calls.size() == 1 && calls.get(0).isCurrentInvocation(called)) {
      if (!isSkipped(goal, goal, isGoalSkipped)) {
        runHere(work);
      }
      return;
    }
    List<String> failures = new ArrayList<>();
    for (ModuleInvocation call : calls) {
      try {
        executeInModule(call, AbstractGoalMojo::run);
      } catch (TaskFailureException e) {
        failures.add(e.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new TaskFailureException(String.join("\n", failures));
    }
  }

  /**
   * Runs a goal that accepts {@code kafka-k3s.manifests}. Manifests named on the command line
   * belong to no module, so they are processed once, unless every module skips the goal. Manifests
   * configured in a POM are processed once if that POM does not skip the goal. In all other cases,
   * the action runs as in {@link #forEachModule}.
   *
   * @param manifests the {@code manifests} parameter, or null if it is not set
   * @param type the class of this goal
   * @param isGoalSkipped reads {@code kafka-k3s.<goal>.skip} from an instance of the goal
   */
  final <T extends AbstractGoalMojo> void forManifestsOrEachModule(
      String goal,
      File manifests,
      Class<T> type,
      Predicate<T> isGoalSkipped,
      GoalAction<MavenModule> work)
      throws TaskExecutionException, TaskFailureException {
    boolean isSkippedHere = isGoalSkipped.test(type.cast(this));
    if (manifests != null && !skip && !isSkippedHere) {
      runHere(work);
    } else if (manifests != null
        && session.getUserProperties().containsKey("kafka-k3s.manifests")) {
      if (!isSkippedInAllModules(goal, type, isGoalSkipped)) {
        runHere(work);
      }
    } else {
      forEachModule(goal, isSkippedHere, work);
    }
  }

  /**
   * Runs a goal that works on a single cluster, which {@link ClusterChoice} selects. The action
   * must check the skip properties.
   *
   * @param type the class of this goal
   * @param isGoalSkipped reads the goal's own skip flag from an instance of the goal
   * @param work receives an instance of the goal with the parameters of the cluster's execution
   */
  final <T extends AbstractGoalMojo> void forSingleCluster(
      Class<T> type, Predicate<T> isGoalSkipped, GoalAction<T> work)
      throws TaskExecutionException, TaskFailureException {
    List<ModuleInvocation> enabled = new ArrayList<>();
    for (ModuleInvocation call : moduleCalls()) {
      if (!isSkippedIn(call, type, isGoalSkipped)) {
        enabled.add(call);
      }
    }
    Optional<ModuleInvocation> chosen = new ClusterChoice(module()).choose(enabled);
    if (chosen.isEmpty()) {
      runHere(module -> work.runOn(type.cast(this)));
      return;
    }
    executeInModule(chosen.get(), goal -> goal.runHere(module -> work.runOn(type.cast(goal))));
  }

  /** Runs an action with the parameters of this instance. */
  final void runHere(GoalAction<MavenModule> work)
      throws TaskExecutionException, TaskFailureException {
    module().commandLine().warnAboutPomOverrides();
    work.runOn(module());
  }

  /**
   * Runs an action on an instance of this goal for one module, using the parameters from that
   * module's POM.
   */
  private void executeInModule(ModuleInvocation call, GoalAction<AbstractGoalMojo> work)
      throws TaskExecutionException, TaskFailureException {
    MojoExecution its = executionOf(call);
    AbstractGoalMojo goal = createConfiguredMojo(call, its);
    try {
      work.runOn(goal);
    } finally {
      plugins.releaseMojo(goal, its);
    }
  }

  private MojoExecution executionOf(ModuleInvocation call) {
    return module()
        .forProject(call.project())
        .pom()
        .createMojoExecution(execution.getMojoDescriptor(), call.executionId());
  }

  /** Creates an instance of this goal with a module's parameters. The caller must release it. */
  private AbstractGoalMojo createConfiguredMojo(
      ModuleInvocation call, MojoExecution moduleExecution) throws TaskExecutionException {
    MavenSession within = session.clone();
    within.setCurrentProject(call.project());
    try {
      AbstractGoalMojo goal =
          (AbstractGoalMojo) plugins.getConfiguredMojo(Mojo.class, within, moduleExecution);
      goal.isDelegate = true;
      return goal;
    } catch (PluginConfigurationException | PluginContainerException e) {
      throw new TaskExecutionException(
          "The parameters of " + call.project().getArtifactId() + " cannot be used: "
              + e.getMessage(),
          e);
    }
  }
}
