package io.github.kafkak3s.loopback;

import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Elections;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * An administrator's commands, as lines of text. They run in a child JVM, which can resolve the
 * names of pods. A topic that they create has one partition.
 */
public final class AdminCommands {
  /** Starts each line of output that has the end offset of a partition. */
  public static final String END_OFFSET = "end offset ";

  private static final long PAUSE_MILLIS = 200;

  private final Admin admin;
  private final Properties config;
  private final PrintStream out;

  private AdminCommands(Admin admin, Properties config, PrintStream out) {
    this.admin = admin;
    this.config = config;
    this.out = out;
  }

  /** The arguments are commands, whose words are separated by spaces. */
  public static void main(String[] commands) throws Exception {
    runAll(List.of(commands), System.out);
    System.exit(0);
  }

  static void runAll(List<String> commands, PrintStream out) throws Exception {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka-bootstrap:9092");
    try (Admin admin = Admin.create(config)) {
      for (String command : commands) {
        new AdminCommands(admin, config, out).run(command.split(" ", -1));
      }
    }
  }

  private void run(String[] words) throws Exception {
    DynamicConfigs configs = new DynamicConfigs(admin);
    String name = words[1];
    switch (words[0]) {
      case "topic-config" -> configs.set(DynamicConfigs.topicResource(name), words[2], words[3]);
      case "broker-config" ->
        configs.set(DynamicConfigs.brokerResource(Integer.parseInt(name)), words[2], words[3]);
      case "unregister" -> admin.unregisterBroker(Integer.parseInt(name)).all().get();
      case "await-cordon" -> awaitCordon(Integer.parseInt(name));
      case "purge" -> purge(new TopicPartition(name, 0));
      case "create" -> createAndAwaitReports(name, parseBrokers(words[2]));
      case "produce" -> produce(name, Integer.parseInt(words[2]), Integer.parseInt(words[3]));
      case "produce-without-acks" -> {
        config.put("acks", "0");
        produce(name, 1, 1);
        config.remove("acks");
      }
      case "commit-when-offline" -> commitWhenOffline(name, Path.of(words[2]));
      case "await-transaction" -> awaitCommit(name);
      case "delete" -> admin.deleteTopics(List.of(name)).all().get();
      case "move" -> move(new TopicPartition(name, 0), parseBrokers(words[2]));
      case "paused-round" -> runPausedRound(name, words[2], Path.of(words[3]));
      case "end-offsets" -> printEndOffsets(name);
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  private static List<Integer> parseBrokers(String list) {
    return Stream.of(list.split(",", -1)).map(Integer::valueOf).toList();
  }

  private void purge(TopicPartition partition) throws Exception {
    admin
        .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(-1)))
        .all()
        .get();
  }

  /** Returns once each replica's broker has reported it, which an election needs as evidence. */
  private void createAndAwaitReports(String topic, List<Integer> replicas) throws Exception {
    long before = admin.describeMetadataQuorum().quorumInfo().get().highWatermark();
    admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)))).all().get();
    for (int broker : replicas) {
      while (offsetOfReport(broker) <= before) {
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  private long offsetOfReport(int broker) throws Exception {
    String report =
        Memory.read(admin).get(Fact.REPLICA_REPORT, String.valueOf(broker)).orElse("0");
    return Long.parseLong(report.split(" ", 2)[0]);
  }

  private void awaitCordon(int broker) throws InterruptedException {
    NewTopic probe = new NewTopic("probe", Map.of(0, List.of(broker)));
    try {
      while (true) {
        admin
            .createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true))
            .all()
            .get();
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (ExecutionException rejected) {
      out.println(rejected.getMessage());
    }
  }

  private void produce(String topic, int records, int bytes) throws Exception {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < records; i++) {
        producer.send(new ProducerRecord<>(topic, new byte[bytes])).get();
      }
    }
  }

  /**
   * Writes one record in a transaction, creates the signal, and commits once the topic has no
   * leader.
   */
  private void commitWhenOffline(String topic, Path signal) throws Exception {
    config.put("transactional.id", topic);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(topic, new byte[1])).get();
      Files.createFile(signal);
      while (!isOffline(partitionsOf(topic).get(0))) {
        Thread.sleep(PAUSE_MILLIS);
      }
      producer.commitTransaction();
    }
  }

  private void awaitCommit(String transactionalId) throws Exception {
    while (admin
            .describeTransactions(List.of(transactionalId))
            .description(transactionalId)
            .get()
            .state()
        != TransactionState.COMPLETE_COMMIT) {
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private static boolean isOffline(TopicPartitionInfo partition) {
    return partition.leader() == null || partition.leader().isEmpty();
  }

  private List<TopicPartitionInfo> partitionsOf(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  private void move(TopicPartition partition, List<Integer> target) throws Exception {
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(target))))
        .all()
        .get();
  }

  /** Reads the metadata, waits until all moves have ended, and only then elects. */
  private void runPausedRound(String topic, String host, Path signal) throws Exception {
    MetadataResponseData metadata;
    try (NodeConnection broker = new NodeConnection(host + ":9091", config)) {
      metadata = broker.fetchMetadata();
    }
    List<PartitionState> offline = PartitionState.offlineAmong(PartitionState.allIn(metadata));
    offline.removeIf(each -> !each.id().topic().equals(topic));
    if (offline.isEmpty()) {
      throw new IllegalStateException(topic + " is not offline");
    }
    Files.createFile(signal);
    while (!admin.listPartitionReassignments().reassignments().get().isEmpty()) {
      Thread.sleep(PAUSE_MILLIS);
    }
    try (Elections elections = new Elections(metadata, config, new Log(out))) {
      elections.electBestRunning(offline, List.of());
      elections.restorePreferredLeaders();
    }
  }

  private void printEndOffsets(String topic) throws Exception {
    int partitions = partitionsOf(topic).size();
    for (int number = 0; number < partitions; number++) {
      TopicPartition id = new TopicPartition(topic, number);
      long end = admin
          .listOffsets(Map.of(id, OffsetSpec.latest()))
          .partitionResult(id)
          .get()
          .offset();
      out.println(END_OFFSET + end);
    }
  }
}
