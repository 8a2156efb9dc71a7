package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;

/**
 * Deletes each absent topic once. It records the id that the topic had when the provisioner first
 * looked for it, and only reports a later topic with the same name.
 */
public final class TopicDeletions {
  private static final String NO_TOPIC = "none";

  private final Properties firstIds;

  /**
   * Creates an instance.
   *
   * @param firstIds the recorded ids by topic name, which this instance updates
   */
  public TopicDeletions(Properties firstIds) {
    this.firstIds = firstIds;
  }

  public void compare(Admin admin, ChangeSet changes, DesiredState state)
      throws ExecutionException, InterruptedException {
    Set<String> absent = state.itemsOfKind("topic").stream()
        .filter(Item::isAbsent)
        .map(Item::name)
        .collect(Collectors.toCollection(TreeSet::new));
    firstIds.keySet().retainAll(absent);
    if (absent.isEmpty()) {
      return;
    }
    Map<String, TopicListing> existing = admin.listTopics().namesToListings().get();
    for (String name : absent) {
      if (!existing.containsKey(name)) {
        firstIds.putIfAbsent(name, NO_TOPIC);
        continue;
      }
      Uuid id = existing.get(name).topicId();
      firstIds.putIfAbsent(name, id.toString());
      if (id.toString().equals(firstIds.getProperty(name))) {
        changes.add(
            Subject.topic(name),
            Stage.DELETE,
            "delete topic " + name,
            () -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all());
      } else {
        changes.report(
            Subject.topic(name),
            Code.TOPIC_REAPPEARED,
            "Topic " + name
                + " is declared absent, but has been created again. The next provisioner"
                + " pod will delete it. To keep the topic, remove state: absent. Otherwise stop the"
                + " client that creates it, and delete it with kafka-topics.");
      }
    }
  }
}
