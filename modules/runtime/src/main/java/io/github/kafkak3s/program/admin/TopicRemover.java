package io.github.kafkak3s.program.admin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/**
 * Deletes a topic after removing its config overrides. Otherwise a broker that restarts before its
 * next metadata snapshot can keep the overrides, and apply them to a new topic with the same name.
 */
public final class TopicRemover {
  private final Admin admin;
  private final DynamicConfigs configs;

  public TopicRemover(Admin admin) {
    this.admin = admin;
    this.configs = new DynamicConfigs(admin);
  }

  /**
   * Deletes the topic with the given id, if it exists. If that fails, it gets its overrides back.
   */
  public void delete(String name, Uuid id) throws ExecutionException, InterruptedException {
    ConfigResource topic = DynamicConfigs.topicResource(name);
    Map<String, String> overrides = configs.fetchOverrides(List.of(topic)).get(topic);
    // Kafka does not allow removing the settings that enable tiered storage.
    overrides.keySet().removeIf(property -> property.startsWith("remote."));
    if (overrides.isEmpty()) {
      deleteById(id);
      return;
    }
    // This fails if the cluster forbids deletions, before the topic has lost its retention.
    deleteById(Uuid.randomUuid());
    if (!admin
        .describeTopics(List.of(name))
        .allTopicNames()
        .get()
        .get(name)
        .topicId()
        .equals(id)) {
      return;
    }
    boolean isDeleted = false;
    try {
      removeIfAllowed(topic, overrides.keySet());
      isDeleted = deleteById(id);
    } finally {
      if (!isDeleted) {
        configs.alter(topic, overrides);
      }
    }
  }

  private void removeIfAllowed(ConfigResource topic, Set<String> properties)
      throws ExecutionException, InterruptedException {
    try {
      configs.deleteAll(topic, properties);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof InvalidConfigurationException
          || e.getCause() instanceof PolicyViolationException)) {
        throw e;
      }
    }
  }

  /** Returns false if no topic has the id. */
  private boolean deleteById(Uuid id) throws ExecutionException, InterruptedException {
    try {
      admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all().get();
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicIdException) {
        return false;
      }
      throw e;
    }
  }
}
