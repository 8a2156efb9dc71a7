package io.github.kafkak3s.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Queries a cluster, and formats the results like Kafka's command-line tools. */
final class Answers {
  private static final String MIN_ISR = "min.insync.replicas";

  /** The timeout for a broker that has just failed. Healthy brokers respond immediately. */
  private static final DescribeConfigsOptions PATIENCE =
      new DescribeConfigsOptions().timeoutMs(5_000);

  private final Admin admin;

  Answers(Admin admin) {
    this.admin = admin;
  }

  /** Returns the quorum as {@code kafka-metadata-quorum describe --status} prints it. */
  String quorum() throws Exception {
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    String voters = quorum.voters().stream()
        .map(voter -> Integer.toString(voter.replicaId()))
        .collect(Collectors.joining(","));
    return "LeaderId: " + quorum.leaderId() + "\nCurrentVoters: [" + voters + "]\n";
  }

  /** Returns the partitions as {@code kafka-topics --describe} prints them. */
  String topics() throws Exception {
    Collection<String> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    Map<String, KafkaFuture<Config>> configs = new TreeMap<>();
    admin
        .describeConfigs(names.stream()
            .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
            .collect(Collectors.toList()))
        .values()
        .forEach((topic, config) -> configs.put(topic.name(), config));
    Map<String, TopicDescription> topics = existing(admin.describeTopics(names).topicNameValues());
    Map<String, Config> options = existing(configs);
    StringBuilder text = new StringBuilder();
    topics.forEach((name, topic) -> {
      if (options.containsKey(name)) {
        text.append("Topic: ")
            .append(name)
            .append("\tConfigs: ")
            .append(MIN_ISR)
            .append('=');
        text.append(options.get(name).get(MIN_ISR).value()).append('\n');
      }
      for (TopicPartitionInfo partition : topic.partitions()) {
        text.append("\tTopic: ").append(name);
        text.append("\tPartition: ").append(partition.partition());
        text.append("\tLeader: ");
        text.append(partition.leader() == null ? "none" : partition.leader().idString());
        text.append("\tReplicas: ").append(ids(partition.replicas()));
        text.append("\tIsr: ").append(ids(partition.isr()));
        text.append("\tElr: ").append(eligible(partition)).append('\n');
      }
    });
    return text.toString();
  }

  /**
   * Returns the results for the topics that still exist; a topic may be deleted after the listing.
   */
  private static <T> Map<String, T> existing(Map<String, KafkaFuture<T>> answers)
      throws ExecutionException, InterruptedException {
    Map<String, T> existing = new TreeMap<>();
    for (Map.Entry<String, KafkaFuture<T>> answer : answers.entrySet()) {
      try {
        existing.put(answer.getKey(), answer.getValue().get());
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
      }
    }
    return existing;
  }

  /** Returns no eligible leader replicas with clients older than 3.8, which lack that API. */
  private static String eligible(TopicPartitionInfo partition) {
    try {
      return partition.elr() == null ? "" : ids(partition.elr());
    } catch (NoSuchMethodError e) {
      return "";
    }
  }

  private static String ids(List<Node> nodes) {
    return nodes.stream().map(Node::idString).collect(Collectors.joining(","));
  }

  /**
   * Returns the dynamic configs as {@code kafka-configs --describe --entity-type brokers} prints
   * them. Brokers that are down are omitted, because only a broker can report its own configs.
   */
  String options() throws Exception {
    List<String> brokers = new ArrayList<>(List.of(""));
    admin.describeCluster().nodes().get().forEach(node -> brokers.add(node.idString()));
    Map<String, KafkaFuture<Config>> answers = new TreeMap<>();
    for (String broker : brokers) {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
      answers.put(
          broker, admin.describeConfigs(List.of(resource), PATIENCE).values().get(resource));
    }
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, KafkaFuture<Config>> answer : answers.entrySet()) {
      boolean isDefault = answer.getKey().isEmpty();
      ConfigSource source = isDefault
          ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
          : ConfigSource.DYNAMIC_BROKER_CONFIG;
      text.append(
          isDefault
              ? "Default configs for brokers in the cluster are:\n"
              : "Dynamic configs for broker " + answer.getKey() + " are:\n");
      for (ConfigEntry entry : entries(answer.getValue())) {
        if (entry.source() == source && !entry.isSensitive()) {
          text.append("  ").append(entry.name()).append('=').append(entry.value());
          text.append(" sensitive=false synonyms={}\n");
        }
      }
    }
    return text.toString();
  }

  private static Collection<ConfigEntry> entries(KafkaFuture<Config> config)
      throws InterruptedException {
    try {
      return config.get().entries();
    } catch (ExecutionException e) {
      return List.of();
    }
  }
}
