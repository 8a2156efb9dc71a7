package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.access.DeclaredUsers;
import io.github.kafkak3s.provision.access.Passwords;
import io.github.kafkak3s.provision.access.UserChanges;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Steps;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.quorum.FeatureChanges;
import io.github.kafkak3s.provision.quorum.QuorumScaleUp;
import java.io.IOException;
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

  private final DesiredState state;
  private final Log log;
  private final Connection connection;
  private final DeclaredUsers users;
  private final Optional<Passwords> passwords;
  private final TopicSteps topics;
  private final MoveSchedule moves;
  private final boolean isPaused;
  private Optional<String> moveError = Optional.empty();

  Reconciler(Arguments arguments, DesiredState state, Log log) throws IOException {
    Properties client = arguments.readClientProperties();
    this.state = state;
    this.log = log;

    this.connection = new Connection(client);
    this.users = new DeclaredUsers(state);
    this.passwords = arguments
        .passwordDirectory()
        .map(directory -> new Passwords(directory, arguments.userServers(), client));
    PlacementGoals goals = new PlacementGoals(state);
    BackupLedger ledger = new BackupLedger(client);
    this.moves = new MoveSchedule(state, goals, ledger, log);
    this.topics = new TopicSteps(state, goals, ledger, moves, log);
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
    private Optional<Unapplied> pendingRecovery = Optional.empty();

    Pass(Admin admin, ChangeSet changes, PassResult result) {
      this.admin = admin;
      this.changes = changes;
      this.result = result;
    }

    void run() throws ExecutionException, InterruptedException {
      Steps steps = new Steps(changes, log);
      steps.apply(Subject.USERS, this::revokeAccess);
      pendingRecovery = topics.run(admin, Memory.read(admin), changes, result);
      steps.apply(Subject.USERS, this::grantAccess);
      steps.apply(
          Subject.QUORUM,
          () -> new QuorumScaleUp(state.itemsOfKind("controller"), log).advance(admin, changes));
      steps.apply(
          Subject.FEATURES,
          () -> new FeatureChanges(admin, changes).compare(state.mergedOptionsOfKind("feature")));

      moves.report(changes);
      moveError.ifPresent(error -> changes.report(Subject.REPLICAS, Code.NOT_COMPARED, error));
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

    private void grantAccess() throws ExecutionException, InterruptedException {
      if (liveUsers.isEmpty()) {
        return;
      }
      UserChanges live = liveUsers.get();

      // Clients must not connect to a rebuilt cluster before its topics and offsets are restored.
      Optional<Unapplied> recovery = live.hasDeclaredUser() ? Optional.empty() : pendingRecovery;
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
