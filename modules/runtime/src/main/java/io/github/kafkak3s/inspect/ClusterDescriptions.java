package io.github.kafkak3s.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Queries a cluster, and formats the results like Kafka's command-line tools. */
final class ClusterDescriptions {
  private static final String MIN_ISR = "min.insync.replicas";

  /**
   * The timeout for requests that may go to a broker that has just failed. It can be short, because
   * healthy brokers respond immediately.
   */
  private static final int SHORT_TIMEOUT_MILLIS = 5_000;

  /**
   * Limits each DescribeConfigs request, because Kafka returns every property of each topic and a
   * single response for all topics could fill the heap.
   */
  private static final int TOPICS_PER_REQUEST = 200;

  private final Admin admin;

  ClusterDescriptions(Admin admin) {
    this.admin = admin;
  }

  /** Returns the quorum as {@code kafka-metadata-quorum describe --status} prints it. */
  String describeQuorum() throws Exception {
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    String voters = quorum.voters().stream()
        .map(voter -> Integer.toString(voter.replicaId()))
        .collect(Collectors.joining(","));
    return "LeaderId: " + quorum.leaderId() + "\nCurrentVoters: [" + voters + "]\n";
  }

  /** Returns the partitions as {@code kafka-topics --describe} prints them. */
  String describeTopics() throws Exception {
    Collection<String> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments =
        admin.listPartitionReassignments().reassignments();
    Map<String, TopicDescription> topics =
        resultsOfExistingTopics(admin.describeTopics(names).topicNameValues());
    Map<String, String> options = describeConfigOverrides(List.copyOf(names));
    // Ignore a failure to list reassignments, which needs the active controller. The partitions are
    // still printed, which shows that the broker itself responds.
    Map<TopicPartition, PartitionReassignment> moving =
        resultOrEmpty(reassignments).orElse(Map.of());
    StringBuilder text = new StringBuilder(topics.isEmpty() ? "The cluster has no topics.\n" : "");
    topics.forEach((name, topic) -> {
      if (options.containsKey(name)) {
        text.append("Topic: ").append(name);
        text.append("\tConfigs: ").append(options.get(name)).append('\n');
      }
      for (TopicPartitionInfo partition : topic.partitions()) {
        text.append("\tTopic: ").append(name);
        text.append("\tPartition: ").append(partition.partition());
        text.append("\tLeader: ");
        text.append(partition.leader() == null ? "none" : partition.leader().idString());
        text.append("\tReplicas: ").append(formatBrokerIds(partition.replicas()));
        text.append("\tIsr: ").append(formatBrokerIds(partition.isr()));
        PartitionReassignment move = moving.get(new TopicPartition(name, partition.partition()));
        if (move != null) {
          text.append("\tAdding Replicas: ")
              .append(formatBrokerIds(partition, move.addingReplicas()));
          text.append("\tRemoving Replicas: ")
              .append(formatBrokerIds(partition, move.removingReplicas()));
        }
        text.append("\tElr: ").append(formatEligibleLeaders(partition)).append('\n');
      }
    });
    return text.toString();
  }

  /** Returns the formatted config overrides of each topic. */
  private Map<String, String> describeConfigOverrides(List<String> topics)
      throws ExecutionException, InterruptedException {
    Map<String, String> overrides = new TreeMap<>();
    for (int start = 0; start < topics.size(); start += TOPICS_PER_REQUEST) {
      Map<String, KafkaFuture<String>> results = new TreeMap<>();
      admin
          .describeConfigs(topics.stream()
              .skip(start)
              .limit(TOPICS_PER_REQUEST)
              .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
              .collect(Collectors.toList()))
          .values()
          .forEach((topic, config) -> results.put(
              topic.name(), config.thenApply(ClusterDescriptions::formatConfigOverrides)));
      overrides.putAll(resultsOfExistingTopics(results));
    }
    return overrides;
  }

  /**
   * Returns the result of each per-topic request, skipping topics that were deleted after they were
   * listed.
   */
  private static <T> Map<String, T> resultsOfExistingTopics(Map<String, KafkaFuture<T>> futures)
      throws ExecutionException, InterruptedException {
    Map<String, T> existing = new TreeMap<>();
    for (Map.Entry<String, KafkaFuture<T>> answer : futures.entrySet()) {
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

  /**
   * Returns the ids of a partition's eligible leader replicas. The result is empty with Kafka
   * clients older than 3.8, which lack that API.
   */
  private static String formatEligibleLeaders(TopicPartitionInfo partition) {
    try {
      return partition.elr() == null ? "" : formatBrokerIds(partition.elr());
    } catch (NoSuchMethodError e) {
      return "";
    }
  }

  /**
   * Returns the configs that are overridden on a topic, plus {@code min.insync.replicas} even if
   * the topic inherits it.
   */
  private static String formatConfigOverrides(Config config) {
    return config.entries().stream()
        .filter(entry ->
            entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG || entry.name().equals(MIN_ISR))
        .map(entry -> entry.name() + "=" + entry.value())
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the given broker ids as a comma-separated list. Brokers that are not replicas of the
   * partition are omitted, because the controller's metadata may be newer than the broker's.
   */
  private static String formatBrokerIds(TopicPartitionInfo partition, List<Integer> brokers) {
    return formatBrokerIds(partition.replicas().stream()
        .filter(node -> brokers.contains(node.id()))
        .collect(Collectors.toList()));
  }

  private static String formatBrokerIds(List<Node> nodes) {
    return nodes.stream().map(Node::idString).collect(Collectors.joining(","));
  }

  /**
   * Returns the dynamic configs as {@code kafka-configs --describe --entity-type brokers} prints
   * them. Brokers that are down are omitted, because only a broker can report its own configs.
   */
  String describeDynamicConfigs() throws Exception {
    List<String> brokers = new ArrayList<>(List.of(""));
    admin.describeCluster().nodes().get().forEach(node -> brokers.add(node.idString()));
    Map<String, KafkaFuture<Config>> answers = new TreeMap<>();
    for (String broker : brokers) {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
      answers.put(
          broker,
          admin
              .describeConfigs(
                  List.of(resource), new DescribeConfigsOptions().timeoutMs(SHORT_TIMEOUT_MILLIS))
              .values()
              .get(resource));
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
      for (ConfigEntry entry :
          resultOrEmpty(answer.getValue()).map(Config::entries).orElse(List.of())) {
        if (entry.source() == source && !entry.isSensitive()) {
          text.append("  ").append(entry.name()).append('=').append(entry.value());
          text.append(" sensitive=false synonyms={}\n");
        }
      }
    }
    return text.toString();
  }

  /**
   * Returns the brokers as {@code kafka-cluster list-endpoints --include-fenced-brokers} prints
   * them.
   */
  String describeBrokers() throws Exception {
    Collection<Node> running = admin.describeCluster().nodes().get();
    Set<Integer> unfenced = running.stream().map(Node::id).collect(Collectors.toSet());
    StringBuilder text = new StringBuilder();
    for (Node node : listRegisteredBrokers().orElse(running)) {
      text.append(String.join(
          " ",
          node.idString(),
          node.host(),
          Integer.toString(node.port()),
          node.rack(),
          unfenced.contains(node.id()) ? "unfenced" : "fenced",
          "broker\n"));
    }
    return text.toString();
  }

  /**
   * Returns both the running and the fenced brokers. Returns empty before Kafka 4.0, which cannot
   * list fenced brokers.
   */
  private Optional<Collection<Node>> listRegisteredBrokers() throws InterruptedException {
    DescribeClusterOptions options = new DescribeClusterOptions();
    try {
      DescribeClusterOptions.class
          .getMethod("includeFencedBrokers", boolean.class)
          .invoke(options, true);
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
    return resultOrEmpty(admin.describeCluster(options).nodes());
  }

  /**
   * Returns the working disks of the running brokers as {@code kafka-log-dirs --describe} prints
   * them, with the size and the free space of each disk instead of its path.
   */
  String describeLogDirs() throws Exception {
    List<Integer> ids =
        admin.describeCluster().nodes().get().stream().map(Node::id).collect(Collectors.toList());
    Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = admin
        .describeLogDirs(ids, new DescribeLogDirsOptions().timeoutMs(SHORT_TIMEOUT_MILLIS))
        .descriptions();
    StringJoiner brokers = new StringJoiner(",", "{\"brokers\":[", "]}\n");
    for (int id : ids) {
      resultOrEmpty(answers.get(id))
          .ifPresent(disks -> brokers.add(disks.values().stream()
              .filter(disk -> disk.error() == null)
              .map(ClusterDescriptions::toJson)
              .collect(Collectors.joining(",", "{\"broker\":" + id + ",\"logDirs\":[", "]}"))));
    }
    return brokers.toString();
  }

  private static String toJson(LogDirDescription disk) {
    String start = "{\"totalBytes\":" + disk.totalBytes().orElse(0) + ",\"usableBytes\":"
        + disk.usableBytes().orElse(0) + ",\"partitions\":[";
    return disk.replicaInfos().entrySet().stream()
        .map(replica -> "{\"partition\":\"" + replica.getKey() + "\",\"size\":"
            + replica.getValue().size() + "}")
        .collect(Collectors.joining(",", start, "]}"));
  }

  /** Returns the result of an optional query, or empty if the query failed. */
  private static <T> Optional<T> resultOrEmpty(KafkaFuture<T> query) throws InterruptedException {
    try {
      return Optional.of(query.get());
    } catch (ExecutionException e) {
      return Optional.empty();
    }
  }
}
