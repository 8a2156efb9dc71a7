package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.TopicConfigQuery;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/**
 * Makes the brokers sync the ledger and the group offsets that a restore writes, even if the
 * cluster does not sync by default. The ledger stays synced, because it has few writes.
 */
final class SyncedWrites {
  private static final String FLUSH_MESSAGES = TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
  private static final String OFFSETS_TOPIC = Topic.GROUP_METADATA_TOPIC_NAME;

  /** The ledger key that is present while a restore has overridden the offsets topic's config. */
  private static final String OVERRIDE_KEY = "v1/synced-offsets";

  private final Admin admin;
  private final Properties client;
  private final BackupLedger ledger;
  private final DynamicConfigs configs;

  SyncedWrites(Admin admin, BackupLedger ledger) {
    this.admin = admin;
    this.client = ledger.clientConfig();
    this.ledger = ledger;
    this.configs = new DynamicConfigs(admin);
  }

  void syncLedger() throws IOException, ExecutionException, InterruptedException {
    if (!isSynced(BackupLedger.TOPIC)) {
      enableSync(BackupLedger.TOPIC);
    }
  }

  /** Syncs offset commits until {@link #stopSyncingOffsets}. The offsets topic must exist. */
  void startSyncingOffsets() throws IOException, ExecutionException, InterruptedException {
    if (!isSynced(OFFSETS_TOPIC)) {
      ledger.write(OVERRIDE_KEY, "");
      enableSync(OFFSETS_TOPIC);
    }
  }

  /** Removes the override of this restore, or of an interrupted restore. */
  void stopSyncingOffsets() throws ExecutionException, InterruptedException {
    if (ledger.get(OVERRIDE_KEY).isPresent()) {
      configs.delete(DynamicConfigs.topicResource(OFFSETS_TOPIC), FLUSH_MESSAGES);
      ledger.write(OVERRIDE_KEY, null);
    }
  }

  private void enableSync(String topic)
      throws IOException, ExecutionException, InterruptedException {
    configs.set(DynamicConfigs.topicResource(topic), FLUSH_MESSAGES, "1");
    while (!isSynced(topic)) {
      Thread.sleep(Requests.POLL_MILLIS);
    }
  }

  /** Returns whether every running broker syncs each append to a topic. */
  private boolean isSynced(String topic)
      throws IOException, ExecutionException, InterruptedException {
    for (Node broker : admin.describeCluster().nodes().get()) {
      try (BrokerChannel channel = new BrokerChannel(broker, client)) {
        if (!TopicConfigQuery.syncsEveryAppend(
            TopicConfigQuery.fetchEffectiveConfig(channel, topic))) {
          return false;
        }
      }
    }
    return true;
  }
}
