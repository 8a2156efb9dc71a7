package io.github.kafkak3s.loopback;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The main class of the child process that {@link LoopbackClient} controls. It is compiled once and
 * runs with the jars of any Kafka release. It exits when its standard input closes.
 */
public final class LoopbackClientMain {
  private final String bootstrap;
  private final String controllers;
  private final PrintStream answers;
  private final Map<String, String> more = new LinkedHashMap<>();
  private Duration timeout = Duration.ofSeconds(120);

  private LoopbackClientMain(String bootstrap, String controllers, PrintStream responses) {
    this.bootstrap = bootstrap;
    this.controllers = controllers;
    this.answers = responses;
  }

  /**
   * Handles requests from standard input until it closes. The arguments are the bootstrap servers
   * and the bootstrap controllers.
   */
  public static void main(String[] args) throws Exception {
    PrintStream answers = System.out;
    // Keep library logging out of the responses on standard output.
    System.setOut(System.err);
    LoopbackClientMain client = new LoopbackClientMain(args[0], args[1], answers);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      try {
        client.handleRequest(line.split("\t", -1));
        answers.println(".");
      } catch (Exception e) {
        e.printStackTrace();
        answers.println("!" + describeWithCauses(e).replaceAll("\\s+", " "));
      }
      answers.flush();
    }
  }

  /**
   * Describes an exception with all its causes, because the producer may wrap the broker's error.
   */
  private static String describeWithCauses(Throwable e) {
    return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
        .map(Throwable::toString)
        .collect(Collectors.joining(", caused by "));
  }

  private void handleRequest(String[] request) throws Exception {
    switch (request[0]) {
      case "quorum" -> awaitQuorum(Integer.parseInt(request[1]), Integer.parseInt(request[2]));
      case "create" -> createTopicWithDefaults(request[1]);
      case "create-as" -> createTopicWithSettings(request);
      case "partitions" -> printPartitions(request[1]);
      case "with" -> setClientConfigs(request);
      case "as" -> loadConfig(Path.of(request[1]));
      case "patience" -> timeout = Duration.ofSeconds(Integer.parseInt(request[1]));
      case "reach" -> describeTopicOnce(request[1]);
      case "alter-broker" -> alterConfig(ConfigResource.Type.BROKER, request);
      case "alter-topic" -> alterConfig(ConfigResource.Type.TOPIC, request);
      case "add-voter" -> addVoter(Integer.parseInt(request[1]), request[2]);
      case "topic" -> printTopic(request[1]);
      case "produce" -> produce(request[1], Integer.parseInt(request[2]));
      case "produce-large" -> produceLargeRecord(request[1], Integer.parseInt(request[2]));
      case "restrict" -> restrictTopicToPrincipal(request[1], request[2]);
      case "transact" -> produceInTransaction(request[1], Integer.parseInt(request[2]));
      case "consume" ->
        consume(request[1], request[2], Integer.parseInt(request[3]), ConsumerRecord::value);
      case "consume-all" ->
        consume(
            request[1],
            request[2],
            Integer.parseInt(request[3]),
            each -> each.partition() + "@" + each.offset());
      case "broker" -> printConfigs(ConfigResource.Type.BROKER, request[1], "bootstrap.servers");
      case "controller" ->
        printConfigs(ConfigResource.Type.BROKER, request[1], "bootstrap.controllers");
      case "topic-options" ->
        printConfigs(ConfigResource.Type.TOPIC, request[1], "bootstrap.servers");
      case "administer" ->
        AdminCommands.runAll(List.of(request).subList(1, request.length), answers);
      case "nodes" -> printBrokers();
      case "cluster-id" -> printClusterId();
      default -> throw new IllegalArgumentException(request[0]);
    }
  }

  private void awaitQuorum(int voters, int brokers) throws Exception {
    long end = System.nanoTime() + timeout.toNanos();
    try (Admin admin = createAdmin("bootstrap.servers")) {
      while (true) {
        QuorumInfo quorum = withRetries(() -> admin.describeMetadataQuorum().quorumInfo());
        Collection<Node> nodes = admin.describeCluster().nodes().get();
        // Require only a positive log end offset: the offset is -1 for a voter that has never
        // fetched, while an active voter may always lag by a few records.
        boolean together = quorum.leaderId() >= 0
            && quorum.voters().size() == voters
            && quorum.voters().stream().allMatch(voter -> voter.logEndOffset() > 0);
        if (together && nodes.size() == brokers) {
          printResponseLine(
              quorum.leaderId(),
              formatReplicaIds(quorum.voters()),
              formatReplicaIds(quorum.observers()));
          return;
        }
        if (System.nanoTime() > end) {
          throw new IllegalStateException("quorum " + quorum + ", brokers " + nodes);
        }
        Thread.sleep(200);
      }
    }
  }

  private static String formatReplicaIds(List<QuorumInfo.ReplicaState> replicas) {
    return replicas.stream()
        .map(replica -> Integer.toString(replica.replicaId()))
        .collect(Collectors.joining(","));
  }

  private void createTopicWithDefaults(String name) throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      CreateTopicsResult result =
          admin.createTopics(List.of(new NewTopic(name, Optional.empty(), Optional.empty())));
      printResponseLine(
          result.numPartitions(name).get(), result.replicationFactor(name).get());
    }
  }

  private void createTopicWithSettings(String[] request) throws Exception {
    Map<String, String> options = new LinkedHashMap<>();
    for (String option : List.of(request).subList(4, request.length)) {
      String[] parts = option.split("=", 2);
      options.put(parts[0], parts[1]);
    }
    NewTopic topic =
        new NewTopic(request[1], Integer.parseInt(request[2]), Short.parseShort(request[3]));
    try (Admin admin = createAdmin("bootstrap.servers")) {
      CreateTopicsResult result = admin.createTopics(List.of(topic.configs(options)));
      printResponseLine(
          result.numPartitions(request[1]).get(),
          result.replicationFactor(request[1]).get());
    }
  }

  private void printPartitions(String name) throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      TopicDescription topic =
          withRetries(() -> admin.describeTopics(List.of(name)).allTopicNames()).get(name);
      for (TopicPartitionInfo partition : topic.partitions()) {
        printResponseLine(
            partition.leader() == null ? -1 : partition.leader().id(),
            formatNodeIds(partition.replicas()),
            formatNodeIds(partition.isr()));
      }
    }
  }

  private static String formatNodeIds(List<Node> nodes) {
    return nodes.stream().map(Node::idString).collect(Collectors.joining(","));
  }

  private void setClientConfigs(String[] request) {
    for (String option : List.of(request).subList(1, request.length)) {
      String[] parts = option.split("=", 2);
      more.put(parts[0], parts[1]);
    }
  }

  /** Replaces the client config, including the bootstrap servers, with the contents of a file. */
  private void loadConfig(Path file) throws IOException {
    Properties options = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
    String tokens = options.getProperty("sasl.oauthbearer.token.endpoint.url");
    if (tokens != null) {
      System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", tokens);
    }
    more.clear();
    options.stringPropertyNames().forEach(name -> more.put(name, options.getProperty(name)));
  }

  /** Describes a topic once, without retrying if it does not exist. */
  private void describeTopicOnce(String name) throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      admin.describeTopics(List.of(name)).allTopicNames().get();
    }
  }

  private void alterConfig(ConfigResource.Type type, String[] request) throws Exception {
    ConfigResource resource = new ConfigResource(type, request[1]);
    ConfigEntry option = new ConfigEntry(request[2], request[3]);
    AlterConfigOp set = new AlterConfigOp(option, AlterConfigOp.OpType.SET);
    try (Admin admin = createAdmin("bootstrap.servers")) {
      admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all().get();
    }
  }

  private void addVoter(int id, String host) throws Exception {
    RaftVoterEndpoint endpoint = new RaftVoterEndpoint("CONTROLLER", host, 9093);
    try (Admin admin = createAdmin("bootstrap.servers")) {
      admin.addRaftVoter(id, Uuid.randomUuid(), Set.of(endpoint)).all().get();
    }
  }

  private void printTopic(String name) throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      TopicDescription topic =
          withRetries(() -> admin.describeTopics(List.of(name)).allTopicNames()).get(name);
      printResponseLine(
          topic.partitions().size(), topic.partitions().get(0).replicas().size());
    }
  }

  private void produce(String topic, int records) throws Exception {
    try (KafkaProducer<String, String> producer = createProducer(Map.of())) {
      printResponseLine(sendAndAwaitAcks(producer, topic, records));
    }
  }

  /**
   * Produces a record with a header of the given size. The record value is the long 0, so that
   * consumers that expect numeric values can still read it.
   */
  private void produceLargeRecord(String topic, int bytes) throws Exception {
    try (KafkaProducer<String, String> producer = createProducer(Map.of())) {
      ProducerRecord<String, String> large = new ProducerRecord<>(topic, "\0".repeat(Long.BYTES));
      large.headers().add("large", new byte[bytes]);
      producer.send(large).get();
      printResponseLine(bytes);
    }
  }

  /** Creates an ACL that allows only the given principal to write to a topic. */
  private void restrictTopicToPrincipal(String topic, String principal) throws Exception {
    AclBinding binding = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry(principal, "*", AclOperation.WRITE, AclPermissionType.ALLOW));
    try (Admin admin = createAdmin("bootstrap.servers")) {
      admin.createAcls(List.of(binding)).all().get();
    }
  }

  private void produceInTransaction(String topic, int records) throws Exception {
    try (KafkaProducer<String, String> producer =
        createProducer(Map.of("transactional.id", "lab"))) {
      producer.initTransactions();
      producer.beginTransaction();
      int sent = sendAndAwaitAcks(producer, topic, records);
      producer.commitTransaction();
      printResponseLine(sent);
    }
  }

  private static int sendAndAwaitAcks(
      KafkaProducer<String, String> producer, String topic, int records)
      throws InterruptedException, ExecutionException {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (int i = 0; i < records; i++) {
      sent.add(producer.send(new ProducerRecord<>(topic, "k" + i, topic + " " + i)));
    }
    producer.flush();
    for (Future<RecordMetadata> record : sent) {
      record.get();
    }
    return sent.size();
  }

  private void consume(
      String topic,
      String group,
      int records,
      Function<ConsumerRecord<String, String>, String> identity) {
    Properties options = clientProperties("bootstrap.servers");
    options.put("group.id", group);
    options.put("auto.offset.reset", "earliest");
    options.put("enable.auto.commit", "false");
    options.put("isolation.level", "read_committed");
    Set<String> seen = new HashSet<>();
    long end = System.nanoTime() + timeout.toNanos();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (seen.size() < records && System.nanoTime() < end) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
          seen.add(identity.apply(record));
        }
      }
      consumer.commitSync();
    }
    printResponseLine(seen.size());
  }

  private void printConfigs(ConfigResource.Type type, String name, String bootstrapProperty)
      throws Exception {
    ConfigResource resource = new ConfigResource(type, name);
    try (Admin admin = createAdmin(bootstrapProperty)) {
      withRetries(() -> admin.describeConfigs(List.of(resource)).all())
          .get(resource)
          .entries()
          .forEach(entry -> printResponseLine(entry.name(), plainValue(entry), entry.source()));
    }
  }

  /** Returns the value without the exponent that Kafka uses for a large double. */
  private static String plainValue(ConfigEntry entry) {
    if (entry.type() == ConfigEntry.ConfigType.DOUBLE && entry.value() != null) {
      return new BigDecimal(entry.value()).toPlainString();
    }
    return String.valueOf(entry.value());
  }

  /** Retries a request on retriable errors, for example until a new topic reaches every broker. */
  private <T> T withRetries(Supplier<KafkaFuture<T>> request) throws Exception {
    long end = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        return request.get().get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException) || System.nanoTime() > end) {
          throw e;
        }
      }
      Thread.sleep(100);
    }
  }

  private void printBrokers() throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      for (Node node : admin.describeCluster().nodes().get()) {
        printResponseLine(node.id(), node.host(), node.port(), node.hasRack() ? node.rack() : "");
      }
    }
  }

  private void printClusterId() throws Exception {
    try (Admin admin = createAdmin("bootstrap.servers")) {
      printResponseLine(admin.describeCluster().clusterId().get());
    }
  }

  private void printResponseLine(Object... fields) {
    StringBuilder line = new StringBuilder();
    for (Object field : fields) {
      line.append(line.isEmpty() ? "" : "\t").append(String.valueOf(field).replaceAll("\\s+", " "));
    }
    answers.println(line);
  }

  private Admin createAdmin(String bootstrapProperty) {
    return Admin.create(clientProperties(bootstrapProperty));
  }

  private KafkaProducer<String, String> createProducer(Map<String, String> extraConfigs) {
    Properties options = clientProperties("bootstrap.servers");
    options.put("acks", "all");
    options.putAll(extraConfigs);
    return new KafkaProducer<>(options, new StringSerializer(), new StringSerializer());
  }

  private Properties clientProperties(String bootstrapProperty) {
    Properties options = new Properties();
    options.putAll(more);
    options.putIfAbsent(
        bootstrapProperty, bootstrapProperty.equals("bootstrap.servers") ? bootstrap : controllers);
    return options;
  }
}
