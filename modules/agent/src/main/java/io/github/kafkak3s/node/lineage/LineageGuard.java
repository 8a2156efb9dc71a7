package io.github.kafkak3s.node.lineage;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.lineage.Controllers.State;
import io.github.kafkak3s.program.SyncedFiles;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Keeps Kafka from starting beside a controller of another {@link Lineage}. The cluster id comes
 * from Git, so Kafka would accept that controller, and one metadata log would overwrite the other.
 * The file {@value #NAME} in each log directory is a stored format. So is {@value #CONFLICT_FILE}
 * in the first, which lists the pods of a conflict until it is resolved.
 */
public final class LineageGuard {

  private static final String NAME = "lineage";
  private static final String CONFLICT_FILE = "lineage-conflict";
  private static final long PAUSE_MILLIS = 500;
  public static final long NEW_PAUSE_MILLIS = 2_000;
  private static final long SETTLED_PAUSE_MILLIS = 60_000;

  /**
   * How long to wait for a majority of the controllers, without which Kafka cannot work anyway. The
   * wait is limited unless a conflict is known, because a NetworkPolicy may block only the agents'
   * port.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final AgentContext context;
  private final NodeProperties node;
  private final Log log = new Log(System.out);
  private volatile String directoryId = "";
  private volatile Lineage lineage;
  private volatile boolean isWaiting = true;
  private final Hold hold;
  private final Path conflictFile;

  /** Publishes the lineage of this Kafka node. */
  public LineageGuard(AgentContext context) {
    this.context = context;
    this.node = context.node();
    this.lineage = readOwn();
    context.reports().addPage(NAME, this::page);
    this.hold = context.hold(Hold.Reason.FOREIGN_DISK);
    this.conflictFile = node.logDirectories().get(0).resolve(CONFLICT_FILE);
  }

  private String page() {
    if (isWaiting) {
      return Controllers.formatPage(State.WAITING, "", lineage);
    }
    boolean isCaughtUp = context.view().isCaughtUp() && !directoryId.isEmpty();
    return Controllers.formatPage(
        isCaughtUp ? State.CAUGHT_UP : State.RUNNING, directoryId, lineage);
  }

  /** Returns once Kafka may start. */
  public void awaitSafeStart() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    if (Files.exists(conflictFile)) {
      holdBack(Files.readAllLines(conflictFile, StandardCharsets.ISO_8859_1));
    }
    while (!lineage.isEmpty() && !hold.endIfOverridden()) {
      Controllers controllers = queryControllers();
      boolean hasMixedDisks =
          node.logDirectories().stream().anyMatch(each -> read(each).isForeignTo(lineage));
      List<String> conflicts =
          hasMixedDisks ? List.of(node.pod()) : controllers.findConflicts(lineage);
      if (!conflicts.isEmpty()) {
        holdBack(conflicts);
      } else if (controllers.hasMajorityResponded()
          || (!hold.isActive() && System.nanoTime() - startNanos > SILENCE_NANOS)) {
        break;
      }
      Thread.sleep(PAUSE_MILLIS);
      lineage = readOwn();
    }
    SyncedFiles.deleteIfExists(conflictFile);
    hold.end();
    isWaiting = false;
  }

  private void holdBack(List<String> conflicts) throws IOException {
    hold.begin(conflicts);
    log.printOnce(
        node.pod() + " waits, because its disk is from another installation than a disk of "
            + String.join(" and ", conflicts)
            + ". See docs/damaged-disks.md#disks-of-two-installations.");
    if (!Files.exists(conflictFile)) {
      try {
        SyncedFiles.write(conflictFile, String.join("\n", conflicts) + "\n");
      } catch (IOException e) {
        log.printOnce("The conflict is known only until the next restart: " + e.getMessage());
      }
    }
  }

  /**
   * Keeps the lineage up to date once Kafka runs, and returns the milliseconds until the next run.
   */
  public long update() throws IOException {
    if (isWaiting || !context.view().isCaughtUp()) {
      return NEW_PAUSE_MILLIS;
    }
    Properties meta = new Properties();
    try (Reader reader =
        Files.newBufferedReader(node.logDirectories().get(0).resolve("meta.properties"))) {
      meta.load(reader);
    }
    directoryId = meta.getProperty("directory.id", "");
    lineage = queryControllers().extend(lineage);
    for (Path directory : node.logDirectories()) {
      if (!read(directory).text().equals(lineage.text())) {
        SyncedFiles.write(directory.resolve(NAME), lineage.text() + "\n");
      }
    }
    return lineage.isEmpty() ? NEW_PAUSE_MILLIS : SETTLED_PAUSE_MILLIS;
  }

  private Controllers queryControllers() {
    Set<String> hosts = context.controllers().stream()
        .map(HostAndPort::host)
        .collect(Collectors.toCollection(TreeSet::new));
    Controllers controllers = new Controllers(hosts.size());
    String earlierRelease = Controllers.formatPage(State.RUNNING, "", Lineage.EMPTY);
    for (String host : hosts) {
      try {
        String page =
            host.equals(node.host()) ? page() : AgentPort.fetch(host, NAME).orElse(earlierRelease);
        controllers.addPage(NodeProperties.podOf(host), page);
      } catch (IOException | RuntimeException e) {
        // A controller that is down makes this comparison itself when it starts.
      }
    }
    return controllers;
  }

  private Lineage readOwn() {
    return node.logDirectories().stream()
        .map(LineageGuard::read)
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(Lineage.EMPTY);
  }

  private static Lineage read(Path logDirectory) {
    try {
      return Lineage.parse(
          Files.readString(logDirectory.resolve(NAME), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return Lineage.EMPTY;
    }
  }
}
