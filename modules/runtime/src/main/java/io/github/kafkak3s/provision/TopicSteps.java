package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Steps;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.topics.BackupGuard;
import io.github.kafkak3s.provision.topics.ClusterDefaults;
import io.github.kafkak3s.provision.topics.RetentionGuard;
import io.github.kafkak3s.provision.topics.TopicChanges;
import io.github.kafkak3s.provision.topics.TopicDeletions;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** The steps of a pass that concern topics. An instance serves one desired state. */
final class TopicSteps {
  private final DesiredState state;
  private final PlacementGoals goals;
  private final BackupLedger ledger;
  private final MoveSchedule moves;
  private final TopicDeletions deletions = new TopicDeletions(new Properties());
  private final Log log;

  TopicSteps(
      Properties client,
      DesiredState state,
      PlacementGoals goals,
      BackupLedger ledger,
      MoveSchedule moves,
      Log log) {
    this(state, goals, ledger, moves, log);
  }

  TopicSteps(
      DesiredState state, PlacementGoals goals, BackupLedger ledger, MoveSchedule moves, Log log) {
    this.state = state;
    this.goals = goals;
    this.ledger = ledger;
    this.moves = moves;
    this.log = log;
  }

  /**
   * Compares and changes the topics.
   *
   * @return the reason why a rebuilt cluster must not get its users yet, if there is one
   */
  Optional<Unapplied> run(Admin admin, Memory memory, ChangeSet changes, PassResult result)
      throws InterruptedException {
    Pass pass = new Pass(admin, changes, result);
    Steps steps = new Steps(changes, log);
    steps.apply(Subject.TOPICS, () -> deletions.compare(admin, changes, state));
    steps.apply(Subject.RESTORE, pass::resumeRetention);
    steps.apply(Subject.TOPICS, pass::compareTopics);
    steps.apply(Subject.TOPICS, pass::recordRetentionRequests);
    steps.apply(Subject.TOPICS, memory::save);
    return pass.obstacleForUsers;
  }

  private final class Pass {
    private final Admin admin;
    private final ChangeSet changes;
    private final PassResult result;
    private Optional<RetentionGuard> retention = Optional.empty();
    private Optional<Unapplied> obstacleForUsers = Optional.of(new Unapplied(
        Subject.TOPICS, Code.NOT_COMPARED, "the topics have not been compared", false));

    Pass(Admin admin, ChangeSet changes, PassResult result) {
      this.admin = admin;
      this.changes = changes;
      this.result = result;
    }

    private void resumeRetention() throws ExecutionException, InterruptedException {
      if (!result.isPaused()) {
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
      Optional<BackupGuard.Block> pendingRecovery = guard.pendingRecovery();
      obstacleForUsers = pendingRecovery.map(
          block -> new Unapplied(Subject.RESTORE, block.code(), block.message(), false));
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
      if (retention.isPresent() && !result.isPaused()) {
        retention.get().recordCompletedRequests();
      }
    }
  }
}
