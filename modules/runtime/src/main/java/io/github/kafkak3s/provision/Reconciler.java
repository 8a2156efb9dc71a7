package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.access.DeclaredUsers;
import io.github.kafkak3s.provision.access.Passwords;
import io.github.kafkak3s.provision.access.UserChanges;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.quorum.FeatureChanges;
import io.github.kafkak3s.provision.quorum.QuorumScaleUp;
import io.github.kafkak3s.provision.topics.BackupGuard;
import io.github.kafkak3s.provision.topics.ClusterDefaults;
import io.github.kafkak3s.provision.topics.RetentionGuard;
import io.github.kafkak3s.provision.topics.TopicChanges;
import io.github.kafkak3s.provision.topics.TopicDeletions;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Brings the cluster to one desired state, in passes. A pass compares everything, writes only what
 * differs, and reports obstacles instead of waiting for them.
 */
final class Reconciler implements AutoCloseable {
  private interface Step {
    void run() throws ExecutionException, InterruptedException;
  }

  private final DesiredState state;
  private final Log log;
  private final Connection connection;
  private final DeclaredUsers users;
  private final Optional<Passwords> passwords;
  private final TopicDeletions deletions;
  private final PlacementGoals goals;
  private final BackupLedger ledger;
  private final MoveSchedule moves;
  private final boolean isPaused;
  private Optional<String> moveError = Optional.empty();

  Reconciler(Arguments arguments, DesiredState state, TopicDeletions deletions, Log log)
      throws IOException {
    Properties client = arguments.readClientProperties();
    this.state = state;
    this.log = log;
    this.deletions = deletions;
    this.connection = new Connection(client);
    this.users = new DeclaredUsers(state);
    this.passwords = arguments
        .passwordDirectory()
        .map(directory -> new Passwords(directory, arguments.userServers(), client));
    this.goals = new PlacementGoals(state);
    this.ledger = new BackupLedger(client);
    this.moves = new MoveSchedule(state, goals, ledger, log);
    this.isPaused = state.hasItem("corrections", "paused");
  }

  MoveSchedule moves() {
    return moves;
  }

  /** Runs one pass, which moves no replicas. */
  PassResult runPass() throws InterruptedException {
    Set<Subject> absentUsers = state.itemsOfKind("user").stream()
        .filter(Item::isAbsent)
        .map(user -> Subject.user(user.name()))
        .collect(Collectors.toSet());
    ChangeSet changes = new ChangeSet(subject -> isPaused && !absentUsers.contains(subject));
    PassResult result = new PassResult(changes.unapplied(), isPaused);
    if (!state.isComplete()) {
      changes.report(
          Subject.KAFKA,
          Code.NOT_COMPARED,
          "The provisioner's ConfigMaps are from different commits.");
      return result;
    }
    try {
      new Pass(connection.open(), changes, result).run();
    } catch (ExecutionException | KafkaException e) {
      changes.report(Subject.KAFKA, Code.KAFKA_UNREACHABLE, Log.messageWithCauses(Log.causeOf(e)));
    }
    if (result.has(Code.KAFKA_UNREACHABLE)
        || result.has(Code.NOT_COMPARED)
        || result.has(Code.REJECTED)) {
      connection.close();
    }
    return result;
  }

  /** Runs one round of the mover. The next pass reports its result. */
  void moveReplicas() throws InterruptedException {
    try {
      moves.runRound(connection.open());
      moveError = Optional.empty();
    } catch (ExecutionException | KafkaException e) {
      moveError = Optional.of(Log.messageWithCauses(Log.causeOf(e)));
      connection.close();
    }
  }

  @Override
  public void close() {
    connection.close();
  }

  /** The steps of one pass. If a step fails, the steps that do not need its result still run. */
  private final class Pass {
    private final Admin admin;
    private final ChangeSet changes;
    private final PassResult result;
    private Optional<UserChanges> liveUsers = Optional.empty();
    private Optional<BackupGuard.Block> pendingRecovery = Optional.empty();
    private Optional<RetentionGuard> retention = Optional.empty();
    private boolean hasComparedTopics;

    Pass(Admin admin, ChangeSet changes, PassResult result) {
      this.admin = admin;
      this.changes = changes;
      this.result = result;
    }

    void run() throws InterruptedException {
      apply(Subject.USERS, this::revokeAccess);
      apply(Subject.TOPICS, () -> deletions.compare(admin, changes, state));
      apply(Subject.RESTORE, this::resumeRetention);
      apply(Subject.TOPICS, this::compareTopics);
      apply(Subject.USERS, this::grantAccess);
      apply(
          Subject.QUORUM,
          () -> new QuorumScaleUp(state.itemsOfKind("controller"), log).advance(admin, changes));
      apply(
          Subject.FEATURES,
          () -> new FeatureChanges(admin, changes).compare(state.mergedOptionsOfKind("feature")));
      apply(Subject.TOPICS, this::recordRetentionRequests);
      moves.report(changes);
      moveError.ifPresent(error -> changes.report(Subject.REPLICAS, Code.NOT_COMPARED, error));
    }

    private void apply(Subject subject, Step step) throws InterruptedException {
      try {
        step.run();
      } catch (ExecutionException | KafkaException e) {
        changes.report(subject, Code.NOT_COMPARED, Log.messageWithCauses(Log.causeOf(e)));
      }
      changes.apply(log);
    }

    private void revokeAccess() throws ExecutionException, InterruptedException {
      if (state.itemsOfKind("login").isEmpty()) {
        return;
      }
      UserChanges live = new UserChanges(admin, changes, state, users);
      live.addRevocations();
      result.undeclaredUsers().addAll(live.undeclaredUsers());
      liveUsers = Optional.of(live);
    }

    private void resumeRetention() throws ExecutionException, InterruptedException {
      if (!isPaused) {
        BackupGuard.read(admin, state, ledger).releaseHolds(admin, log);
      }
    }

    private void compareTopics() throws ExecutionException, InterruptedException {
      // Read the layout first, so that the guard knows every topic in it that a restore is loading.
      ClusterLayout layout = ClusterLayout.read(admin);
      BackupGuard guard = BackupGuard.read(admin, state, ledger);
      Map<String, Integer> growing = layout.topicsNeedingMoreReplicas(goals);
      growing.keySet().removeAll(guard.unfinishedTopics());
      moves.observe(layout, !growing.isEmpty());
      ClusterDefaults defaults = new ClusterDefaults(state, growing);
      defaults.compare(admin, changes);
      retention = Optional.of(RetentionGuard.read(admin, state));
      new TopicChanges(admin, changes, goals, defaults, guard, retention.get(), moves.mover())
          .compare(state, layout);
      hasComparedTopics = true;
      pendingRecovery = guard.pendingRecovery();
      pendingRecovery
          .filter(block -> block.reason() != BackupGuard.Reason.AWAITING_CHECK)
          .ifPresent(block -> changes.report(Subject.RESTORE, block.code(), block.message()));
      layout.partitions().stream()
          .map(partition -> partition.id().topic())
          .filter(name -> !name.startsWith("__"))
          .forEach(result.undeclaredTopics()::add);
      state.itemsOfKind("topic").forEach(topic -> result.undeclaredTopics().remove(topic.name()));
    }

    private void recordRetentionRequests() throws ExecutionException, InterruptedException {
      if (retention.isPresent() && !isPaused) {
        retention.get().recordCompletedRequests();
      }
    }

    private void grantAccess() throws ExecutionException, InterruptedException {
      if (liveUsers.isEmpty()) {
        return;
      }
      UserChanges live = liveUsers.get();
      if (!live.hasDeclaredUser() && !hasComparedTopics) {
        return;
      }
      // Clients must not connect to a rebuilt cluster before its topics and offsets are restored.
      Optional<BackupGuard.Block> recovery =
          live.hasDeclaredUser() ? Optional.empty() : pendingRecovery;
      if (recovery.isPresent()) {
        users
            .present()
            .forEach(user -> changes.report(
                Subject.user(user.name()), recovery.get().code(), recovery.get().message()));
        return;
      }
      live.addGrants();
      changes.apply(log);
      if (passwords.isPresent()) {
        passwords.get().compare(admin, changes, users.present(), live.credentials());
      }
    }
  }
}
