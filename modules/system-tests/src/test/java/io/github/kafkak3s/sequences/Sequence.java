package io.github.kafkak3s.sequences;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.sequences.Declaration.Access;
import io.github.kafkak3s.sequences.Declaration.Restore;
import io.github.kafkak3s.sequences.Declaration.Retention;
import io.github.kafkak3s.sequences.Violation.Kind;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** Applies events to a new cluster that has records and one backup, and then ends all faults. */
final class Sequence {
  static final String COPY_SUFFIX = ".copy";

  private static final String ORDERS = Declaration.ORDERS;
  private static final String PAYMENTS = Declaration.PAYMENTS;

  private static final Set<Event> INVISIBLE_TO_PROVISIONER = EnumSet.of(
      Event.WRITE,
      Event.SKIP_COMMIT,
      Event.KILL_JOB,
      Event.HIDE_REPOSITORY,
      Event.REVEAL_REPOSITORY);

  private final PrintStream log;
  private final GitHistory git;
  private final BackupStorage storage;
  private final LocalDeployment cluster;
  private final Invariants invariants;
  private final List<Event> startedEvents = new ArrayList<>();
  private final Set<String> followedAdvice = new HashSet<>();

  /** The restores that have run while no recovery was due, successfully or not. */
  private final Set<Restore> startedRestores = new HashSet<>();

  /**
   * The restores that have succeeded or outlived their cluster. If they run again, they are not a
   * choice of the user.
   */
  private final Set<Restore> completedRestores = new HashSet<>();

  private Declaration deployed = Declaration.INITIAL;
  private boolean skipsNextCommit;
  private boolean hasUndeployedCommit;

  Sequence(Path directory, String address, PrintStream log) throws Exception {
    this.log = log;
    git = new GitHistory(directory.resolve("project"));
    storage = new BackupStorage(directory);
    cluster = new LocalDeployment(directory, address, log);
    invariants = new Invariants(cluster, storage);
  }

  /** Runs the events, and throws a {@link Violation} as soon as an invariant is broken. */
  void run(List<Event> events) throws Exception {
    try {
      setUp();
      for (Event event : events) {
        log.println(event + " at " + Instant.now());
        startedEvents.add(event);
        apply(event);
        if (!INVISIBLE_TO_PROVISIONER.contains(event)) {
          provision();
        }
      }
      converge();
    } finally {
      cluster.delete();
    }
  }

  List<Event> startedEvents() {
    return startedEvents;
  }

  private void setUp() throws Exception {
    Findings findings = git.commit(deployed);
    assertFalse(findings.hasErrors(), findings.sorted().toString());
    cluster.apply(git.head().bundle());
    cluster.restartBroker();
    cluster.runCheckJob();
    provision();
    invariants.checkMatch(deployed);
    apply(Event.WRITE);
    assertTrue(backUp().hasSucceeded(), "the first backup failed");
  }

  private void apply(Event event) throws Exception {
    Declaration head = git.head().declaration();
    switch (event) {
      case WRITE -> write();
      case BACK_UP -> backUp();
      case PRUNE -> backUpAndPrune();
      case RUN_JOBS -> {
        runJobs();
        recover();
      }
      case RECOVER -> recover();
      case SHORTEN_RETENTION -> commit(head.with(Retention.ONE_DAY));
      case KEEP_FOREVER -> commit(head.with(Retention.FOREVER));
      case COMPACT -> commit(head.with(Retention.COMPACTED));
      case COMPACT_BY_HAND -> changeByHand(Map.of("cleanup.policy", "compact"));
      case KEEP_FOREVER_BY_HAND -> changeByHand(Limit.KEEP_EVERYTHING);
      case REMOVE_RETENTION -> commitIfKeptForever(head.with(Retention.INHERITED));
      case MOVE_RETENTION_TO_CLUSTER -> commitIfKeptForever(head.withRetentionMovedToCluster());
      case DECLARE_TOPIC_ABSENT -> commit(head.with(Retention.ABSENT));
      case REVOKE_WRITES -> commit(head.with(Access.READ));
      case REVOKE_USER -> commit(head.with(Access.NONE));
      case RESTORE_ORDERS -> commitRestore(Map.of(ORDERS, ORDERS));
      case RESTORE_BOTH -> commitRestore(Map.of(ORDERS, ORDERS, PAYMENTS, PAYMENTS));
      case RESTORE_ALL -> commitRestore(Map.of());
      case RESTORE_COPY -> commitRestore(Map.of(ORDERS, ORDERS + COPY_SUFFIX));
      case RESTORE_MISSPELLED -> commitRestore(Map.of("odrers", "odrers" + COPY_SUFFIX));
      case REMOVE_RESTORE -> commit(head.with(Optional.empty()));
      case REVERT -> {
        git.revert();
        deployUnlessSkipped();
      }
      case SKIP_COMMIT -> skipsNextCommit = true;
      case KILL_JOB -> cluster.setKillsNextJob(true);
      case KILL_PROVISIONER -> cluster.provisioner().delete();
      case DELETE_TOPIC -> deleteTopic(ORDERS);
      case CREATE_TOPIC -> cluster.clients().createTopic(ORDERS);
      case LOSE_DISK -> loseDisk();
      case LOSE_ALL_DISKS -> loseAllDisks();
      case LOSE_CLUSTER -> {
        cluster.delete();
        loseAllDisks();
      }
      case HIDE_REPOSITORY -> storage.hide();
      case REVEAL_REPOSITORY -> storage.reveal();
    }
  }

  private void write() throws Exception {
    String value = "event " + startedEvents.size();
    invariants.recordWrites(cluster.clients().writeAndConsume(deployed.presentTopics(), value));
    invariants.checkRecords(deployed);
  }

  private void changeByHand(Map<String, String> overrides) throws Exception {
    boolean isSettled = cluster.provisioner().reportsMatch()
        && deployed.restore().isEmpty()
        && !hasUndeployedCommit;
    cluster.provisioner().delete();
    Clients clients = cluster.clients();
    clients.createTopic(ORDERS);
    clients.setConfig(ORDERS, overrides);
    Set<Clients.StoredRecord> written =
        clients.writeAndConsume(Set.of(ORDERS), "event " + startedEvents.size());
    invariants.recordWrites(written);
    if (isSettled) {
      invariants.recordKeptByHand(written);
    }
  }

  private void deleteTopic(String topic) throws Exception {
    cluster.clients().deleteTopic(topic);
    invariants.recordLoss();
  }

  private void loseDisk() throws Exception {
    cluster.restartBroker(1);
    // Kafka elects these leaders only at its next check for preferred leaders.
    Violation.await("the leaders of the lost partitions", cluster.clients()::hasAllLeaders);
    invariants.recordLoss();
  }

  private void loseAllDisks() throws Exception {
    cluster.restartBroker(0, 1);
    invariants.recordLossOfAllDisks();
    completedRestores.addAll(startedRestores);
  }

  private void commitIfKeptForever(Declaration declaration) throws Exception {
    if (git.head().declaration().orders() == Retention.FOREVER) {
      commit(declaration);
    }
  }

  private void commitRestore(Map<String, String> topics) throws Exception {
    Restore restore = new Restore(invariants.bestRestorePoint(), topics);
    commit(git.head().declaration().with(Optional.of(restore)));
  }

  private void commit(Declaration declaration) throws Exception {
    Findings findings = git.commit(declaration);
    if (findings.hasErrors()) {
      log.println("  The build rejects the commit: " + findings.sorted());
      return;
    }
    deployUnlessSkipped();
  }

  private void deployUnlessSkipped() throws Exception {
    if (git.head().declaration().orders() != deployed.orders()) {
      invariants.recordNewDeclaration();
    }
    hasUndeployedCommit = skipsNextCommit;
    if (!skipsNextCommit) {
      deploy();
      runJobs();
    }
    skipsNextCommit = false;
  }

  /** Applies the newest commit. The provisioner is faster than the broker's restart. */
  private void deploy() throws Exception {
    deployed = git.head().declaration();
    log.println("  deploy " + deployed);
    cluster.apply(git.head().bundle());
    provision();
    cluster.restartBrokerIfOutdated();
  }

  private void provision() throws Exception {
    cluster.provisioner().awaitPass();
    invariants.checkRecords(deployed);
    invariants.checkRevocations(deployed);
    if (cluster.provisioner().hasConfirmedMatch()) {
      invariants.checkMatch(deployed);
    }
  }

  private JobResult runJobs() throws Exception {
    cluster.runCheckJob();
    if (!invariants.awaitsRecovery() && !storage.isHidden()) {
      deployed.restore().ifPresent(startedRestores::add);
    }
    JobResult result = restore(cluster::runRestoreJob);
    if (deployed.restore().isPresent()
        && !completedRestores.contains(deployed.restore().get())) {
      result.topicsWithOutcome("restored").forEach(invariants::abandonLostRecordsOf);
      if (result.hasSucceeded()) {
        completedRestores.add(deployed.restore().get());
      }
    }
    return result;
  }

  private JobResult recover() throws Exception {
    return restore(() -> cluster.runCronJob("kafka-recover"));
  }

  private JobResult restore(Callable<JobResult> job) throws Exception {
    Set<String> earlierTopics = cluster.clients().topics();
    JobResult result = job.call();
    if (!result.report().isEmpty()) {
      provision();
      invariants.checkRestore(result, earlierTopics);
    }
    return result;
  }

  private JobResult backUp() throws Exception {
    JobResult result = cluster.runCronJob("kafka-0-backup");
    invariants.checkBackup(result);
    return result;
  }

  private JobResult backUpAndPrune() throws Exception {
    JobResult result = backUp();
    cluster.runCronJob("kafka-prune");
    invariants.checkPruning();
    return result;
  }

  /** Ends the faults, and follows the advice of the programs until they all succeed. */
  private void converge() throws Exception {
    log.println("The faults end.");
    storage.reveal();
    cluster.setKillsNextJob(false);
    skipsNextCommit = false;
    deploy();
    boolean hasFollowedAdvice = true;
    while (hasFollowedAdvice) {
      JobResult restore = runJobs();
      JobResult recovery = recover();
      provision();
      hasFollowedAdvice = followAdvice(restore, recovery);
    }
    JobResult backup = backUpAndPrune();
    if (!backup.hasSucceeded()) {
      throw new Violation(Kind.NO_CONVERGENCE, "backups fail: " + backup.field("message"));
    }
    if (!cluster.provisioner().reportsMatch()) {
      throw new Violation(Kind.NO_CONVERGENCE, "the provisioner waits, and names no step");
    }
    invariants.checkRecovered();
    invariants.checkMatch(deployed);
  }

  /** Takes the step for the first reported problem, and returns false if there is no problem. */
  private boolean followAdvice(JobResult restore, JobResult recovery) throws Exception {
    if (!restore.hasSucceeded()) {
      takeStepOnce("remove the failed restore");
      commit(deployed.with(Optional.empty()));
      return true;
    }
    if (!recovery.hasSucceeded()) {
      if (!recovery.field("kind").equals("topic-exists")) {
        throw new Violation(
            Kind.NO_CONVERGENCE, "the recovery fails: " + recovery.field("message"));
      }
      takeStepOnce("delete the topics that block the recovery");
      for (String topic : recovery.topicsWithOutcome("failed")) {
        deleteTopic(topic);
      }
      return true;
    }
    for (String topic : List.of(ORDERS, PAYMENTS, ORDERS + COPY_SUFFIX)) {
      if (cluster.provisioner().reportsFailureOf(topic)) {
        takeStepOnce("start again without the records of " + topic);
        deleteTopic(topic);
        invariants.abandonLostRecordsOf(topic);
        if (deployed.presentTopics().contains(topic)) {
          cluster.clients().createTopic(topic);
        }
        return true;
      }
    }
    if (cluster.provisioner().holdsRetention()) {
      takeStepOnce("declare the retention that the provisioner holds");
      commit(deployed.with(Retention.EVERYTHING));
      return true;
    }
    return false;
  }

  private void takeStepOnce(String step) throws Violation {
    log.println("Advice: " + step);
    if (!followedAdvice.add(step)) {
      throw new Violation(Kind.NO_CONVERGENCE, "it did not help to " + step);
    }
  }
}
