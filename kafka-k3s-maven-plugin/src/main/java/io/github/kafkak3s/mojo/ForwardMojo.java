package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.live.ForwardTask;
import javax.inject.Inject;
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
  void run() throws TaskExecutionException, TaskFailureException {
    forSingleCluster(ForwardMojo.class, goal -> goal.skipForward, ForwardMojo::forwardPorts);
  }

  private void forwardPorts() throws TaskExecutionException, TaskFailureException {
    if (!isSkipped("forward", "forward", skipForward)) {
      KafkaJarsProvider jars = KafkaJarsResolver.provider(repositorySystem, module(), file, null);
      new ForwardTask(jars, context, user, forwardPort).run(createProject(module(), null));
    }
  }
}
