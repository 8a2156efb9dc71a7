package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.Reports;
import java.io.IOException;
import java.util.concurrent.ExecutionException;

/** Connects the parts that verify and repair a Kafka node's files, and publishes their results. */
public final class DiskChecks {
  public static final long SCRUB_START_MILLIS = 5_000;
  public static final long SCRUB_PAUSE_MILLIS = 60_000;
  public static final long PEER_PAUSE_MILLIS = 3_000;
  public static final long COMMAND_PAUSE_MILLIS = 1_000;

  private final DamagedReplicas damaged = new DamagedReplicas();
  private final DamageGuard guard;
  private final Scrubber scrubber;
  private final ReplicaReplacement replacement;
  private final PeerRequests requests;
  private final ReplicaCommands commands;

  public DiskChecks(AgentContext context) {
    DiskVerifier verifier = new DiskVerifier(context, damaged);
    ScrubProgress progress =
        new ScrubProgress(context.node().logDirectories().get(0), Scrubber.now());
    guard =
        new DamageGuard(context.node().logDirectories(), damaged, context.hold(Hold.Reason.DAMAGE));
    scrubber = new Scrubber(verifier, progress);
    replacement = new ReplicaReplacement(context, damaged);
    requests = new PeerRequests(context, scrubber, replacement, damaged);
    ReplicaRepair repair = new ReplicaRepair(context, requests);
    commands = new ReplicaCommands(context, requests, repair, guard);

    Reports reports = context.reports();
    reports.addUsage(damaged::report);
    reports.addUsage(repair::report);
    reports.addUsage(replacement::report);
    reports.addUsage(values -> values.put("scrub.completed", progress.completed()));
    reports.addLabeledGauge(
        "damaged_replicas", "partition", () -> damaged.byPartition().keySet());
    reports.addGauge("scrub_age_seconds", () -> progress.ageSeconds(Scrubber.now()));
    reports.addPage(PeerRequests.PAGE, requests::page);
  }

  /** Returns the checks for Kafka's start. */
  public DamageGuard guard() {
    return guard;
  }

  /** Verifies the files if a pass is due, and returns the milliseconds until the next run. */
  public long scrub() throws IOException, InterruptedException {
    return scrubber.runIfDue() ? SCRUB_PAUSE_MILLIS : SCRUB_START_MILLIS;
  }

  /** Carries out the other agents' requests, and returns the milliseconds until the next run. */
  public long servePeers() throws IOException, ExecutionException, InterruptedException {
    requests.serve();
    damaged.removeObsolete();
    replacement.finishIfInterrupted();
    return PEER_PAUSE_MILLIS;
  }

  /** Carries out an administrator's commands, and returns the milliseconds until the next run. */
  public long serveCommands() throws IOException, InterruptedException {
    commands.run();
    return COMMAND_PAUSE_MILLIS;
  }
}
