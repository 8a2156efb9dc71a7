package io.github.kafkak3s.brokers.local.child;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Handles the requests that {@link RehearsalClient} receives. */
final class ClientRequests {
  private static final int REQUEST_TIMEOUT_MS = 5_000;
  private static final int RETRY_BACKOFF_MS = 200;

  private final RehearsalClient client;
  private Admin admin;
  private ClusterWatch watch;
  private ClientTraffic traffic;

  ClientRequests(RehearsalClient client) {
    this.client = client;
  }

  /**
   * Handles a request and returns the result rows.
   *
   * @param deadline the request's deadline, in ms since the start of the rehearsal
   */
  List<List<Object>> handleRequest(String verb, List<String> arguments, long deadline)
      throws Exception {
    return switch (verb) {
      case "cluster" -> describeBrokers(deadline);
      case "quorum" -> describeQuorum(deadline);
      case "create" -> List.of(createTopic(arguments, deadline));
      case "control" -> List.of(createProbeTopic(arguments.get(0), deadline));
      case "group" -> List.of(commitAndReadGroupOffset(arguments.get(0), deadline));
      case "transaction" -> List.of(commitTestTransaction(arguments.get(0), deadline));
      case "refusal" ->
        List.of(describeTopicWithClientConfig(arguments.get(0), arguments.get(1), deadline));
      case "traffic" -> startTraffic(arguments);
      case "stop" -> List.of(List.of(traffic().stopProducer(deadline)));
      case "verify" -> traffic().readAllPartitions(deadline);
      default -> throw new IllegalArgumentException(verb);
    };
  }

  private synchronized Admin admin() {
    if (admin == null) {
      // Use a short backoff to detect restarted brokers quickly. The other clients keep the default
      // backoff, as applications do.
      admin =
          Admin.create(client.configWithOverrides("reconnect.backoff.max.ms=" + RETRY_BACKOFF_MS));
      watch = new ClusterWatch(client, admin);
    }
    return admin;
  }

  private synchronized ClientTraffic traffic() {
    if (traffic == null) {
      throw new IllegalStateException("nothing is written yet");
    }
    return traffic;
  }

  private int remainingMillis(long deadline) {
    return (int) Math.max(1, Math.min(REQUEST_TIMEOUT_MS, deadline - client.now()));
  }

  /** Returns a row for each unfenced broker: ID, host, port and connection error, if any. */
  private List<List<Object>> describeBrokers(long deadline) throws Exception {
    List<List<Object>> rows = new ArrayList<>();
    for (Node node : admin()
        .describeCluster(new DescribeClusterOptions().timeoutMs(remainingMillis(deadline)))
        .nodes()
        .get()) {
      rows.add(List.of(node.id(), node.host(), node.port(), connectionError(node)));
    }
    return rows;
  }

  private static String connectionError(Node node) {
    InetSocketAddress address = new InetSocketAddress(node.host(), node.port());
    if (address.isUnresolved()) {
      return "its host name cannot be resolved";
    }
    try (Socket socket = new Socket()) {
      socket.connect(address, 1_000);
      return "";
    } catch (IOException e) {
      return RehearsalClient.describe(e);
    }
  }

  /**
   * Describes the quorum. The first row holds the leader ID. Each further row holds a voter's ID
   * and log end offset, which is -1 if the voter has never fetched.
   */
  private List<List<Object>> describeQuorum(long deadline) throws Exception {
    QuorumInfo quorum = admin()
        .describeMetadataQuorum(
            new DescribeMetadataQuorumOptions().timeoutMs(remainingMillis(deadline)))
        .quorumInfo()
        .get();
    List<List<Object>> rows = new ArrayList<>();
    rows.add(List.of(quorum.leaderId()));
    quorum.voters().forEach(voter -> rows.add(List.of(voter.replicaId(), voter.logEndOffset())));
    return rows;
  }

  /**
   * Creates a topic. The arguments are the name, the partition count, the replication factor (-1
   * for the cluster default) and {@code key=value} configs. Returns the partition count, the
   * replication factor, and the effective {@code min.insync.replicas} with its config source.
   */
  private List<Object> createTopic(List<String> arguments, long deadline) throws Exception {
    String name = arguments.get(0);
    int partitions = Integer.parseInt(arguments.get(1));
    short factor = Short.parseShort(arguments.get(2));
    Map<String, String> options =
        RehearsalClient.parseKeyValuePairs(arguments.subList(3, arguments.size()));
    NewTopic topic = new NewTopic(
            name, Optional.of(partitions), factor < 0 ? Optional.empty() : Optional.of(factor))
        .configs(options);
    createTopic(topic, deadline);
    TopicDescription made = retryUntil(deadline, () -> describeTopicWithLeaders(name, deadline));
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
    Map<ConfigResource, Config> configs = retryUntil(
        deadline,
        () -> admin()
            .describeConfigs(List.of(resource))
            .all()
            .get(remainingMillis(deadline), TimeUnit.MILLISECONDS));
    ConfigEntry minIsr = configs.get(resource).get("min.insync.replicas");
    int replicas = made.partitions().get(0).replicas().size();
    return List.of(made.partitions().size(), replicas, minIsr.value(), minIsr.source());
  }

  private TopicDescription describeTopicWithLeaders(String name, long deadline) throws Exception {
    TopicDescription topic = admin()
        .describeTopics(List.of(name))
        .allTopicNames()
        .get(remainingMillis(deadline), TimeUnit.MILLISECONDS)
        .get(name);
    if (topic.partitions().stream().anyMatch(each -> each.leader() == null)) {
      throw new TemporaryFailure("a partition has no leader");
    }
    return topic;
  }

  /**
   * Signals a temporary error that should be retried, although Kafka does not report it as a
   * {@link RetriableException}.
   */
  private static final class TemporaryFailure extends RetriableException {
    private static final long serialVersionUID = 1;

    TemporaryFailure(String message) {
      super(message);
    }
  }

  private void createTopic(NewTopic topic, long deadline) throws Exception {
    retryUntil(deadline, () -> {
      try {
        admin()
            .createTopics(
                List.of(topic), new CreateTopicsOptions().timeoutMs(remainingMillis(deadline)))
            .all()
            .get();
      } catch (ExecutionException e) {
        // Ignore TopicExistsException, because an earlier attempt may have created the topic even
        // though its response was lost.
        if (!(e.getCause() instanceof TopicExistsException)) {
          throw e;
        }
      }
      return topic;
    });
  }

  /**
   * Tests that the controllers work by creating an otherwise unused single-replica topic. Returns
   * the start and end time of the request.
   */
  private List<Object> createProbeTopic(String name, long deadline) throws Exception {
    long asked = client.now();
    NewTopic topic = new NewTopic(name, Optional.of(1), Optional.of((short) 1));
    retryUntil(deadline, () -> {
      try {
        createTopic(topic, deadline);
        return topic;
      } catch (ExecutionException e) {
        // Retry, because a newly active controller treats each broker as fenced until that broker
        // sends a heartbeat.
        if (e.getCause() instanceof InvalidReplicationFactorException) {
          throw new TemporaryFailure(RehearsalClient.describe(e));
        }
        throw e;
      }
    });
    return List.of(asked, client.now());
  }

  /**
   * Describes a topic using the client config in the given file. Returns the class name and message
   * of the resulting exception, or two empty strings on success.
   */
  private List<Object> describeTopicWithClientConfig(String file, String topic, long deadline)
      throws Exception {
    Properties options = RehearsalClient.read(Path.of(file));
    try (Admin other = Admin.create(options)) {
      other
          .describeTopics(
              List.of(topic), new DescribeTopicsOptions().timeoutMs(remainingMillis(deadline)))
          .allTopicNames()
          .get();
      return List.of("", "");
    } catch (ExecutionException e) {
      return List.of(e.getCause().getClass().getSimpleName(), RehearsalClient.describe(e));
    }
  }

  /** Commits a consumer group offset, then reads it back and returns it. */
  private List<Object> commitAndReadGroupOffset(String topic, long deadline) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    Duration timeout = Duration.ofMillis(Math.max(1, deadline - client.now()));
    try (KafkaConsumer<Long, Long> consumer = new KafkaConsumer<>(
        client.configWithOverrides("group.id=" + topic, "enable.auto.commit=false"),
        new LongDeserializer(),
        new LongDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)), timeout);
      return List.of(
          consumer.committed(Set.of(partition), timeout).get(partition).offset());
    }
  }

  /** Commits a transaction that contains one record. */
  private List<Object> commitTestTransaction(String topic, long deadline) {
    long timeout = Math.max(1, deadline - client.now());
    try (KafkaProducer<Long, Long> producer = new KafkaProducer<>(
        client.configWithOverrides(
            "transactional.id=" + topic,
            "max.block.ms=" + timeout,
            "request.timeout.ms=" + Math.min(timeout, REQUEST_TIMEOUT_MS),
            "delivery.timeout.ms=" + Math.max(timeout, REQUEST_TIMEOUT_MS)),
        new LongSerializer(),
        new LongSerializer())) {
      try {
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, null, 0L));
        producer.commitTransaction();
      } catch (RuntimeException e) {
        producer.close(Duration.ZERO);
        throw e;
      }
    }
    return List.of("committed");
  }

  /** Starts producing and consuming. Each argument has the form {@code topic=partitionCount}. */
  private synchronized List<List<Object>> startTraffic(List<String> topics) {
    Map<String, String> counts = RehearsalClient.parseKeyValuePairs(topics);
    List<TopicPartition> partitions = new ArrayList<>();
    counts.forEach((topic, count) -> {
      for (int i = 0; i < Integer.parseInt(count); i++) {
        partitions.add(new TopicPartition(topic, i));
      }
    });
    admin();
    watch.watchTopics(counts.keySet());
    traffic = new ClientTraffic(client, partitions);
    return List.of();
  }

  private <T> T retryUntil(long deadline, Callable<T> attempt) throws Exception {
    while (true) {
      try {
        return attempt.call();
      } catch (ExecutionException | java.util.concurrent.TimeoutException | RetriableException e) {
        boolean isPassing =
            !(e instanceof ExecutionException) || e.getCause() instanceof RetriableException;
        // Retry, because a new topic may not have propagated to every broker yet.
        if (!isPassing || client.now() > deadline) {
          throw e;
        }
      }
      Thread.sleep(100);
    }
  }
}
