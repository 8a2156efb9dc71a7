package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.BackgroundTask;
import io.github.kafkak3s.node.common.PartitionLog;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.concurrent.TimeUnit;

/** Verifies all log files of this Kafka node once a week, slowly. It only reports damage. */
public final class Scrubber {

  /** Covers 100 GiB in 29 hours. */
  static final long MIN_BYTES_PER_SECOND = 1 << 20;

  /** Larger disks are read faster, so that a pass ends within this time. */
  private static final long MAX_PASS_SECONDS = TimeUnit.DAYS.toSeconds(5);

  private static final long STARTING_PAUSE_MILLIS = 5_000;
  private static final long PAUSE_MILLIS = 60_000;

  private final DiskVerifier verifier;
  private final ScrubProgress progress;
  private final Log log = new Log(System.out);
  private boolean hasStarted;

  private Scrubber(DiskVerifier verifier, ScrubProgress progress) {
    this.verifier = verifier;
    this.progress = progress;
  }

  /** Starts the scrubber and the administrator's commands, and returns the checks for the start. */
  public static DamageGuard start(AgentContext context) {
    DamagedReplicas damaged = new DamagedReplicas();
    DiskVerifier verifier = new DiskVerifier(context, damaged);
    ScrubProgress progress = new ScrubProgress(context.node().logDirectories().get(0), now());
    Verifications verifications =
        new Verifications(context, verifier, damaged, () -> progress.complete(now()));
    DamageGuard guard = new DamageGuard(context.node().logDirectories(), damaged);
    ReplicaRepair repair = new ReplicaRepair(context, verifications);

    Reports reports = context.reports();
    reports.addUsage(damaged::report);
    reports.addUsage(guard::report);
    reports.addUsage(repair::report);
    reports.addUsage(values -> values.put("scrub.completed", progress.completed()));
    reports.addPartitionGauge("damaged_replicas", () -> damaged.byPartition().keySet());
    reports.addGauge("scrub_age_seconds", () -> progress.ageSeconds(now()));
    reports.addPage(Verifications.PAGE, verifications::page);

    BackgroundTask.repeat("scrubber", STARTING_PAUSE_MILLIS, new Scrubber(verifier, progress)::run);
    BackgroundTask.repeat(
        "verifications", Verifications.PAUSE_MILLIS, verifications::serveRequests);
    BackgroundTask.repeat(
        "replica-commands",
        ReplicaCommands.PAUSE_MILLIS,
        new ReplicaCommands(context, verifications, repair, guard)::run);
    return guard;
  }

  private static long now() {
    return Instant.now().getEpochSecond();
  }

  private long run() throws InterruptedException {
    if (!verifier.isKafkaRunning()) {
      return STARTING_PAUSE_MILLIS;
    }
    try {
      if (!hasStarted) {
        verifier.verifyKnownDamage();
        hasStarted = true;
        for (PartitionLog each : PartitionLog.current()) {
          each.cacheSegmentAges();
        }
      } else if (progress.beginIfDue(now())) {
        runPass();
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      log.printOnce(
          "The verification of the disk has failed, and is retried: " + Log.messageWithCauses(e));
    }
    return PAUSE_MILLIS;
  }

  private void runPass() throws IOException, InterruptedException, ReflectiveOperationException {
    NavigableMap<String, PartitionLog> logs = DiskVerifier.logs();
    long bytes = 0;
    for (PartitionLog each : logs.values()) {
      bytes += each.sizeInBytes();
    }
    Pace pace = new Pace(Math.max(MIN_BYTES_PER_SECOND, bytes / MAX_PASS_SECONDS));
    for (String name : logs.tailMap(progress.partition()).keySet()) {
      verifier.verify(
          logs.get(name), progress.offsetIn(name), pace, offset -> progress.advance(name, offset));
    }
    verifier.verifyMetadata(pace);
    progress.complete(now());
  }
}
