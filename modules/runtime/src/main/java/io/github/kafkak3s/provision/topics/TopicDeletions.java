package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.TopicRemover;
import io.github.kafkak3s.program.retention.TopicMemory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Write;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;

/**
 * Deletes each absent topic once. It records the id that the topic had when the provisioner first
 * looked for it, and only reports a later topic with the same name.
 */
public final class TopicDeletions {
  private final Admin admin;
  private final ChangeSet changes;
  private final Map<String, Uuid> permitted = new TreeMap<>();

  /** The timeout of an earlier deletion, which spares the others the same wait. Null if none. */
  private Throwable timeout;

  public TopicDeletions(Admin admin, ChangeSet changes) {
    this.admin = admin;
    this.changes = changes;
  }

  /** Finds the topics to delete, and records their ids. */
  public void compare(DesiredState state, TopicMemory memory)
      throws ExecutionException, InterruptedException {
    List<Item> absent =
        state.itemsOfKind("topic").stream().filter(Item::isAbsent).collect(Collectors.toList());
    if (absent.isEmpty()) {
      return;
    }
    Map<String, TopicListing> existing = admin.listTopics().namesToListings().get();
    for (Item line : absent) {
      String name = line.name();
      TopicListing topic = existing.get(name);
      if (topic == null) {
        memory.recordGone(line);
      } else if (memory.recordFirstId(line, topic.topicId().toString())) {
        permitted.put(name, topic.topicId());
      } else {
        changes.report(
            Subject.topic(name),
            Code.TOPIC_REAPPEARED,
            "Topic " + name
                + " is declared absent, but is not deleted. Either it was created again, or its deletion came with a revert or with an upgrade of the provisioner."
                + " To keep the topic, remove its entry from kafka.yaml. Otherwise stop any"
                + " client that creates it, and delete it with kafka-topics.");
      }
    }
  }

  /** Adds the deletions to the pass. The recorded ids must have been saved. */
  public void addChanges() {
    permitted.forEach((name, id) -> changes.add(
        Subject.topic(name),
        Stage.DELETE,
        "delete topic " + name,
        Write.separate(() -> delete(name, id))));
  }

  private KafkaFuture<Void> delete(String name, Uuid id) {
    KafkaFutureImpl<Void> result = new KafkaFutureImpl<>();
    if (timeout != null) {
      result.completeExceptionally(timeout);
      return result;
    }
    try {
      new TopicRemover(admin).delete(name, id);
      result.complete(null);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TimeoutException) {
        timeout = e.getCause();
      }
      result.completeExceptionally(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      result.completeExceptionally(e);
    }
    return result;
  }
}
