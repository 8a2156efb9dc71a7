package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskFailureException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.project.MavenProject;

/**
 * Holds a module's local brokers between the {@code start} and {@code stop} goals. Stops the
 * brokers if the module fails or the build ends before {@code stop} runs. Relying on the brokers to
 * exit with the Maven process is not enough, because in an IDE or a Maven daemon that process
 * outlives the build.
 *
 * @param context the plugin context, which Maven keeps per module
 * @param clusterName the name that distinguishes this cluster if the module has several
 */
record LocalBrokerRegistry(Map<Object, Object> context, String clusterName) {
  private static final String CONTEXT_KEY_PREFIX = "kafka-k3s.local.brokers";
  private static final String DESCRIPTION_KEY_PREFIX = "subject of ";

  private String key() {
    return CONTEXT_KEY_PREFIX + "." + clusterName;
  }

  /**
   * Returns whether the brokers are already running.
   *
   * @param requestedCluster a description of the requested cluster
   * @throws TaskFailureException if the running brokers belong to a different cluster
   */
  boolean areRunning(String requestedCluster) throws TaskFailureException {
    if (!context.containsKey(key())) {
      return false;
    }
    if (!requestedCluster.equals(context.get(DESCRIPTION_KEY_PREFIX + key()))) {
      throw new TaskFailureException(
          "The brokers of " + context.get(DESCRIPTION_KEY_PREFIX + key())
              + " are already running, so the brokers of " + requestedCluster
              + " cannot be started. Run kafka-k3s:stop first, or start the other cluster in a separate execution.");
    }
    return true;
  }

  /**
   * Registers running brokers so that they can be stopped later.
   *
   * @param clusterDescription a description of their cluster
   */
  void register(AutoCloseable brokers, String clusterDescription, MavenModule module) {
    context.put(DESCRIPTION_KEY_PREFIX + key(), clusterDescription);
    context.put(key(), brokers);
    // Synchronize on the request, because several modules of a parallel build may start brokers at
    // once.
    MavenExecutionRequest request = module.session().getRequest();
    synchronized (request) {
      request.setExecutionListener(
          createBrokerStoppingListener(request.getExecutionListener(), module));
    }
  }

  /** Stops the brokers of all clusters in the module. Returns whether any were running. */
  static boolean stopAllBrokers(Map<Object, Object> context) {
    List<Object> keys = context.keySet().stream()
        .filter(key -> key instanceof String name && name.startsWith(CONTEXT_KEY_PREFIX))
        .toList();
    for (Object key : keys) {
      // Treat the brokers as a plain AutoCloseable, because a copy of this plugin in another class
      // loader may have started them.
      if (context.remove(key) instanceof AutoCloseable brokers) {
        try {
          brokers.close();
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }
    }
    return !keys.isEmpty();
  }

  private ExecutionListener createBrokerStoppingListener(
      ExecutionListener delegate, MavenModule module) {
    MavenProject project = module.project();
    return (ExecutionListener) Proxy.newProxyInstance(
        ExecutionListener.class.getClassLoader(),
        new Class<?>[] {ExecutionListener.class},
        (proxy, method, arguments) -> {
          if (arguments != null
              && arguments.length == 1
              && arguments[0] instanceof ExecutionEvent event
              && isBuildEndOrModuleFailure(event, project)) {
            stopRemainingBrokers(module, event.getType() == ExecutionEvent.Type.SessionEnded);
          }
          try {
            return delegate == null ? null : method.invoke(delegate, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private void stopRemainingBrokers(MavenModule module, boolean isBuildEnd) {
    DenialCheck denials = DenialCheck.ofRunningBrokers(context);
    if (!stopAllBrokers(context)) {
      return;
    }
    String why = isBuildEnd ? "the build ended without kafka-k3s:stop" : "the module has failed";
    module
        .log()
        .info("Stopped the brokers of " + module.project().getArtifactId() + ", because " + why);
    if (isBuildEnd) {
      denials.verifyAtBuildEnd(module);
    }
  }

  private static boolean isBuildEndOrModuleFailure(ExecutionEvent event, MavenProject project) {
    return event.getType() == ExecutionEvent.Type.SessionEnded
        || event.getType() == ExecutionEvent.Type.ProjectFailed
            && project.equals(event.getProject());
  }
}
