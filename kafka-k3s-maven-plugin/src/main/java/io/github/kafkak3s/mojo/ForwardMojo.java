package io.github.kafkak3s.mojo;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.secrets.PortForwardClientConfig;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.ClusterUnreachableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Forwards local ports to a Kafka cluster that runs in Kubernetes, so that clients on your machine
 * can connect to it. The goal runs {@code kubectl port-forward} for each broker, prints the local
 * bootstrap address, and keeps running until you press Enter or Ctrl-C. It writes the client
 * configuration to {@code target/kafka-k3s/forward/client.properties}. Clients connect to the local
 * ports without TLS. In Kubernetes, you only need permission to get and list pods, to forward
 * ports, and to read the Secret of the Kafka user.
 */
@Mojo(name = "forward", requiresProject = false, threadSafe = true)
public final class ForwardMojo extends AbstractClusterMojo {
  @Inject
  private RepositorySystem repositorySystem;

  /** The kubectl context to use. Defaults to the current context. */
  @Parameter(property = "kafka-k3s.context")
  private String context;

  /**
   * The name of the Kafka user that clients authenticate as. The user must be defined in
   * kafka.yaml. You can omit this parameter if kafka.yaml defines only one user, or if the listener
   * does not require authentication.
   */
  @Parameter(property = "kafka-k3s.user")
  private String user;

  /** The local port for the first broker. Each additional broker uses the next higher port. */
  @Parameter(property = "kafka-k3s.forward.port", defaultValue = "9092")
  private String forwardPort;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.forward.skip", defaultValue = "false")
  private boolean skipForward;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (isSkipped("forward", "forward", skipForward)) {
      return;
    }
    CompileStep step = createCompileStep(module(), null);
    Optional<Compilation> compilation = step.compileAndPrintFindings("forward");
    if (compilation.isEmpty()) {
      return;
    }
    step.requireSingleEnvironment(compilation.get());
    GoalParameters.failUnlessValid(
        GoalParameters.isPort(forwardPort),
        "forward.port",
        forwardPort,
        "is not a port, like 9092");
    KafkaFile source = compilation.get().files().values().iterator().next();
    Cluster cluster = LocalSecrets.resolveCluster(source).orElseThrow();
    forwardPortsUntilStopped(step.module(), cluster, Integer.parseInt(forwardPort));
  }

  private void forwardPortsUntilStopped(BuildModule module, Cluster cluster, int port)
      throws MojoExecutionException, MojoFailureException {
    Optional<String> client = selectKafkaUser(cluster);
    KafkaJars kafka = KafkaJarsResolver.of(repositorySystem, module, file, null)
        .resolve(cluster.release(), getLog());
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
      throw new MojoFailureException(
          cluster.name() + " cannot be reached: " + module.qualifyCommands(e.getMessage()));
    }
    try (PortForwardProcess ports = PortForwardProcess.start(
        kafka.classPath(),
        directory.resolve(PortForwardClientConfig.TLS_PROPERTIES_FILE),
        port,
        cluster,
        kubectl.command(),
        getLog()::info)) {
      if (!ports.awaitFirstConnection()) {
        throw new MojoFailureException("No broker of " + cluster.name() + " can be reached");
      }
      getLog().info("Bootstrap address: " + servers);
      getLog()
          .info(
              "For clients: " + module.paths().displayPath(directory.resolve("client.properties")));
      ForegroundWaiter.awaitUserStop(module, ports::isRunning);
    } catch (IOException e) {
      throw new MojoExecutionException("Ports cannot be forwarded: " + e.getMessage(), e);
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
  private Optional<String> selectKafkaUser(Cluster cluster) throws MojoFailureException {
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
      throw new MojoFailureException(
          users.isEmpty()
              ? "Clients of " + cluster.name() + " authenticate, but kafka.yaml has no users"
              : "Choose the user that clients authenticate as with kafka-k3s.user: "
                  + String.join(", ", users));
    }
    return Optional.of(users.get(0));
  }
}
