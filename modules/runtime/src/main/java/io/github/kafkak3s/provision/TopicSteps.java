package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.retention.TopicMemory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Steps;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.topics.BackupGuard;
import io.github.kafkak3s.provision.topics.BrokerViews;
import io.github.kafkak3s.provision.topics.ClusterDefaults;
import io.github.kafkak3s.provision.topics.TopicChanges;
import io.github.kafkak3s.provision.topics.TopicConfigs;
import io.github.kafkak3s.provision.topics.TopicDeletions;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** The steps of a pass that concern topics. An instance serves one desired state. */
final class TopicSteps implements AutoCloseable {
  private final DesiredState state;
  private final PlacementGoals goals;
  private final BackupLedger ledger;
  private final MoveSchedule moves;
  private final BrokerViews brokers;
  private final Log log;

  TopicSteps(
      Properties client,
      DesiredState state,
      PlacementGoals goals,
      BackupLedger ledger,
      MoveSchedule moves,
      Log log) {
    this.brokers = new BrokerViews(client);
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
    Pass pass = new Pass(admin, memory, changes, result);
    Steps steps = new Steps(changes, log);
    steps.apply(Subject.TOPICS, pass::deleteTopics);
    steps.apply(Subject.RESTORE, pass::updateLedger);
    steps.apply(Subject.TOPICS, pass::compareTopics);
    steps.apply(Subject.TOPICS, pass::finishConfigs);
    steps.apply(Subject.TOPICS, memory::save);
    return pass.obstacleForUsers;
  }

  @Override
  public void close() {
    brokers.close();
  }

  private final class Pass {
    private final Admin admin;
    private final ChangeSet changes;
    private final PassResult result;
    private final Memory memory;
    private final TopicMemory topicMemory;
    private Optional<TopicConfigs> configs = Optional.empty();
    private Optional<Unapplied> obstacleForUsers = Optional.of(new Unapplied(
        Subject.TOPICS, Code.NOT_COMPARED, "the topics have not been compared", false));

    Pass(Admin admin, Memory memory, ChangeSet changes, PassResult result) {
      this.admin = admin;
      this.changes = changes;
      this.result = result;
      this.memory = memory;
      this.topicMemory = new TopicMemory(state, memory);
    }

    private void deleteTopics() throws ExecutionException, InterruptedException {
      TopicDeletions deletions = new TopicDeletions(admin, changes);
      deletions.compare(state, topicMemory);
      memory.save();
      topicMemory.markComplete();
      deletions.addChanges();
    }

    private void updateLedger() throws ExecutionException, InterruptedException {
      if (!result.isPaused()) {
        BackupGuard.read(admin, state, ledger).updateLedger(admin);
      }
    }

    private void compareTopics() throws ExecutionException, InterruptedException {
      // Read the layout first, so that the guard knows every topic in it that a restore is loading.
      ClusterLayout layout = ClusterLayout.read(admin);
      BackupGuard guard = BackupGuard.read(admin, state, ledger);
      Map<String, Integer> growing = layout.topicsNeedingMoreReplicas(goals);
      growing.keySet().removeAll(guard.unfinishedTopics());
      moves.observe(layout, !growing.isEmpty() || layout.hasUnevenPartition(goals));
      ClusterDefaults defaults = new ClusterDefaults(state, growing);
      defaults.compare(admin, changes);
      configs = Optional.of(new TopicConfigs(admin, state, changes, brokers, topicMemory, guard));
      new TopicChanges(admin, changes, goals, defaults, guard, configs.get(), moves.mover())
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

    private void finishConfigs() throws ExecutionException, InterruptedException {
      if (configs.isPresent()) {
        configs.get().finish(log);
      }
    }
  }
}
