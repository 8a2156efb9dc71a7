package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.internals.PartitionLog;
import java.io.IOException;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Verifies all log files of this Kafka node once a week, and on request. It only reports damage.
 */
final class Scrubber {

  /** Covers 100 GiB in 29 hours. */
  static final long MIN_BYTES_PER_SECOND = 1 << 20;

  /** Larger disks are read faster, so that a pass ends within this time. */
  private static final long MAX_PASS_SECONDS = TimeUnit.DAYS.toSeconds(5);

  private final DiskVerifier verifier;
  private final ScrubProgress progress;
  private boolean hasStarted;

  Scrubber(DiskVerifier verifier, ScrubProgress progress) {
    this.verifier = verifier;
    this.progress = progress;
  }

  static long now() {
    return Instant.now().getEpochSecond();
  }

  /** Runs the weekly pass if it is due, and returns whether Kafka is running. */
  boolean runIfDue() throws IOException, InterruptedException {
    if (!verifier.isKafkaRunning()) {
      return false;
    }
    if (!hasStarted) {
      verifier.verifyKnownDamage();
      hasStarted = true;
      PartitionLog.current().forEach(PartitionLog::cacheSegmentAges);
    } else if (progress.beginIfDue(now())) {
      runPass();
    }
    return true;
  }

  private void runPass() throws IOException, InterruptedException {
    NavigableMap<String, PartitionLog> logs = DiskVerifier.logs();
    long bytes = logs.values().stream().mapToLong(PartitionLog::sizeInBytes).sum();
    Pace pace = new Pace(Math.max(MIN_BYTES_PER_SECOND, bytes / MAX_PASS_SECONDS));
    for (String name : logs.tailMap(progress.partition()).keySet()) {
      verifier.verify(
          logs.get(name), progress.offsetIn(name), pace, offset -> progress.advance(name, offset));
    }
    verifier.requireAllDisksOnline();
    verifier.verifyMetadata(pace);
    progress.complete(now());
  }

  /**
   * Verifies one or all partitions at full speed, in any thread.
   *
   * @return whether this Kafka node has a replica of such a partition
   */
  boolean verifyNow(Optional<String> partition) throws IOException, InterruptedException {
    if (!verifier.isKafkaRunning()) {
      throw new IOException("Kafka is not running");
    }
    int count = verifier.verifyNow(name -> partition.orElse(name).equals(name));
    if (partition.isEmpty() || count == 0) {
      verifier.requireAllDisksOnline();
    }
    if (partition.isEmpty()) {
      progress.complete(now());
    }
    return count > 0;
  }
}
