package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.common.OffsetCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds Kafka back while a damaged file would make it crash or delete records. The container keeps
 * running, so that an administrator can request the repair. Thread-safe.
 */
public final class DamageGuard {

  private static final long OVERRIDE_POLL_MILLIS = 500;

  private final Hold hold;
  private final List<Path> logDirectories;
  private final DamagedReplicas damaged;
  private final MetadataFiles metadata;

  /** The directories of the replicas that block the start, by the name of their partition. */
  private final Map<String, Path> blocking = new ConcurrentHashMap<>();

  DamageGuard(List<Path> logDirectories, DamagedReplicas damaged, Hold hold) {
    this.hold = hold;
    this.logDirectories = List.copyOf(new LinkedHashSet<>(logDirectories));
    this.damaged = damaged;
    this.metadata = new MetadataFiles(logDirectories.get(0));
  }

  /** Returns once the newest metadata snapshot is intact. Call it before Kafka starts. */
  public synchronized void awaitIntactSnapshot() throws IOException, InterruptedException {
    metadata.findDamagedSnapshot().ifPresent(damage -> block(metadata.directory(), damage));
    awaitRepairs();
  }

  /**
   * Rebuilds the time indexes that would expire records, and blocks if that fails. Call it before
   * the broker loads its logs.
   *
   * <p>This repair cannot wait for a person, because a plain power cut can zero such an index on
   * every broker. If a topic syncs each append, Kafka skips the sync after a roll, which adds the
   * last entry. Rebuilding changes no record.
   */
  public synchronized void ensureIntactTimeIndexes() throws IOException, InterruptedException {
    OffsetCheckpoint.RECOVERY_POINT.read(logDirectories).forEach((replica, recoveryPoint) -> {
      try {
        findDamagedIndexes(replica, recoveryPoint)
            .forEach((offset, index) -> rebuildOrBlock(replica, offset, index));
      } catch (IOException e) {
        // The replica has been deleted, or Kafka will take its log directory offline.
      }
    });
    awaitRepairs();
  }

  private void rebuildOrBlock(Path replica, long offset, TimeIndex index) {
    String name = "the time index of " + replica.getFileName() + " at offset " + offset;
    try {
      index.rebuild();
      System.out.println("Rebuilt " + name + ", which would have expired its segment early.");
    } catch (IOException e) {
      System.out.println("Cannot rebuild " + name + ": " + e);
      block(replica, new Damage(Damage.Kind.TIME_INDEX, offset));
    }
  }

  /** Skips the segments whose indexes Kafka rebuilds after a crash. Those normally end in zeros. */
  private Map<Long, TimeIndex> findDamagedIndexes(Path replica, long recoveryPoint)
      throws IOException {
    NavigableMap<Long, Path> segments = LogFiles.segments(replica);
    if (!Files.exists(replica.resolveSibling(".kafka_cleanshutdown"))) {
      segments =
          segments.headMap(Objects.requireNonNullElse(segments.floorKey(recoveryPoint), 0L), false);
    }
    Optional<Damage> known = damaged.load(replica);
    Map<Long, TimeIndex> indexes = new TreeMap<>();
    for (long base : segments.keySet()) {
      TimeIndex index = new TimeIndex(segments.get(base), base);
      if (known.equals(Optional.of(new Damage(Damage.Kind.TIME_INDEX, base)))
          || index.endsBeforeFirstRecord()) {
        indexes.put(base, index);
      }
    }
    return indexes;
  }

  private void block(Path replica, Damage damage) {
    damaged.put(replica, damage);
    blocking.put(replica.getFileName().toString(), replica);
    System.out.println(
        "Kafka waits until " + replica.getFileName() + " is repaired. Run mvn kafka-k3s:status.");
  }

  private void awaitRepairs() throws IOException, InterruptedException {
    while (!blocking.isEmpty()) {
      hold.begin();
      wait(OVERRIDE_POLL_MILLIS);
      if (hold.endIfOverridden()) {
        blocking.clear();
      }
    }
    hold.end();
  }

  boolean isBlockedBy(String partition) {
    return blocking.containsKey(partition);
  }

  /** Repairs a replica that blocks the start. The damaged files derive from others on this disk. */
  synchronized void repair(String partition) throws IOException, InterruptedException {
    Path replica = blocking.get(partition);
    if (replica == null) {
      throw new CommandException(
          "Kafka no longer waits for " + partition + ". Repeat the command.");
    }
    if (replica.equals(metadata.directory())) {
      metadata.discardNewestSnapshot();
    } else {
      for (TimeIndex index : findDamagedIndexes(replica, Long.MAX_VALUE).values()) {
        index.rebuild();
      }
    }

    damaged.remove(replica);
    blocking.remove(partition);
    notifyAll();
  }
}
