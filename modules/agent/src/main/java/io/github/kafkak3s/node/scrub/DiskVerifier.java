package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.internals.PartitionLog;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Verifies the replicas of the running Kafka node, and records the results. Thread-safe. */
final class DiskVerifier {

  private final AgentContext context;
  private final DamagedReplicas damaged;
  private final MetadataFiles metadata;

  DiskVerifier(AgentContext context, DamagedReplicas damaged) {
    this.context = context;
    this.damaged = damaged;
    this.metadata = new MetadataFiles(context.node().logDirectories().get(0));
  }

  /** Returns whether Kafka has recovered its logs. Until then, a torn write looks like damage. */
  boolean isKafkaRunning() {
    return context.node().isBroker()
        ? context.view().isBrokerRunning()
        : context.view().isCaughtUp();
  }

  /** Fails if a disk is offline, because Kafka no longer lists the logs of that disk. */
  void requireAllDisksOnline() throws IOException {
    if (!context.node().isBroker()) {
      return;
    }
    long offline = KafkaGauges.offlineLogDirectories()
        .orElseThrow(() -> new IOException("Kafka does not report whether its disks are online"));
    if (offline > 0) {
      throw new IOException("A log directory is offline, so its replicas cannot be verified");
    }
  }

  /** Returns the broker's logs by the name of their partition. */
  static NavigableMap<String, PartitionLog> logs() {
    NavigableMap<String, PartitionLog> logs = new TreeMap<>();
    for (PartitionLog log : PartitionLog.current()) {
      logs.put(log.id().toString(), log);
    }
    return logs;
  }

  /** Verifies the partitions with the selected names at full speed, and returns their number. */
  int verifyNow(Predicate<String> selection) throws IOException, InterruptedException {
    int count = 0;
    if (selection.test(LogFiles.METADATA_PARTITION)) {
      verifyMetadata(Pace.unlimited());
      count++;
    }
    for (Map.Entry<String, PartitionLog> log : logs().entrySet()) {
      if (selection.test(log.getKey())) {
        verify(log.getValue(), 0, Pace.unlimited(), offset -> {});
        count++;
      }
    }
    return count;
  }

  /** Verifies the replicas that were damaged before the start, because recovery can heal them. */
  void verifyKnownDamage() throws IOException, InterruptedException {
    damaged.load(metadata.directory());
    for (PartitionLog log : PartitionLog.current()) {
      damaged.load(log.directory());
    }
    verifyNow(damaged.byPartition()::containsKey);
  }

  void verifyMetadata(Pace pace) throws IOException, InterruptedException {
    Optional<Damage> found = metadata.findDamage(pace);
    if (found.isPresent()) {
      damaged.put(metadata.directory(), found.get());
    } else {
      damaged.remove(metadata.directory());
    }
  }

  /** See {@link LogVerifier#findDamage} for the parameters. */
  void verify(PartitionLog log, long fromOffset, Pace pace, LongConsumer progress)
      throws IOException, InterruptedException {
    if (!log.isCurrent()) {
      return;
    }
    Path directory = log.directory();
    Optional<Damage> known = damaged.load(directory);
    Optional<Damage> found;
    try (ReplicaGaps gaps = new ReplicaGaps(context, log, known)) {
      found = new LogVerifier(directory, log.highWatermark(), gaps, pace)
          .findDamage(fromOffset, offset -> {
            if (gaps.isComplete()) {
              progress.accept(offset);
            }
          });
      if (found.isEmpty() && !gaps.isComplete()) {
        throw new IOException("A broker did not respond to the comparison of a gap in " + log.id());
      }
    } catch (NoSuchFileException deleted) {
      return;
    }
    if (!log.isCurrent()) {
      // The path may now belong to a new replica, which is still being copied.
      return;
    }
    if (found.isPresent()) {
      damaged.put(directory, found.get());
    } else if (known.isPresent()
        && fromOffset == 0
        && !mayBeHiddenByCompaction(known.get(), directory)) {
      damaged.remove(directory);
    }
  }

  /** Compaction gives an altered record a valid checksum. */
  private static boolean mayBeHiddenByCompaction(Damage damage, Path directory) {
    return damage.kind() == Damage.Kind.BATCH
        && damage.offset() < ReplicaGaps.compactedUpTo(directory);
  }
}
