package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.local.StartTask;
import java.io.File;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Base class of the goals that run the cluster from kafka.yaml on the local machine, so that
 * clients and tests can connect to it.
 */
abstract class AbstractLocalMojo extends AbstractClusterMojo {
  private static final String MANIFESTS_PROPERTY = "kafka-k3s.manifests";

  @Inject
  private RepositorySystem repositorySystem;

  /**
   * The JVM heap size of each broker and controller, for example {@code 256m}. By default, the heap
   * is small, so that each process uses about 160 MB of memory in total.
   */
  @Parameter(property = "kafka-k3s.local.heap")
  private String localHeap;

  /**
   * Starts a single broker, with replication factors limited to 1. The only supported value is
   * {@code 1}. By default, all Kafka nodes are started.
   */
  @Parameter(property = "kafka-k3s.local.nodes")
  String localNodes;

  /**
   * The port of the first broker; the others use the following ports. To also choose the host,
   * write {@code 172.17.0.1:9092}. Defaults to free ports on 127.0.0.1.
   */
  @Parameter(property = "kafka-k3s.local.port")
  String localPort;

  /** Whether to restart a broker that exits or is killed, as Kubernetes would. */
  @Parameter(property = "kafka-k3s.local.restart", defaultValue = "true")
  private boolean localRestart;

  /** The maximum time to wait for all brokers to become ready, in seconds. */
  @Parameter(property = "kafka-k3s.local.timeout", defaultValue = "120")
  private String localTimeout;

  /**
   * The denials that tests provoke on purpose, which are not reported. Write each as
   * {@code user:type:name}, such as {@code shop:topic:orders.*}. The types are {@code topic},
   * {@code group}, {@code transactional-id} and {@code cluster}.
   */
  @Parameter(property = "kafka-k3s.expectedDenials")
  private List<String> expectedDenials = List.of();

  /**
   * The file with the topics, users and permissions that only tests need. They are added to the
   * local brokers, and never to the manifests. The default is {@code kafka-test.yaml} next to
   * kafka.yaml, if it exists.
   */
  @Parameter(property = "kafka-k3s.testFile")
  private File testFile;

  /**
   * Whether the users of kafka.yaml get exactly the topics and permissions of production. The file
   * for tests then adds only its own users.
   */
  @Parameter(property = "kafka-k3s.local.productionAccess", defaultValue = "false")
  private boolean localProductionAccess;

  /**
   * Whether the brokers only report missing permissions, instead of enforcing them, and create
   * missing topics. One run then shows all the access that your application and its tests use.
   */
  @Parameter(property = "kafka-k3s.local.permissive", defaultValue = "false")
  private boolean localPermissive;

  /** Skips the {@code start}, {@code stop} and {@code run} goals. */
  @Parameter(property = "kafka-k3s.local.skip", defaultValue = "false")
  boolean skipLocal;

  final boolean isSkipped(String goal) {
    return isSkipped(goal, "local", skipLocal);
  }

  /**
   * Fails if {@code kafka-k3s.manifests} is set, because these goals do not support it. If the goal
   * is bound to a phase, only logs a warning, because the property may be intended for
   * {@code lint}.
   */
  final void rejectManifestsProperty(MavenModule module) throws TaskFailureException {
    if (module.session().getUserProperties().containsKey(MANIFESTS_PROPERTY)) {
      String text =
          MANIFESTS_PROPERTY + " is not supported by " + module.execution().getGoal()
              + ", which starts the cluster of a kafka.yaml. To test other manifests, use the rehearse goal";
      if (module.isCommandLineInvocation()) {
        throw new TaskFailureException(text);
      }
      getLog().warn(text);
    }
  }

  final StartTask createStartTask(MavenModule module) {
    QuarkusBeanCheck.findWarning(module.project()).ifPresent(module.log()::warn);
    KafkaJarsProvider jars = KafkaJarsResolver.provider(repositorySystem, module, file, null);
    return new StartTask(
        module.log(),
        jars,
        localHeap,
        localNodes,
        localPort,
        localRestart,
        localTimeout,
        expectedDenials,
        testFile,
        localProductionAccess,
        localPermissive);
  }
}
