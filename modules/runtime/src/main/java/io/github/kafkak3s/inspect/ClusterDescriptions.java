package io.github.kafkak3s.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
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

/** Queries a cluster, and returns the results as trees of maps and lists. */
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
  private static final int TOPICS_PER_REQUEST = 1_000;

  private static final PartitionReassignment NOT_MOVING =
      new PartitionReassignment(List.of(), List.of(), List.of());

  private final Admin admin;

  ClusterDescriptions(Admin admin) {
    this.admin = admin;
  }

  Object describeQuorum() throws ExecutionException, InterruptedException {
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    return Map.of(
        "leader",
        quorum.leaderId(),
        "voters",
        quorum.voters().stream()
            .map(QuorumInfo.ReplicaState::replicaId)
            .collect(Collectors.toList()));
  }

  Object describeFeatures() throws ExecutionException, InterruptedException {
    // Connect first, because the first TLS handshake on a busy CPU can use up the short timeout.
    runningBrokers();
    return admin
        .describeFeatures(new DescribeFeaturesOptions().timeoutMs(SHORT_TIMEOUT_MILLIS))
        .featureMetadata()
        .get()
        .finalizedFeatures()
        .entrySet()
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().maxVersionLevel()));
  }

  Object describeTopics() throws ExecutionException, InterruptedException {
    Collection<String> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments =
        admin.listPartitionReassignments().reassignments();
    Map<String, TopicDescription> descriptions =
        resultsOfExistingTopics(admin.describeTopics(names).topicNameValues());
    Map<String, Map<String, Object>> topics = describeTopicConfigs(descriptions.keySet());
    // Ignore a failure to list reassignments, which needs the active controller. The partitions are
    // still returned, which shows that the broker itself responds.
    Map<TopicPartition, PartitionReassignment> moving =
        resultOrEmpty(reassignments).orElse(Map.of());
    topics.forEach((name, topic) -> {
      topic.put("name", name);
      topic.put(
          "partitions",
          descriptions.get(name).partitions().stream()
              .map(each -> describePartition(
                  each,
                  moving.getOrDefault(new TopicPartition(name, each.partition()), NOT_MOVING)))
              .collect(Collectors.toList()));
    });
    return topics.values();
  }

  private static Object describePartition(
      TopicPartitionInfo partition, PartitionReassignment move) {
    List<Integer> replicas = ids(partition.replicas());
    // The reassignment comes from the controller, whose metadata may be newer than the broker's.
    List<Integer> adding =
        replicas.stream().filter(move.addingReplicas()::contains).collect(Collectors.toList());
    List<Integer> removing =
        replicas.stream().filter(move.removingReplicas()::contains).collect(Collectors.toList());
    return Map.of(
        "id",
        partition.partition(),
        "leader",
        partition.leader() == null ? -1 : partition.leader().id(),
        "replicas",
        replicas,
        "isr",
        ids(partition.isr()),
        "elr",
        eligibleLeaders(partition),
        "adding",
        adding,
        "removing",
        removing);
  }

  /** Returns no replicas with Kafka clients older than 3.8, which lack that API. */
  private static List<Integer> eligibleLeaders(TopicPartitionInfo partition) {
    try {
      return partition.elr() == null ? List.of() : ids(partition.elr());
    } catch (NoSuchMethodError e) {
      return List.of();
    }
  }

  private Map<String, Map<String, Object>> describeTopicConfigs(Collection<String> topics)
      throws ExecutionException, InterruptedException {
    Map<String, Map<String, Object>> configs = new TreeMap<>();
    for (int start = 0; start < topics.size(); start += TOPICS_PER_REQUEST) {
      List<ConfigResource> batch = topics.stream()
          .skip(start)
          .limit(TOPICS_PER_REQUEST)
          .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
          .collect(Collectors.toList());
      Map<String, KafkaFuture<Map<String, Object>>> results = new TreeMap<>();
      admin
          .describeConfigs(batch)
          .values()
          .forEach((topic, config) -> results.put(
              topic.name(), config.thenApply(ClusterDescriptions::describeTopicConfig)));
      configs.putAll(resultsOfExistingTopics(results));
    }
    return configs;
  }

  /**
   * Returns a mutable map with a topic's overrides and its effective {@code min.insync.replicas}.
   */
  private static Map<String, Object> describeTopicConfig(Config config) {
    return new TreeMap<>(Map.of(
        "config",
        valuesFrom(ConfigSource.DYNAMIC_TOPIC_CONFIG, config),
        "minIsr",
        config.get(MIN_ISR).value()));
  }

  private static Map<String, String> valuesFrom(ConfigSource source, Config config) {
    Map<String, String> values = new TreeMap<>();
    config.entries().stream()
        .filter(entry -> entry.source() == source && !entry.isSensitive() && entry.value() != null)
        .forEach(entry -> values.put(entry.name(), entry.value()));
    return values;
  }

  /**
   * Returns the dynamic broker configs. The broker of a cluster-wide default is an empty string.
   * Brokers that are down are omitted, because only a broker can report its own configs.
   */
  Object describeDynamicConfigs() throws ExecutionException, InterruptedException {
    List<String> brokers = new ArrayList<>(List.of(""));
    runningBrokers().forEach(node -> brokers.add(node.idString()));
    DescribeConfigsOptions options = new DescribeConfigsOptions().timeoutMs(SHORT_TIMEOUT_MILLIS);
    Map<String, KafkaFuture<Config>> answers = new TreeMap<>();
    for (String broker : brokers) {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
      answers.put(
          broker, admin.describeConfigs(List.of(resource), options).values().get(resource));
    }
    List<Object> settings = new ArrayList<>();
    for (String broker : answers.keySet()) {
      ConfigSource source = broker.isEmpty()
          ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
          : ConfigSource.DYNAMIC_BROKER_CONFIG;
      Optional<Config> config = resultOrEmpty(answers.get(broker));
      if (config.isEmpty()) {
        settings.add(unanswered(broker));
        continue;
      }
      valuesFrom(source, config.get())
          .forEach((name, value) ->
              settings.add(Map.of("broker", broker, "name", name, "value", value)));
    }
    return settings;
  }

  Object describeBrokers() throws ExecutionException, InterruptedException {
    Collection<Node> running = runningBrokers();
    return listRegisteredBrokers().orElse(running).stream()
        .map(node -> Map.of(
            "id",
            node.id(),
            "rack",
            node.hasRack() ? node.rack() : "",
            "fenced",
            !ids(running).contains(node.id())))
        .collect(Collectors.toList());
  }

  /** Returns the working disks of the running brokers. */
  Object describeLogDirs() throws ExecutionException, InterruptedException {
    List<Integer> ids = ids(runningBrokers());
    Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = admin
        .describeLogDirs(ids, new DescribeLogDirsOptions().timeoutMs(SHORT_TIMEOUT_MILLIS))
        .descriptions();
    List<Object> brokers = new ArrayList<>();
    for (int id : ids) {
      brokers.add(resultOrEmpty(answers.get(id))
          .<Object>map(disks -> Map.of("broker", id, "disks", describeDisks(disks.values())))
          .orElse(unanswered(Integer.toString(id))));
    }
    return brokers;
  }

  /** Returns the item that marks a section as incomplete, because a running broker is missing. */
  private static Object unanswered(String broker) {
    return Map.of("unanswered", broker);
  }

  private static List<Object> describeDisks(Collection<LogDirDescription> disks) {
    List<Object> working = new ArrayList<>();
    for (LogDirDescription disk : disks) {
      if (disk.error() == null) {
        Map<String, Long> sizes = new TreeMap<>();
        disk.replicaInfos()
            .forEach((partition, replica) -> sizes.put(partition.toString(), replica.size()));
        working.add(Map.of(
            "totalBytes",
            disk.totalBytes().orElse(0),
            "usableBytes",
            disk.usableBytes().orElse(0),
            "replicas",
            sizes));
      }
    }
    return working;
  }

  private Collection<Node> runningBrokers() throws ExecutionException, InterruptedException {
    return admin.describeCluster().nodes().get();
  }

  private static List<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).collect(Collectors.toList());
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

  /** Returns the result of an optional query, or empty if the query failed. */
  private static <T> Optional<T> resultOrEmpty(KafkaFuture<T> query) throws InterruptedException {
    try {
      return Optional.of(query.get());
    } catch (ExecutionException e) {
      return Optional.empty();
    }
  }
}
