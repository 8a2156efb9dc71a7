package io.github.kafkak3s.tasks.live;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.secrets.PortForwardClientConfig;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.ForegroundWaiter;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.secrets.LocalSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Forwards a local port to each broker until the user stops the task.
 *
 * @param context the kubectl context, or null for the current context
 * @param user the Kafka user, or null to choose the only user
 * @param firstPort the local port of the first broker; further brokers use the following ports
 */
public record ForwardTask(KafkaJarsProvider jars, String context, String user, String firstPort) {
  public void run(Project project) throws TaskExecutionException, TaskFailureException {
    Optional<Compilation> compilation = new CompileStep(project).compileAndPrintFindings("forward");
    if (compilation.isEmpty()) {
      return;
    }
    project.requireSingleEnvironment(compilation.get());
    GoalParameters.failUnlessValid(
        GoalParameters.isPort(firstPort), "forward.port", firstPort, "is not a port, such as 9092");
    KafkaFile source = compilation.get().files().values().iterator().next();
    Cluster cluster = LocalSecrets.resolveCluster(source).orElseThrow();
    forwardPortsUntilStopped(project.module(), cluster, Integer.parseInt(firstPort));
  }

  private void forwardPortsUntilStopped(BuildModule module, Cluster cluster, int port)
      throws TaskExecutionException, TaskFailureException {
    Optional<String> client = selectKafkaUser(cluster);
    KafkaJars kafka = jars.resolve(cluster.release(), module.log());
    Kubectl kubectl = new Kubectl("kubectl", context == null ? "" : context, cluster.namespace());
    String servers = IntStream.range(port, port + cluster.brokers().size())
        .mapToObj(each -> "127.0.0.1:" + each)
        .collect(Collectors.joining(","));
    Path directory = module.executionDirectory().resolve("forward");
    try {
      requireOutput(kubectl.pods());
      PortForwardClientConfig.of(
              cluster, client, servers, name -> requireOutput(kubectl.secret(name)))
          .writeClientFiles(directory);
    } catch (IOException e) {
      throw new TaskFailureException(
          cluster.name() + " cannot be reached: " + module.qualifyCommands(e.getMessage()));
    }
    try (PortForwardProcess ports = PortForwardProcess.start(
        kafka.classPath(),
        directory.resolve(PortForwardClientConfig.TLS_PROPERTIES_FILE),
        port,
        cluster,
        kubectl.command(),
        module.log()::info)) {
      if (!ports.awaitFirstConnection()) {
        throw new TaskFailureException("No broker of " + cluster.name() + " can be reached");
      }
      module.log().info("Bootstrap address: " + servers);
      module
          .log()
          .info("Clients can connect with the configuration in "
              + module.paths().displayPath(directory.resolve("client.properties")));
      ForegroundWaiter.awaitUserStop(module, ports::isRunning);
    } catch (IOException e) {
      throw new TaskExecutionException("Ports cannot be forwarded: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String requireOutput(QueryResult result) throws IOException {
    if (!result.error().isEmpty()) {
      String help = ClusterUnreachableException.of(result).help();
      throw new IOException(result.lastError() + (help.isEmpty() ? "" : "\n  help: " + help));
    }
    return result.text();
  }

  /**
   * Returns the user that clients authenticate as, or empty if the listener has no authentication.
   */
  private Optional<String> selectKafkaUser(Cluster cluster) throws TaskFailureException {
    if (PortForwardClientConfig.clientListenerOf(cluster).authentication() == Authentication.NONE) {
      return Optional.empty();
    }
    List<String> users =
        cluster.security().orElseThrow().presentUsers().stream().map(User::name).toList();
    if (user != null) {
      GoalParameters.checkAllowedValues("user", List.of(user), users);
      return Optional.of(user);
    }
    if (users.size() != 1) {
      throw new TaskFailureException(
          users.isEmpty()
              ? "Clients of " + cluster.name() + " must authenticate, but kafka.yaml has no users"
              : "Choose the Kafka user that clients authenticate as. Set -Dkafka-k3s.user to one of these: "
                  + String.join(", ", users));
    }
    return Optional.of(users.get(0));
  }
}
