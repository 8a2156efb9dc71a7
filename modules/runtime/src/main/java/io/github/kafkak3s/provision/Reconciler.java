package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.access.CredentialReader;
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
import io.github.kafkak3s.provision.topics.GroupConfigs;
import java.io.IOException;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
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
  private final CredentialReader credentials;
  private final Optional<Fence> fence;
  private final Optional<Passwords> passwords;
  private final TopicSteps topics;
  private final MoveSchedule moves;
  private final boolean isPaused;
  private Optional<String> moveError = Optional.empty();

  /** Creates a reconciler for a single run, which does not compete with pods. */
  Reconciler(Arguments arguments, DesiredState state, Log log) throws IOException {
    this(arguments, state, Optional.empty(), log);
  }

  Reconciler(Arguments arguments, DesiredState state, Optional<Fence> fence, Log log)
      throws IOException {
    Properties client = arguments.readClientProperties();
    this.state = state;
    this.log = log;

    this.connection = new Connection(client);
    this.fence = fence;
    this.credentials = new CredentialReader(client);
    this.passwords = arguments
        .passwordDirectory()
        .map(directory -> new Passwords(directory, arguments.userServers(), client, credentials));
    PlacementGoals goals = new PlacementGoals(state);
    BackupLedger ledger = new BackupLedger(client);
    this.moves = new MoveSchedule(state, goals, ledger, log);
    this.topics = new TopicSteps(client, state, goals, ledger, moves, log);
    this.isPaused = state.hasItem("corrections", "paused");
  }

  MoveSchedule moves() {
    return moves;
  }

  /** Runs one pass, which moves no replicas. */
  PassResult runPass() throws IOException, InterruptedException {
    ChangeSet changes = new ChangeSet(isPaused);
    PassResult result = new PassResult(changes.unapplied(), isPaused);
    if (!state.isComplete()) {
      changes.report(
          Subject.KAFKA,
          Code.NOT_COMPARED,
          "The provisioner's ConfigMaps are from different commits.");
      return result;
    }
    try {
      Admin admin = connection.open();
      Memory memory = Memory.read(admin);
      Fence.Claim claim = claim(memory);
      if (claim == Fence.Claim.GRANTED) {
        new Pass(admin, memory, changes, result).run();
        result.applied().addAll(changes.applied());
      } else if (claim == Fence.Claim.PENDING) {
        changes.report(
            Subject.KAFKA,
            Code.RETRYING,
            "checking whether a provisioner pod with a later start time still runs");
      } else {
        changes.report(
            Subject.KAFKA,
            Code.SUPERSEDED,
            "A newer provisioner pod has started, so this pod changes nothing. Delete this pod.");
      }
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
  void moveReplicas() throws IOException, InterruptedException {
    try {
      Admin admin = connection.open();
      if (claim(Memory.read(admin)) == Fence.Claim.GRANTED) {
        moves.runRound(admin);
      }
      moveError = Optional.empty();
    } catch (ExecutionException | KafkaException e) {
      moveError = Optional.of(Log.messageWithCauses(Log.causeOf(e)));
      connection.close();
    }
  }

  private Fence.Claim claim(Memory memory)
      throws IOException, ExecutionException, InterruptedException {
    return fence.isEmpty() ? Fence.Claim.GRANTED : fence.get().claim(memory);
  }

  @Override
  public void close() {
    topics.close();
    credentials.close();
    connection.close();
  }

  /** The steps of one pass. If a step fails, the steps that do not need its result still run. */
  private final class Pass {
    private final Admin admin;
    private final Memory memory;
    private final ChangeSet changes;
    private final PassResult result;
    private Optional<UserChanges> liveUsers = Optional.empty();

    Pass(Admin admin, Memory memory, ChangeSet changes, PassResult result) {
      this.admin = admin;
      this.memory = memory;
      this.changes = changes;
      this.result = result;
    }

    void run() throws InterruptedException {
      Steps steps = new Steps(changes, log);
      // Stop an older pod first.
      steps.apply(Subject.USERS, memory::save);
      steps.apply(Subject.USERS, this::revokeAccess);
      // A share group fixes its start offset as soon as a consumer can read the topic.
      steps.apply(Subject.GROUPS, () -> GroupConfigs.compare(admin, state, changes));
      Optional<Unapplied> obstacle = topics.run(admin, memory, changes, result);
      if (liveUsers.isPresent()) {
        steps.apply(Subject.USERS, () -> liveUsers.get().grant(passwords, obstacle, log));
        steps.apply(Subject.USERS, memory::save);
      }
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
      UserChanges live = new UserChanges(admin, credentials, memory, changes, state);
      live.addRevocations();
      result.undeclaredUsers().addAll(live.undeclaredUsers());
      liveUsers = Optional.of(live);
      memory.save();
    }
  }
}
