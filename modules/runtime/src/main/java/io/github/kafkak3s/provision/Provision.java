package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.FatalErrors;
import io.github.kafkak3s.provision.ChangeSet.Failure;
import io.github.kafkak3s.provision.ReplicaMover.Progress;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;

/**
 * The provisioner's entry point. It applies a desired state to a running cluster, and changes only
 * what differs.
 *
 * <p>The provisioner waits indefinitely for the cluster to become available. Each attempt repeats
 * the comparison, so it detects changes by other clients, and changes that were applied although
 * their request timed out.
 *
 * <p>In a pod, the provisioner runs twice. The init container runs it with {@code --apply}, which
 * finishes quickly. The pod is then ready while the second run, with {@code --move}, copies
 * replicas, which can take hours. Without an option, the provisioner does both and then exits.
 */
public final class Provision {
  /** The result of a run. */
  private enum ExitStatus {
    /** The cluster matches the desired state. */
    DONE(0),
    /** The cluster does not match the desired state yet, but a later run may succeed. */
    NOT_YET(1),
    /** The desired state cannot be applied until the user corrects it. */
    IMPOSSIBLE(2);

    private final int code;

    ExitStatus(int code) {
      this.code = code;
    }
  }

  /** Finds the differences between the desired state and the cluster. */
  private interface Comparison {
    ChangeSet run(Admin admin) throws ExecutionException, InterruptedException, IOException;
  }

  private static final String APPLY_ONLY = "--apply";
  private static final String MOVE_ONLY = "--move";
  private static final String SUCCESS_MESSAGE = "The cluster matches the declared state.";

  /** How long the provisioner retries changes that fail with a temporary error. */
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(15);

  /**
   * How long to keep watching after a broker was removed. The broker can register again if its
   * container restarts before its pod is deleted.
   */
  private static final Duration WATCH_PERIOD_AFTER_REMOVAL = Duration.ofMinutes(3);

  private static final int CONNECT_MILLIS = 10_000;
  private static final long RETRY_MILLIS = 3_000;
  private static final long MOVE_POLL_MILLIS = 1_000;
  private static final long WATCH_POLL_MILLIS = 10_000;

  private final DesiredState state;
  private final Properties client = new Properties();
  private final PlacementGoals goals;
  private final ClusterChanges cluster;
  private final Log log;

  private Provision(List<String> arguments, PrintStream out) throws IOException {
    state = DesiredState.read(Path.of(arguments.get(0)));
    try (Reader reader = Files.newBufferedReader(Path.of(arguments.get(1)))) {
      client.load(reader);
    }
    Path passwords = arguments.size() > 2 ? Path.of(arguments.get(2)) : null;
    String userServers = arguments.size() > 3 ? arguments.get(3) : null;
    goals = new PlacementGoals(state);
    cluster = new ClusterChanges(state, goals, client, passwords, userServers);
    log = new Log(out);
  }

  /**
   * Runs until the cluster matches the desired state or no further progress is possible.
   *
   * @param arguments an optional {@code --apply} or {@code --move}, the file or directory with the
   *     desired state, and the client properties file. If users have passwords, two more arguments
   *     follow: a directory with one password file per user, and the bootstrap servers that users
   *     connect to.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    FatalErrors.install("The provisioner ran out of memory. Increase its heap, as described in"
        + " docs/topics.md (mvn kafka-k3s:explain -Dpage=topics).");
    System.exit(run(arguments, System.out));
  }

  /** Like {@link #main}, but prints to the given stream and returns the exit code. */
  public static int run(String[] arguments, PrintStream out)
      throws IOException, InterruptedException {
    List<String> all = List.of(arguments);
    switch (all.get(0)) {
      case APPLY_ONLY:
        return new Provision(all.subList(1, all.size()), out).applyOnly().code;
      case MOVE_ONLY:
        return new Provision(all.subList(1, all.size()), out).moveAndWatch().code;
      default:
        return new Provision(all, out).applyAndMove().code;
    }
  }

  private ExitStatus applyOnly() throws InterruptedException, IOException {
    ExitStatus exit = applyDesiredState();
    if (exit == ExitStatus.DONE) {
      log.printLine("Topics and users match the declared state.");
    }
    return exit;
  }

  private ExitStatus applyAndMove() throws InterruptedException, IOException {
    ExitStatus exit = applyDesiredState();
    return exit == ExitStatus.DONE ? moveReplicas(new ReplicaMover(state, goals, log)) : exit;
  }

  private ExitStatus applyDesiredState() throws InterruptedException, IOException {
    QuorumScaleUp quorum = new QuorumScaleUp(state.itemsOfKind("controller"), log);
    return applyWithRetries(admin -> {
      quorum.awaitVoters(admin);
      awaitRestore(admin).releaseHolds(admin, log);
      return cluster.compareAll(admin);
    });
  }

  /**
   * Waits until topics and users may be created. Meanwhile applies the changes that can free disk
   * space, because a restore may be waiting for that space.
   */
  private BackupGuard awaitRestore(Admin admin) throws ExecutionException, InterruptedException {
    boolean hasFreedSpace = false;
    while (true) {
      BackupGuard guard = BackupGuard.read(admin, state, client);
      Optional<String> reason = guard.reasonToWait(admin);
      if (reason.isEmpty()) {
        return guard;
      }
      if (!hasFreedSpace) {
        List<Failure> failures = cluster.compareExistingTopics(admin, guard).apply(log);
        failures.forEach(failure -> log.printOnce("waiting: " + failure));
        hasFreedSpace = failures.isEmpty();
      }
      log.printOnce(reason.get());
      Thread.sleep(RETRY_MILLIS);
    }
  }

  /**
   * Moves replicas and then keeps watching the cluster. Kafka also places new topics on a draining
   * broker, so watching continues for as long as any broker is draining.
   */
  private ExitStatus moveAndWatch() throws InterruptedException, IOException {
    ReplicaMover mover = new ReplicaMover(state, goals, log);
    // If this container has restarted, restore the lowered min.insync.replicas values that the init
    // container had set for copying replicas.
    ExitStatus exit = applyWithRetries(
        admin -> cluster.compareConfigs(admin, cluster.topicsNeedingMoreReplicas(admin)));
    exit = exit == ExitStatus.DONE ? moveReplicas(mover) : exit;
    long end = System.nanoTime()
        + (goals.removedBrokers().isEmpty() ? 0 : WATCH_PERIOD_AFTER_REMOVAL.toNanos());
    while (exit == ExitStatus.DONE
        && (!goals.drainingBrokers().isEmpty() || System.nanoTime() - end < 0)) {
      boolean wasWatchingRemoval = System.nanoTime() - end < 0;
      Thread.sleep(WATCH_POLL_MILLIS);
      if (wasWatchingRemoval && System.nanoTime() - end >= 0) {
        mover.forgetUnregisteredBrokers();
      }
      exit = reportMoveResult(runMoverUntilIdle(mover), mover);
    }
    return exit;
  }

  private ExitStatus moveReplicas(ReplicaMover mover) throws InterruptedException, IOException {
    Progress progress = runMoverUntilIdle(mover);
    // The new replicas exist now, so apply the min.insync.replicas increases that were postponed.
    ExitStatus configs = cluster.hasPostponedConfigs()
        ? applyWithRetries(admin -> cluster.compareConfigs(admin, Map.of()))
        : ExitStatus.DONE;
    ExitStatus moves = reportMoveResult(progress, mover);
    ExitStatus exit = configs == ExitStatus.DONE ? moves : configs;
    if (exit == ExitStatus.DONE) {
      log.printLine(SUCCESS_MESSAGE);
    }
    return exit;
  }

  /** Runs the mover until all moves have completed or are blocked. */
  private Progress runMoverUntilIdle(ReplicaMover mover) throws InterruptedException {
    while (true) {
      try (Admin admin = connect()) {
        Progress progress = mover.runRound(admin);
        while (progress == Progress.BUSY) {
          Thread.sleep(MOVE_POLL_MILLIS);
          progress = mover.runRound(admin);
        }
        return progress;
      } catch (ExecutionException | KafkaException e) {
        log.reportWaitingForCluster(e);
      }
      Thread.sleep(RETRY_MILLIS);
    }
  }

  private ExitStatus reportMoveResult(Progress progress, ReplicaMover mover) {
    if (progress == Progress.SETTLED) {
      return ExitStatus.DONE;
    }
    logUnappliedChanges(mover.blockingReasons());
    return ExitStatus.NOT_YET;
  }

  /**
   * Repeats a comparison and applies its changes until all succeed, a failure is permanent, or the
   * retry timeout expires.
   */
  private ExitStatus applyWithRetries(Comparison comparison)
      throws InterruptedException, IOException {
    Set<String> failedBefore = Set.of();
    OptionalLong firstFailureNanos = OptionalLong.empty();
    while (true) {
      try (Admin admin = connect()) {
        ChangeSet changes = comparison.run(admin);
        List<Failure> failures = changes.apply(log);
        if (failures.isEmpty()) {
          logUnappliedChanges(changes.refusalMessages());
          return changes.refusalMessages().isEmpty() ? ExitStatus.DONE : ExitStatus.IMPOSSIBLE;
        }
        boolean isPermanent = logFailures(failures, failedBefore);
        firstFailureNanos = OptionalLong.of(firstFailureNanos.orElse(System.nanoTime()));
        if (isPermanent
            || System.nanoTime() - firstFailureNanos.getAsLong() > RETRY_TIMEOUT.toNanos()) {
          changes.refusalMessages().forEach(log::printLine);
          return isPermanent ? ExitStatus.IMPOSSIBLE : ExitStatus.NOT_YET;
        }
        failedBefore =
            failures.stream().map(Failure::changeDescription).collect(Collectors.toSet());
      } catch (ExecutionException | KafkaException e) {
        log.reportWaitingForCluster(e);
      }
      Thread.sleep(RETRY_MILLIS);
    }
  }

  /**
   * Logs failures and returns whether any is permanent. A failure counts as permanent only if the
   * same change has failed twice, because a concurrent run may have applied the change first.
   */
  private boolean logFailures(List<Failure> failures, Set<String> failedBefore) {
    boolean isPermanent = failures.stream()
        .anyMatch(failure -> failedBefore.contains(failure.changeDescription())
            && !failure.isTemporary()
            && !failure.isAlreadyApplied());
    for (Failure failure : failures) {
      if (isPermanent || failure.isTemporary()) {
        log.printOnce((isPermanent ? "failed: " : "waiting: ") + failure);
      }
    }
    return isPermanent;
  }

  private void logUnappliedChanges(List<String> problems) {
    if (!problems.isEmpty()) {
      log.printLine("Everything is applied, except:");
      problems.forEach(log::printLine);
    }
  }

  /**
   * Returns an admin client that has connected to the cluster. Fails after a short timeout if the
   * cluster is unreachable.
   */
  private Admin connect() throws ExecutionException, InterruptedException {
    Admin admin = Admin.create(client);
    FatalErrors.watchClientThreads();
    try {
      admin
          .describeCluster(new DescribeClusterOptions().timeoutMs(CONNECT_MILLIS))
          .nodes()
          .get();
      return admin;
    } catch (ExecutionException | InterruptedException e) {
      admin.close(Duration.ZERO);
      throw e;
    }
  }
}
