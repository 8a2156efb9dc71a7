package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.program.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures a broker's disks, and opens or closes its {@link WriteGate}. The leader of a partition
 * also fills its followers, so every broker decides with the readings of all brokers. Each task
 * needs its own thread.
 */
public final class SpaceGuard {
  public static final long PAUSE_MILLIS = 250;
  public static final long PREVIEW_PAUSE_MILLIS = 10_000;

  /** The pause between the readings of the peers while no disk is nearly full. */
  private static final long RELAXED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long CLOSED_RELEASE_PAUSE_MILLIS = 1_000;
  private static final String PAGE = "disk-space";

  /** The state of the log directory with the least room. */
  private static final class FullestDisk {
    private final Path directory;
    private final DiskSpace space;
    private final Fullness fullness;

    FullestDisk(Path directory, DiskSpace space, Fullness fullness) {
      this.directory = directory;
      this.space = space;
      this.fullness = fullness;
    }

    boolean isFullerThan(FullestDisk other) {
      if (fullness != other.fullness) {
        return fullness.compareTo(other.fullness) > 0;
      }
      return room() < other.room();
    }

    private long room() {
      return space.free() - space.writeLimit();
    }
  }

  private final AgentContext context;
  private final WriteGate gate = WriteGate.INSTANCE;
  private final PeerDisks peers =
      new PeerDisks(host -> AgentPort.fetch(host, PAGE), System::nanoTime);
  private volatile FullestDisk fullest;
  private volatile Map<String, Long> preview = Map.of();
  private long peersDueNanos = System.nanoTime();

  /**
   * Adds the guard's reports.
   *
   * @param onInstall runs when Kafka creates the authorizer that rejects the writes
   */
  public SpaceGuard(AgentContext context, Runnable onInstall) {
    this.context = context;
    this.fullest = measure(Fullness.NORMAL);
    gate.runWhenInstalled(onInstall);
    Reports reports = context.reports();
    reports.addPage(PAGE, () -> fullest.fullness + "\n");
    reports.addUsage(this::report);
    reports.addGauge("writes_rejected", () -> gate.isClosed() ? 1 : 0);
  }

  /** A directory that cannot be measured has a total of 0, and so counts as having room. */
  private FullestDisk measure(Fullness previous) {
    List<FullestDisk> disks = new ArrayList<>();
    for (Path directory : context.node().logDirectories()) {
      DiskSpace space = DiskSpace.of(directory);
      disks.add(new FullestDisk(directory, space, Fullness.of(space, previous)));
    }
    return disks.stream()
        .reduce((one, other) -> other.isFullerThan(one) ? other : one)
        .orElseThrow();
  }

  /** Measures the own disks, sets the gate, and returns the milliseconds until the next run. */
  public long decide() {
    fullest = measure(fullest.fullness);
    boolean stopsWrites = new WriteRule(readings(), context.view()).stopsWrites();
    if (stopsWrites != gate.isClosed()) {
      gate.setClosed(stopsWrites);
      String state = stopsWrites
          ? " rejects writes, because the disks of the brokers are almost full."
          : " accepts writes again.";
      System.out.println(context.node().pod() + state + " Its fullest disk has "
          + (fullest.space.free() >> 20) + " MiB free.");
    }
    return PAUSE_MILLIS;
  }

  private Map<Integer, Fullness> readings() {
    Map<Integer, Fullness> readings = new HashMap<>(peers.current());
    readings.put(context.node().nodeId(), fullest.fullness);
    return readings;
  }

  /** Queries the other brokers' agents, and returns the milliseconds until the next run. */
  public long readPeers() {
    boolean isRelaxed = readings().values().stream().allMatch(Fullness.NORMAL::equals);
    if (!isRelaxed || System.nanoTime() - peersDueNanos >= 0) {
      Map<Integer, String> others = new HashMap<>(context.brokers());
      others.remove(context.node().nodeId());
      peers.update(others);
      peersDueNanos = System.nanoTime() + RELAXED_PAUSE_NANOS;
    }
    return PAUSE_MILLIS;
  }

  /** Lets the rejected producers write again, and returns the milliseconds until the next run. */
  public long releaseProducers() {
    gate.releaseConnections();
    return gate.isClosed() ? CLOSED_RELEASE_PAUSE_MILLIS : PAUSE_MILLIS;
  }

  /** Updates the {@link RetentionPreview}, and returns the milliseconds until the next run. */
  public long previewRetention() throws IOException {
    FullestDisk disk = fullest;
    boolean isNeeded = disk.fullness != Fullness.NORMAL && context.view().isBrokerRunning();
    Map<String, Long> values = new HashMap<>();
    if (isNeeded) {
      values.putAll(RetentionPreview.ofFileSystem(disk.directory));
      if (disk.fullness.isFull()) {
        values.put("space.deletingBytes", DeletedSegments.bytesIn(disk.directory));
      }
    }
    preview = values;
    return PREVIEW_PAUSE_MILLIS;
  }

  private void report(Map<String, Long> values) {
    FullestDisk disk = fullest;
    DiskSpace space = disk.space;
    values.put("space.rejecting", gate.isClosed() ? 1L : 0L);
    values.put("space.free", space.free());
    if (disk.fullness.isFull()) {
      values.put("space.neededBytes", space.resumeLimit() - space.free());
    }
    values.putAll(preview);
  }
}
