package io.github.kafkak3s.mojo;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.FixedPorts;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Base class of the goals that run the cluster from kafka.yaml on the local machine, so that
 * clients and tests can connect to it.
 */
abstract class AbstractLocalMojo extends AbstractClusterMojo {
  private static final String MANIFESTS_PROPERTY = "kafka-k3s.manifests";
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:([A-Za-z0-9][A-Za-z0-9.-]{0,252}):)?(.*)");

  @Inject
  private RepositorySystem repositorySystem;

  /**
   * The JVM heap size of each broker and controller, for example {@code 256m}. By default, the heap
   * is small, so that each process uses about 160 MB of memory in total.
   */
  @Parameter(property = "kafka-k3s.local.heap")
  private String localHeap;

  /**
   * Set this parameter to {@code 1} to start a single broker, which starts faster and uses less
   * memory than the full cluster. Replication factors are then limited to 1. No other value is
   * supported. By default, all Kafka nodes are started.
   */
  @Parameter(property = "kafka-k3s.local.nodes")
  String localNodes;

  /**
   * The port of the first broker. Set this parameter if a tool or container needs fixed ports. For
   * example, with {@code 9092}, the first broker listens on port 9092, the second on 9093, and so
   * on. To also choose the host that the brokers listen on and advertise, put it before the port,
   * as in {@code 172.17.0.1:9092}. By default, the brokers use free ports on 127.0.0.1.
   */
  @Parameter(property = "kafka-k3s.local.port")
  String localPort;

  /** Whether to restart a broker that exits or is killed, as Kubernetes would. */
  @Parameter(property = "kafka-k3s.local.restart", defaultValue = "true")
  boolean localRestart;

  /** The maximum time to wait for all brokers to become ready, in seconds. */
  @Parameter(property = "kafka-k3s.local.timeout", defaultValue = "120")
  private String localTimeout;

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
  final void rejectManifestsProperty(BuildModule module) throws MojoFailureException {
    if (module.session().getUserProperties().containsKey(MANIFESTS_PROPERTY)) {
      String text =
          MANIFESTS_PROPERTY + ": not supported by " + module.execution().getGoal()
              + ", which starts the cluster of kafka.yaml (kafka-k3s.file); use rehearse for manifests";
      if (module.isCommandLineInvocation()) {
        throw new MojoFailureException(text);
      }
      getLog().warn(text);
    }
  }

  /**
   * Starts the single cluster compiled from a kafka.yaml and waits until all brokers are ready.
   *
   * @param directory the working directory, relative to the plugin's build directory
   */
  final LocalBrokers startLocalBrokers(CompileStep step, Compilation compilation, String directory)
      throws MojoExecutionException, MojoFailureException {
    if (localNodes != null && !localNodes.equals("1")) {
      throw new MojoFailureException("kafka-k3s.local.nodes: \"" + localNodes
          + "\" is not supported; use 1 for a single broker, or leave it out for all nodes");
    }
    RunnableCluster cluster = requireSingleCluster(step, compilation);
    Findings changes = new Findings();
    step.reportBreakingChanges(step.committed(), compilation, Set.of(), changes);
    changes.sorted().stream()
        .filter(finding -> finding.rule() == TransitionRules.STALE_IMAGE_DIGEST)
        .forEach(finding -> getLog().warn(finding.message() + "; " + finding.help()));
    LocalSettings settings = new LocalSettings(
        step.module().executionDirectory().resolve(directory),
        LocalSettings.Addressing.OWN_PORTS,
        GoalParameters.parseHeapSize("local.heap", localHeap),
        localNodes != null,
        parseFixedPorts(localPort));
    Duration limit = GoalParameters.parseSeconds("local.timeout", localTimeout);
    KafkaJars kafka = KafkaJarsResolver.of(repositorySystem, step.module(), file, null)
        .resolve(cluster.release(getLog()), getLog());
    try {
      LocalCluster local =
          LocalCluster.prepare(cluster.bundle(), cluster.cluster(), kafka, settings);
      logClusterSummary(cluster, local, kafka.release().version());
      LocalBrokers brokers = LocalBrokers.start(
          cluster.bundle(), local, settings.directory(), limit, localRestart, getLog());
      local.bootstrapServers().forEach((listener, all) -> getLog().info(listener + ": " + all));
      return brokers;
    } catch (LocalException e) {
      MojoFailureException failure = new MojoFailureException(
          "The brokers of " + cluster.name() + " cannot be started: " + e.getMessage());
      // Attach the exception as suppressed rather than as the cause. The failure already includes
      // its message, and Maven would print the message of a cause a second time.
      failure.addSuppressed(e);
      throw failure;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MojoExecutionException("The start of " + cluster.name() + " was interrupted", e);
    }
  }

  /** Logs the cluster being started and how it differs from the manifests. */
  private void logClusterSummary(RunnableCluster cluster, LocalCluster local, String version) {
    Log log = getLog();
    int size = local.pods().size();
    int all = cluster.cluster().nodes().size();
    boolean isOneForAll = localNodes != null && all > 1;
    log.info("Starting " + cluster.name() + " on Kafka " + version + ": " + size
        + (size == 1 ? " pod" : " pods")
        + (isOneForAll ? " in place of " + all + " nodes, replication capped at 1" : ""));
    local.untestedParts().forEach(each -> log.info("Different from production: " + each));
    for (LocalChange each : local.localChanges()) {
      log.debug("%s = %s in place of %s (%s)"
          .formatted(each.subject(), each.to(), each.from(), each.reason()));
    }
  }

  /** Parses {@code kafka-k3s.local.port}. Returns empty if it is not set. */
  static Optional<FixedPorts> parseFixedPorts(String text) throws MojoFailureException {
    if (text == null) {
      return Optional.empty();
    }
    Matcher parts = HOST_AND_PORT.matcher(text);
    boolean isRight = parts.matches() && GoalParameters.isPort(parts.group(2));
    GoalParameters.failUnlessValid(
        isRight, "local.port", text, "is not like 9092 or 172.17.0.1:9092");
    String host = parts.group(1) == null ? "127.0.0.1" : parts.group(1);
    return Optional.of(new FixedPorts(host, Integer.parseInt(parts.group(2))));
  }

  private static RunnableCluster requireSingleCluster(CompileStep step, Compilation compilation)
      throws MojoFailureException {
    step.requireSingleEnvironment(compilation);
    List<RunnableCluster> clusters =
        RunnableCluster.fromCompilation(step, compilation, Optional.empty());
    if (clusters.size() != 1) {
      throw new MojoFailureException(step.kafkaYamlDisplayPath() + " has " + clusters.size()
          + " clusters, but only one can be started: "
          + String.join(", ", clusters.stream().map(RunnableCluster::name).toList()));
    }
    return clusters.get(0);
  }
}
