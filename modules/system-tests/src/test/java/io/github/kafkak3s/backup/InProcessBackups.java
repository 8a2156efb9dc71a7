package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.backup.capture.Backup;
import io.github.kafkak3s.backup.capture.PartitionCapture;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.restore.Restore;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.Directories;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs {@link Backup} and {@link Restore} in the test JVM, against real brokers and real restic.
 * Each broker has one disk, and broker 0 is also the controller.
 */
final class InProcessBackups implements AutoCloseable {
  /** Receives each log line of a restore. The restore pauses until the listener returns. */
  interface LogListener {
    void onLine(String line) throws Exception;
  }

  private final BareNodes nodes;
  private final Path restic;
  private final List<BareNode> brokers = new ArrayList<>();
  private final Admin admin;
  private Path reportFile;

  /** Creates the environment without starting a broker. Skips the test if restic is missing. */
  InProcessBackups() throws Exception {
    Requirement.RESTIC.check();
    nodes = BareNodes.of(SampleBundles.RELEASE);
    restic = ResticScript.write(nodes.workingDirectory());
    admin = Admin.create(clientConfig());
  }

  void startBrokers(int count) throws Exception {
    for (int id = 0; id < count; id++) {
      PropertiesLines config = (id == 0
              ? nodes.combinedNodeConfig(0, 0)
              : nodes.brokerConfig(id, 0))
          .with("advertised.listeners", nodes.formatListener("PLAINTEXT", id))
          .with("log.dirs", disk(id).logDirectory().toString())
          .with("metadata.log.dir", nodes.workingDirectory() + "/metadata-" + id)
          .with("auto.create.topics.enable", "false")
          .with("offsets.topic.replication.factor", "1")
          .with("log.segment.delete.delay.ms", "1000")
          .with("log.initial.task.delay.ms", "1000")
          .with("broker.session.timeout.ms", "18000")
          // Followers fetch one batch at a time, so that a replication throttle can hold them back.
          .with("replica.fetch.max.bytes", "1");
      brokers.add(nodes.createNode(id, config).format().start());
    }
    for (BareNode broker : brokers) {
      broker.awaitLog("Kafka Server started");
    }
    awaitBrokerCount(count);
  }

  void awaitBrokerCount(int count) throws Exception {
    Polling.until(
        count + " brokers", () -> admin.describeCluster().nodes().get().size() == count);
  }

  Admin admin() {
    return admin;
  }

  BareNode broker(int id) {
    return brokers.get(id);
  }

  Disk disk(int broker) {
    Path volume = nodes.workingDirectory().resolve("volume-" + broker);
    return new Disk(volume, volume.resolve("kraft"));
  }

  /** Backs up a broker, and returns the log. If a setting occurs twice, the later value is used. */
  String backUp(int broker, String... settings) throws Exception {
    StringBuilder log = new StringBuilder();
    Report report = createReport(log, line -> {});
    try {
      new Backup(admin, settings(settings), "kafka-" + broker, List.of(disk(broker)), report).run();
      report.markSucceeded("The backup is complete.");
    } finally {
      Directories.deleteRecursively(disk(broker).linksDirectory());
    }
    awaitRestorePoint();
    return log.toString();
  }

  static void awaitRestorePoint() throws Exception {
    // A restore point is the next full second after its snapshot, and must not be in the future.
    long second = Instant.now().getEpochSecond();
    Polling.until("the restore point", () -> Instant.now().getEpochSecond() > second);
  }

  /** Restores the newest backups through broker 0, and returns the log with its warnings. */
  String restore(String... settings) throws Exception {
    return restore(line -> {}, settings);
  }

  String restore(LogListener listener, String... settings) throws Exception {
    return restoreThrough(disk(0), listener, settings);
  }

  String restoreThrough(Disk disk, LogListener listener, String... overrides) throws Exception {
    StringBuilder log = new StringBuilder();
    Report report = createReport(log, listener);
    Settings settings = settings(overrides);
    try {
      BackupLedger ledger = Requests.openLedger(admin, settings, report);
      new Restore(admin, settings, ledger, List.of(disk), report).run();
    } catch (BackupException e) {
      report.markFailed(e);
      throw e;
    }
    return log.toString();
  }

  /** Runs a command through broker 0 as a pod would, asserts its exit code, and returns its log. */
  String run(int exitCode, String command, String... overrides) throws Exception {
    Path pod = Files.createTempDirectory(nodes.workingDirectory(), "pod");
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(log, true, UTF_8);
    int actual;
    if (BrokerJob.COMMANDS.contains(command)) {
      String name = command.equals("backup") ? "backup" : "restore";
      reportFile = disk(0).workDirectory().resolve(name + ".report");
      actual =
          new BrokerJob(command, settings(overrides), "kafka-0", List.of(disk(0)), pod, out).run();
    } else {
      writeSettings(pod, overrides);
      reportFile = Files.createFile(pod.resolve("termination-log"));
      actual = Main.run(List.of(command, pod.toString()), reportFile, out);
    }
    assertEquals(exitCode, actual, log.toString(UTF_8));
    return log.toString(UTF_8);
  }

  /** Runs a command of the previous release through broker 0, and asserts that it succeeds. */
  void runPreviousRelease(String command, String... overrides) throws Exception {
    startPreviousRelease(command, overrides).awaitExit(0);
  }

  BackupCluster.ChildProcess startPreviousRelease(String command, String... overrides)
      throws Exception {
    Path pod = Files.createTempDirectory(nodes.workingDirectory(), "pod");
    writeSettings(pod, overrides);
    List<Path> classpath =
        new ArrayList<>(Classpath.of("kafka-" + SampleBundles.RELEASE).jars());
    classpath.add(BackupCluster.extractReleasedJar("unattended", "backup", pod));
    classpath.add(BackupCluster.extractReleasedJar("unattended", "placement", pod));
    Path logs = disk(0).logDirectory();
    List<String> java = List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + pod,
        "-cp",
        BackupCluster.join(classpath),
        Main.class.getName(),
        command,
        pod.toString(),
        "kafka-0",
        logs.getParent() + "=" + logs);
    Path log = pod.resolve("output.log");
    return new BackupCluster.ChildProcess(nodes.machine().launch(java, pod, Map.of(), log), log);
  }

  private void writeSettings(Path pod, String... overrides) throws IOException {
    settingsTree(overrides).write(pod.resolve("backup.properties"));
    Files.writeString(pod.resolve("client.properties"), "bootstrap.servers=" + bootstrapServers());
  }

  /** Returns a field of the last command's report. */
  String reportField(String name) throws IOException {
    return PropertyTree.read(reportFile).getString(name);
  }

  /** Returns the outcome, the records in the backup and the served records of a topic. */
  String tableRow(String topic) throws IOException {
    PropertyTree row = PropertyTree.read(reportFile).child("table").child(topic);
    return row.getString("outcome") + " " + row.getString("backupRecords") + " "
        + row.getString("servedRecords");
  }

  /** Returns the directory of a repository other than the default one. */
  Path repository(String name) {
    return nodes.workingDirectory().resolve(name);
  }

  Settings settings(String... overrides) throws IOException {
    return new Settings(settingsTree(overrides), Map.of("bootstrap.servers", bootstrapServers()));
  }

  private PropertyTree settingsTree(String... overrides) throws IOException {
    PropertyTree tree = new PropertyTree();
    tree.put("restic", restic);
    tree.put("repository", nodes.workingDirectory().resolve("repository"));
    tree.put("cluster", "test/kafka");
    tree.put("broker/kafka-0", true);
    tree.put("brokers", brokers.stream().filter(BareNode::isRunning).count());
    tree.put("keepHours", 24);
    tree.put("restore/id", UUID.randomUUID());
    tree.put("restore/before", Instant.now());
    PropertyTree.parse(String.join("\n", overrides)).toMap().forEach(tree::put);
    return tree;
  }

  private Report createReport(StringBuilder log, LogListener listener) throws IOException {
    PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) {
      @Override
      public void println(String line) {
        log.append(line).append('\n');
        try {
          listener.onLine(line);
        } catch (Exception e) {
          throw new AssertionError("the listener failed on: " + line, e);
        }
      }
    };
    reportFile = nodes.workingDirectory().resolve("report");
    return new Report(reportFile, "", out);
  }

  /** Creates a topic, and writes {@link #records} to each partition, one record per batch. */
  void createTopic(NewTopic topic, int recordsPerPartition) throws Exception {
    int partitions =
        admin.createTopics(List.of(topic)).numPartitions(topic.name()).get();
    Polling.until("the creation of " + topic.name(), () -> topicNames().contains(topic.name()));
    for (int partition = 0; partition < partitions; partition++) {
      write(new TopicPartition(topic.name(), partition), records(recordsPerPartition));
    }
  }

  /** Returns the record values that {@link #createTopic} writes to a partition. */
  static List<String> records(int count) {
    return IntStream.range(0, count).mapToObj(offset -> "record " + offset).toList();
  }

  void write(TopicPartition partition, List<String> values) throws Exception {
    write(partition, values, Instant.now());
  }

  void write(TopicPartition partition, List<String> values, Instant time) throws Exception {
    long timestamp = time.toEpochMilli();
    Map<String, Object> config = clientConfig();
    config.put("enable.idempotence", "false");
    try (Producer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (String value : values) {
        producer
            .send(new ProducerRecord<>(
                partition.topic(), partition.partition(), timestamp, value, value))
            .get();
      }
    }
  }

  /** Returns the values of all records in a partition. */
  List<String> read(String topic, int number) throws Exception {
    TopicPartition partition = new TopicPartition(topic, number);
    List<String> values = new ArrayList<>();
    try (Consumer<String, String> consumer = createConsumer(Map.of("fetch.max.wait.ms", "10"))) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      Polling.until("the records of " + partition, () -> {
        consumer.poll(Duration.ofMillis(10)).forEach(each -> values.add(each.value()));
        return consumer.position(partition) >= end;
      });
    }
    return values;
  }

  Consumer<String, String> createConsumer(Map<String, String> overrides) {
    Map<String, Object> config = clientConfig();
    config.put("enable.auto.commit", "false");
    config.putAll(overrides);
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  /** Returns the config overrides of a topic. */
  Map<String, String> topicConfig(String topic) throws Exception {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return PartitionCapture.topicLevelOverrides(
        admin.describeConfigs(List.of(resource)).all().get().get(resource));
  }

  Set<String> topicNames() throws Exception {
    return admin.listTopics().names().get();
  }

  /** Deletes topics, and waits until broker 0 has released their partition directories. */
  void deleteTopics(String... topics) throws Exception {
    admin.deleteTopics(List.of(topics)).all().get();
    for (String topic : topics) {
      Polling.until(
          "the deletion of " + topic,
          () -> !topicNames().contains(topic)
              && Disk.list(disk(0).logDirectory()).stream()
                  .noneMatch(each -> each.getFileName().toString().matches(topic + "-[0-9]+")));
    }
  }

  /** Asserts that an action fails permanently, with a message that contains the given text. */
  static void assertRefused(String expected, Executable action) {
    assertContains(expected, assertThrows(BackupException.class, action).getMessage());
  }

  private String bootstrapServers() {
    return nodes.address(0) + ":" + BareNodes.CLIENT_PORT;
  }

  private Map<String, Object> clientConfig() {
    return new HashMap<>(Map.of("bootstrap.servers", bootstrapServers()));
  }

  @Override
  public void close() throws IOException {
    admin.close(Duration.ZERO);
    nodes.close();
  }
}
