package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;

/**
 * Keeps the provisioner from interfering with a restore, and from creating empty topics in place of
 * topics that can be restored. An instance is a snapshot of the topic names and of the
 * {@link BackupLedger}.
 */
final class BackupGuard {
  private final DesiredState state;
  private final BackupLedger ledger;
  private final Set<String> existingTopics;
  private final Map<String, String> entries;

  private BackupGuard(
      DesiredState state,
      BackupLedger ledger,
      Set<String> existingTopics,
      Map<String, String> entries) {
    this.state = state;
    this.ledger = ledger;
    this.existingTopics = existingTopics;
    this.entries = entries;
  }

  static BackupGuard read(Admin admin, DesiredState state, Properties client)
      throws ExecutionException, InterruptedException {
    Map<String, Object> config = new HashMap<>();
    client.stringPropertyNames().forEach(name -> config.put(name, client.getProperty(name)));
    BackupLedger ledger = new BackupLedger(config);
    // List the topics first. A restore writes a topic's hold before it creates the topic, so the
    // ledger then has the hold of every listed topic.
    Set<String> topics = admin.listTopics().names().get();
    return new BackupGuard(
        state, ledger, topics, topics.contains(BackupLedger.TOPIC) ? ledger.read() : Map.of());
  }

  /** Returns why topics and users must not be created yet, or empty if they may be. */
  Optional<String> reasonToWait(Admin admin) throws ExecutionException, InterruptedException {
    for (Item restore : state.itemsOfKind("restore")) {
      if (!entries.containsKey(BackupLedger.restoreKey(restore.name()))) {
        return Optional.of("waiting until the restore in kafka.yaml is complete");
      }
    }
    String history = entries.get(BackupLedger.HISTORY_KEY);
    if (!state.hasItem("history", "guarded") || BackupLedger.OWN_HISTORY.equals(history)) {
      return Optional.empty();
    }
    if (history != null) {
      return Optional.of("waiting for a restore, because the repository has backups of an earlier"
          + " cluster: " + BackupLedger.restorePointOf(history));
    }
    // Only a new cluster waits for the verdict, so that an unreachable repository cannot stop a
    // cluster that still has its data.
    return isNewCluster(admin)
        ? Optional.of("waiting until the backup repository has been checked for backups of an"
            + " earlier cluster")
        : Optional.empty();
  }

  /**
   * Returns whether the cluster shows no trace of earlier use. If topics are declared, undeclared
   * topics prove nothing, because applications such as Kafka Streams create their own topics as
   * soon as the brokers run.
   */
  private boolean isNewCluster(Admin admin) throws ExecutionException, InterruptedException {
    List<Item> declared = state.itemsOfKind("topic");
    declared.removeIf(Item::isAbsent);
    boolean hasTopics = declared.isEmpty()
        ? existingTopics.stream().anyMatch(topic -> !topic.startsWith("__"))
        : declared.stream().map(Item::name).anyMatch(existingTopics::contains);
    return !hasTopics
        && entries.keySet().stream().noneMatch(key -> key.startsWith(BackupLedger.TOPIC_KEY_PREFIX))
        && (state.itemsOfKind("allow").isEmpty()
            || admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty());
  }

  /** Returns the declared topics that exist and whose configs no restore has overridden. */
  List<Item> existingTopicsWithoutHold() {
    List<Item> topics = state.itemsOfKind("topic");
    topics.removeIf(topic -> !existingTopics.contains(topic.name())
        || entries.containsKey(BackupLedger.holdKey(topic.name())));
    return topics;
  }

  /** Returns the names of a topic's configs that a restore has overridden. */
  Set<String> heldConfigs(String topic) {
    String hold = entries.get(BackupLedger.holdKey(topic));
    return hold == null ? Set.of() : BackupLedger.originalsOfHold(hold).keySet();
  }

  /**
   * Ends the holds of restores that kafka.yaml no longer requests. An undeclared topic gets its
   * original configs back. A declared topic is left to the comparison with its declaration.
   */
  void releaseHolds(Admin admin, Log log) throws ExecutionException, InterruptedException {
    Map<String, String> tombstones = new HashMap<>();
    for (Map.Entry<String, String> entry : entries.entrySet()) {
      if (!entry.getKey().startsWith(BackupLedger.HOLD_KEY_PREFIX)
          || state.hasItem("restore", BackupLedger.restoreIdOfHold(entry.getValue()))) {
        continue;
      }
      String topic = entry.getKey().substring(BackupLedger.HOLD_KEY_PREFIX.length());
      if (existingTopics.contains(topic) && !state.hasItem("topic", topic)) {
        Map<String, String> originals = BackupLedger.originalsOfHold(entry.getValue());
        originals.replaceAll((name, value) -> value.isEmpty() ? null : value);
        new DynamicConfigs(admin).alter(DynamicConfigs.topicResource(topic), originals);
        log.printLine("topic " + topic + ": resume retention after the restore");
      }
      tombstones.put(entry.getKey(), null);
    }
    if (!tombstones.isEmpty()) {
      ledger.write(tombstones);
    }
  }

  /**
   * Returns the declared topics, excluding topics that have a backup but no longer exist in the
   * cluster. Reports each excluded topic as a refused change.
   */
  List<Item> excludeMissingTopicsWithBackup(ChangeSet changes)
      throws ExecutionException, InterruptedException {
    List<Item> topics = state.itemsOfKind("topic");
    if (state.itemsOfKind("backup").isEmpty()) {
      return topics;
    }
    for (Item topic : List.copyOf(topics)) {
      String key = BackupLedger.topicKey(topic.name());
      if (!entries.containsKey(key)) {
        continue;
      }
      if (topic.isAbsent()) {
        // Forget a deliberately deleted topic, so that it can be declared and created again.
        ledger.write(Collections.singletonMap(key, null));
      } else if (!existingTopics.contains(topic.name())
          && Instant.parse(entries.get(key)).isAfter(Instant.now())) {
        topics.remove(topic);
        changes.recordRefusal(
            "Topic " + topic.name() + " has vanished, and is not created empty because"
                + " it has a backup. Restore it (mvn kafka-k3s:explain -Dpage=backup), or create it"
                + " with kafka-topics to start empty.");
      }
    }
    return topics;
  }
}
