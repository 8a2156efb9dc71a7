package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import io.github.kafkak3s.program.retention.Suspension;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaException;

/**
 * Keeps the provisioner from interfering with a restore, and from creating empty topics in place of
 * topics that can be restored. An instance serves one pass, and never waits.
 */
public final class BackupGuard {
  /** The reasons why the provisioner must leave a topic alone. */
  public enum Reason {
    AWAITING_CHECK,
    LOST_CLUSTER,
    AWAITING_RESTORE,
    LEDGER_OFFLINE,
    VANISHED,
    UNFINISHED_RESTORE
  }

  /** A reason with its message. */
  public static final class Block {
    private final Reason reason;
    private final String message;

    private Block(Reason reason, String message) {
      this.reason = reason;
      this.message = message;
    }

    public Code code() {
      return Code.valueOf(reason.name());
    }

    public Reason reason() {
      return reason;
    }

    public String message() {
      return message;
    }
  }

  private static final Block RESTORE_PENDING =
      new Block(Reason.AWAITING_RESTORE, "Waiting until the restore in kafka.yaml is complete.");
  private static final Block OFFLINE = new Block(
      Reason.LEDGER_OFFLINE,
      "Waiting until the topic " + BackupLedger.TOPIC
          + " is online, because it records which topics have backups.");

  private final DesiredState state;
  private final BackupLedger ledger;
  private final Map<String, TopicListing> topics;
  private final boolean isLedgerOffline;
  private final boolean hasBackup;
  private final List<Item> restores;

  private BackupGuard(
      DesiredState state,
      BackupLedger ledger,
      Map<String, TopicListing> topics,
      boolean isLedgerOffline) {
    this.state = state;
    this.ledger = ledger;
    this.topics = topics;
    this.isLedgerOffline = isLedgerOffline;
    this.hasBackup = !state.itemsOfKind("backup").isEmpty();
    this.restores = state.itemsOfKind("restore");
  }

  /** Lists the topics and refreshes the ledger. An unreadable ledger is not an error. */
  public static BackupGuard read(Admin admin, DesiredState state, BackupLedger ledger)
      throws ExecutionException, InterruptedException {
    // List the topics first. A restore writes a topic's entries before it creates the topic, so the
    // ledger then has the entries of every listed topic.
    Map<String, TopicListing> topics = admin.listTopics().namesToListings().get();
    boolean isLedgerOffline = false;
    try {
      if (topics.containsKey(BackupLedger.TOPIC)) {
        ledger.refresh(admin);
      } else {
        ledger.clear();
      }
    } catch (ExecutionException | KafkaException e) {
      isLedgerOffline = true;
    }
    return new BackupGuard(state, ledger, topics, isLedgerOffline);
  }

  /** Returns why a topic must not be created or altered now. It may always be deleted. */
  public Optional<Block> blockOf(String topic) {
    return topics.containsKey(topic) ? blockOfExisting(topic) : blockOfMissing(topic);
  }

  private Optional<Block> blockOfExisting(String topic) {
    if (isLedgerOffline && !restores.isEmpty()) {
      return Optional.of(OFFLINE); // The topic may have a hold.
    }
    if (!isUnfinished(topic)) {
      return Optional.empty();
    }
    return Optional.of(pendingRestoreOf(topic)
        .orElseGet(() -> new Block(
            Reason.UNFINISHED_RESTORE,
            "The restore of topic " + topic + " was interrupted, so the topic may lack partitions,"
                + " replicas and group offsets. Add the same restore to kafka.yaml again, or delete the"
                + " topic.")));
  }

  private Optional<Block> blockOfMissing(String topic) {
    if (!hasBackup) {
      return Optional.empty();
    }
    if (isLedgerOffline) {
      return Optional.of(OFFLINE);
    }
    Optional<Block> restore = pendingRestoreOf(topic);
    if (restore.isPresent() || !hasVanished(topic)) {
      return restore;
    }
    return Optional.of(new Block(
        Reason.VANISHED,
        "Topic " + topic + " has vanished, and is not created empty because it has a backup."
            + " Restore it (mvn kafka-k3s:explain -Dpage=backup), or create it with"
            + " kafka-topics to start empty."));
  }

  private boolean hasVanished(String topic) {
    return hasBackup
        && !topics.containsKey(topic)
        && ledger
            .get(BackupLedger.topicKey(topic))
            .map(Instant::parse)
            .filter(Instant.now()::isBefore)
            .isPresent();
  }

  private Optional<Block> pendingRestoreOf(String topic) {
    if (isRestorePending() && state.hasItem("restoring", topic)) {
      return Optional.of(RESTORE_PENDING);
    }
    return pendingRecovery();
  }

  /** Returns why a restore of all topics is still to come, or may be. */
  public Optional<Block> pendingRecovery() {
    if (isRestorePending() && state.itemsOfKind("restoring").isEmpty()) {
      return Optional.of(RESTORE_PENDING);
    }
    if (!state.hasItem("history", "guarded") || ledger.hasOwnHistory()) {
      return Optional.empty();
    }
    Optional<String> verdict = ledger.get(BackupLedger.HISTORY_KEY);
    if (verdict.isEmpty()) {
      return Optional.of(
          new Block(
              Reason.AWAITING_CHECK,
              "Waiting until the backup repository has been checked for backups of an earlier cluster."));
    }
    return Optional.of(new Block(
        Reason.LOST_CLUSTER,
        "Waiting for a restore, because the repository has backups of an earlier cluster, up to "
            + BackupLedger.restorePointOf(verdict.get()) + "."));
  }

  private boolean isRestorePending() {
    return restores.stream()
        .anyMatch(restore -> ledger.get(BackupLedger.restoreKey(restore.name())).isEmpty());
  }

  /** Returns the existing topics, declared or not, that a restore has not finished loading. */
  public Set<String> unfinishedTopics() {
    return topics.keySet().stream()
        .filter(this::isUnfinished)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isUnfinished(String topic) {
    return !isGone(topic)
        && RestoredTopic.find(ledger, topic).filter(each -> !each.isDone()).isPresent();
  }

  /** Returns whether a restored topic was deleted, even if another topic now has its name. */
  private boolean isGone(String topic) {
    return !topics.containsKey(topic)
        || RestoredTopic.find(ledger, topic)
            .flatMap(RestoredTopic::topicId)
            .filter(id -> !id.equals(topics.get(topic).topicId().toString()))
            .isPresent();
  }

  /** Returns the retention settings of a topic that a restore has turned off. */
  Suspension suspensionOf(String topic) {
    return ledger
        .get(BackupLedger.holdKey(topic))
        .filter(hold -> !isGone(topic))
        .map(hold -> new Suspension(BackupLedger.originalsOfHold(hold), mayResume(topic)))
        .orElse(Suspension.NONE);
  }

  private boolean mayResume(String topic) {
    return restores.isEmpty()
        && !isLedgerOffline
        && !isUnfinished(topic)
        && pendingRecovery().isEmpty();
  }

  /** Returns the topics, declared or not, whose retention is suspended by a removed restore. */
  List<String> topicsToResume() {
    return ledger.entriesBelow(BackupLedger.holdKey("")).keySet().stream()
        .filter(topic -> suspensionOf(topic).mayEnd())
        .collect(Collectors.toList());
  }

  /** Records that the retention of the given topics has resumed. */
  void endSuspensions(List<String> resumed, Log log)
      throws ExecutionException, InterruptedException {
    Map<String, String> updates = new HashMap<>();
    resumed.forEach(topic -> updates.put(BackupLedger.holdKey(topic), null));
    ledger.write(updates);
    resumed.forEach(
        topic -> log.printLine("topic " + topic + ": resume retention after the restore"));
  }

  /**
   * Forgets restored topics that were deleted. Also forgets the backups of topics that are declared
   * absent, so that they can be declared again, and keeps the backups of vanished topics from
   * expiring.
   */
  public void updateLedger(Admin admin) throws ExecutionException, InterruptedException {
    if (isLedgerOffline) {
      return;
    }
    Map<String, String> updates = new HashMap<>();
    for (String topic : ledger.entriesBelow(BackupLedger.holdKey("")).keySet()) {
      if (pendingRestoreOf(topic).isEmpty()
          && isGone(topic)
          && (topics.containsKey(topic) || isMissingOnController(admin, topic))) {
        updates.put(BackupLedger.holdKey(topic), null);
        updates.put(RestoredTopic.key(topic), null);
      }
    }
    for (Item topic : state.itemsOfKind("topic")) {
      String key = BackupLedger.topicKey(topic.name());
      if (ledger.get(key).isEmpty()) {
        continue;
      }
      if (topic.isAbsent()) {
        updates.put(key, null);
      } else if (hasVanished(topic.name())
          && !ledger.get(key).get().equals(BackupLedger.NEVER_EXPIRES)) {
        updates.put(key, BackupLedger.NEVER_EXPIRES);
      }
    }
    ledger.write(updates);
  }

  /** A lagging broker does not list a topic that a restore has just created. */
  private static boolean isMissingOnController(Admin admin, String topic)
      throws InterruptedException {
    try {
      admin
          .createTopics(
              List.of(new NewTopic(topic, 1, (short) 1)),
              new CreateTopicsOptions().validateOnly(true))
          .all()
          .get();
      return true;
    } catch (ExecutionException e) {
      return false; // The topic exists, or the next pass checks again.
    }
  }
}
