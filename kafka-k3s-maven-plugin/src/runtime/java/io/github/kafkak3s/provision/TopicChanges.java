package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.Changes.Stage;
import io.github.kafkak3s.provision.DesiredState.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the declared topics with those of the cluster. Partitions and replicas that are not
 * declared are the cluster's defaults when the topic is created, and are not compared later.
 */
final class TopicChanges {
  private static final String PARTITIONS = "partitions";
  private static final String REPLICAS = "replicas";
  private static final String MIN_ISR = "min.insync.replicas";

  private final Admin admin;
  private final Changes changes;
  private final Map<String, Integer> lacking;
  private final String minIsr;

  /**
   * Makes a comparison.
   *
   * @param lacking the topics that will get more replicas, and how many they have
   * @param minIsr the cluster's default of {@code min.insync.replicas}
   */
  TopicChanges(Admin admin, Changes changes, Map<String, Integer> lacking, String minIsr) {
    this.admin = admin;
    this.changes = changes;
    this.lacking = lacking;
    this.minIsr = minIsr;
  }

  void compare(List<Item> declared) throws ExecutionException, InterruptedException {
    Set<String> names = new TreeSet<>();
    declared.forEach(topic -> names.add(topic.name()));
    names.retainAll(admin.listTopics().names().get());
    Map<String, TopicDescription> topics =
        admin.describeTopics(names).allTopicNames().get();
    List<ConfigResource> resources = new ArrayList<>();
    names.forEach(name -> resources.add(resource(name)));
    Map<ConfigResource, Config> configs = admin.describeConfigs(resources).all().get();
    for (Item topic : declared) {
      String name = topic.name();
      if (!topics.containsKey(name)) {
        if (!topic.isAbsent()) {
          create(topic);
        }
      } else if (topic.isAbsent()) {
        changes.add(
            Stage.RESTRICT,
            "delete topic " + name,
            () -> admin.deleteTopics(List.of(name)).all());
      } else {
        Map<String, String> have =
            OptionChanges.set(configs.get(resource(name)), ConfigSource.DYNAMIC_TOPIC_CONFIG);
        compare(topics.get(name), topic.options(), have);
      }
    }
  }

  private void create(Item topic) {
    Map<String, String> options = topic.options();
    Optional<Integer> partitions =
        Optional.ofNullable(options.remove(PARTITIONS)).map(Integer::valueOf);
    Optional<Short> replicas = Optional.ofNullable(options.remove(REPLICAS)).map(Short::valueOf);
    NewTopic created = new NewTopic(topic.name(), partitions, replicas).configs(options);
    changes.add(
        Stage.SET, "create " + topic, () -> admin.createTopics(List.of(created)).all());
  }

  private void compare(TopicDescription topic, Map<String, String> want, Map<String, String> have)
      throws ExecutionException, InterruptedException {
    String name = topic.name();
    int now = topic.partitions().size();
    int partitions = Integer.parseInt(want.getOrDefault(PARTITIONS, Integer.toString(now)));
    if (partitions < now) {
      changes.refuse("Topic " + name + " has " + now + " partitions, but " + partitions
          + (partitions == 1 ? " is" : " are") + " declared. Kafka cannot remove partitions. Set"
          + " partitions: " + now + ", or create a topic with another name and copy the records.");
    } else if (partitions > now) {
      changes.add(
          Stage.SET,
          "topic " + name + ": " + partitions + " partitions (was " + now + ")",
          () -> admin
              .createPartitions(Map.of(name, NewPartitions.increaseTo(partitions)))
              .all());
    }
    if (want.containsKey(REPLICAS)) {
      compareReplicas(topic, Integer.parseInt(want.get(REPLICAS)));
    }
    want.remove(PARTITIONS);
    want.remove(REPLICAS);
    int replicas = lacking.getOrDefault(name, Integer.MAX_VALUE);
    if (Integer.parseInt(want.getOrDefault(MIN_ISR, minIsr)) > replicas) {
      // A replica counts as soon as it is being copied: writes would wait for the whole copy.
      want.put(MIN_ISR, Integer.toString(replicas));
    }
    // Set for the time of a reassignment, by the tool that runs it.
    have.keySet().removeIf(key -> key.endsWith(".throttled.replicas") && !want.containsKey(key));
    new OptionChanges(admin, changes).compare(resource(name), "topic " + name, want, have);
  }

  private void compareReplicas(TopicDescription topic, int replicas)
      throws ExecutionException, InterruptedException {
    for (TopicPartitionInfo partition : topic.partitions()) {
      int now = partition.replicas().size();
      if (now > replicas && now - leaving(topic.name(), partition.partition()) > replicas) {
        changes.refuse("Topic " + topic.name() + " has the replication factor " + now + ", but "
            + replicas + " is declared. Remove replicas first, with"
            + " kafka-reassign-partitions, or set replicationFactor: " + now + ".");
        return;
      }
    }
  }

  /** Returns how many replicas of a partition a reassignment that runs is about to remove. */
  private int leaving(String topic, int partition) throws ExecutionException, InterruptedException {
    TopicPartition key = new TopicPartition(topic, partition);
    PartitionReassignment running =
        admin.listPartitionReassignments(Set.of(key)).reassignments().get().get(key);
    return running == null ? 0 : running.removingReplicas().size();
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }
}
