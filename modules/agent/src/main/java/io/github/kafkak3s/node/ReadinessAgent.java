package io.github.kafkak3s.node;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.disk.AbandonedBackupLinks;
import io.github.kafkak3s.node.readiness.LocalReplicaSyncCheck;
import io.github.kafkak3s.node.readiness.MetadataLogCheck;
import io.github.kafkak3s.node.readiness.ReadinessStatus;
import io.github.kafkak3s.node.tasks.TaskRunner;
import io.github.kafkak3s.node.usage.MetricsEndpoint;
import io.github.kafkak3s.node.usage.UsageReporter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;

/**
 * A Java agent that reports to the readiness probe whether a Kafka node is in sync: whether it has
 * caught up with the metadata log and, for a broker, whether its replicas are in their ISRs. It
 * runs in Kafka's JVM, because starting a Kafka tool for each probe takes too long on a busy node.
 * It does not instrument any class.
 *
 * <p>{@code -javaagent:<jar>=<node properties>,<status file>} keeps either {@value #READY} or the
 * reason for not being ready in the status file. It also updates the file's modification time, so
 * that the probe can detect a frozen JVM. In a broker, it deletes {@link AbandonedBackupLinks}. If
 * the environment variable {@code USAGE_PORT} is set, it also runs the {@link UsageReporter} and
 * serves its metrics on that port.
 */
public final class ReadinessAgent {
  /** The content of the status file while the node is in sync. */
  public static final String READY = ReadinessStatus.READY;

  private static final long FIRST_PAUSE_MILLIS = 1_000;
  private static final long HEARTBEAT_MILLIS = 10_000;
  private static final long LINKS_PAUSE_MILLIS = 60_000;

  private final String pod;
  private final Path file;
  private final MetadataLogCheck metadataLog;
  private final Optional<LocalReplicaSyncCheck> replicas;
  private final ReadinessStatus status = new ReadinessStatus();
  private final ClusterView view;
  private String written;

  private ReadinessAgent(NodeProperties node, Path file, ClusterView view) {
    this.view = view;
    this.pod = node.pod();
    this.file = file;
    this.metadataLog = new MetadataLogCheck(node);
    this.replicas =
        node.isBroker() ? Optional.of(new LocalReplicaSyncCheck(node)) : Optional.empty();
  }

  /** Starts the agent. The JVM calls this before Kafka's main method. */
  public static void premain(String arguments) throws IOException {
    int comma = arguments.lastIndexOf(',');
    NodeProperties node = new NodeProperties(Path.of(arguments.substring(0, comma)));
    TaskRunner tasks = new TaskRunner();
    addTasks(
        tasks, node, Path.of(arguments.substring(comma + 1)), new Reports(node), new ClusterView());
    tasks.start();
  }

  /** Adds the tasks of this agent. They update the view after each check. */
  static void addTasks(
      TaskRunner tasks, NodeProperties node, Path file, Reports reports, ClusterView view)
      throws IOException {
    // Clear the status left by the previous run of the container.
    writeStatusFile(file, "");
    tasks.add("readiness-heartbeat", HEARTBEAT_MILLIS, () -> {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
      return HEARTBEAT_MILLIS;
    });
    try {
      ReadinessAgent agent = new ReadinessAgent(node, file, view);
      tasks.add("readiness", FIRST_PAUSE_MILLIS, agent::check);
    } catch (RuntimeException e) {
      // Let Kafka start, because its own message about an invalid config is more useful.
      writeStatusFile(file, "the config of " + node.pod() + " is invalid: " + e);
    }
    reportUsage(tasks, node, reports, file.resolveSibling(UsageReporter.FILE_NAME));
    if (node.isBroker()) {
      tasks.add("backup-links", LINKS_PAUSE_MILLIS, () -> {
        AbandonedBackupLinks.delete(node.logDirectories());
        return LINKS_PAUSE_MILLIS;
      });
    }
  }

  private static void reportUsage(
      TaskRunner tasks, NodeProperties node, Reports reports, Path file) {
    if (AgentPort.number().isEmpty()) {
      return;
    }
    int port = AgentPort.number().getAsInt();
    UsageReporter usage = new UsageReporter(node, reports);
    tasks.add("usage", UsageReporter.PAUSE_MILLIS, () -> {
      writeStatusFile(file, usage.measure());
      return UsageReporter.PAUSE_MILLIS;
    });
    try {
      InetAddress address =
          node.bindHost().isEmpty() ? null : InetAddress.getByName(node.bindHost());
      MetricsEndpoint endpoint =
          new MetricsEndpoint(new ServerSocket(port, /* backlog= */ 0, address), reports::page);
      tasks.add("agent-port", FIRST_PAUSE_MILLIS, () -> {
        endpoint.serveNextRequest();
        return 0;
      });
    } catch (IOException | RuntimeException e) {
      System.err.println("Kafka starts without heap and disk metrics on port " + port + ": " + e);
    }
  }

  private long check() throws IOException {
    String text = status.update(reasonNotReady(), System.nanoTime());
    metadataLog.update(view);
    replicas.ifPresent(check -> check.update(view));
    if (!text.equals(written)) {
      writeStatusFile(file, text);
      written = text;
    }
    return status.pauseMillis(
        replicas.map(LocalReplicaSyncCheck::partitionsInCluster).orElse(0));
  }

  private Optional<String> reasonNotReady() {
    try {
      return replicas
          .flatMap(LocalReplicaSyncCheck::reasonNotReady)
          .or(metadataLog::reasonNotReady)
          .or(() -> view.partitionUnderRepair()
              .map(partition -> pod + " repairs its replica of " + partition));
    } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
      return Optional.of("the replicas of " + pod + " are unknown: " + e);
    }
  }

  /** Replaces the status file atomically. */
  private static void writeStatusFile(Path file, String text) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(next, text + "\n");
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
