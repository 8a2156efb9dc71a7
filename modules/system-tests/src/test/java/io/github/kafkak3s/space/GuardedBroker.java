package io.github.kafkak3s.space;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Tmpfs;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.manifests.nodes.SpaceGuard.Authorizer;
import io.github.kafkak3s.node.common.AgentPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * One broker with the space guard, on a small disk of its own. It advertises its IP address, so
 * that clients can run in the test's JVM.
 */
public final class GuardedBroker implements AutoCloseable {
  /** Writes are rejected below a tenth of this size. */
  private static final int DISK_MEBIBYTES = 400;

  private static final int AGENT_PORT = 9309;
  static final int CLIENT_PORT = 9092;

  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: %sMi}}}
        config:
          log.retention.check.interval.ms: 1000
          log.initial.task.delay.ms: 0
          offsets.topic.num.partitions: 1
          transaction.state.log.num.partitions: 1
      """;

  /** The authorizers that a generated broker can have. */
  public enum Access {
    WITHOUT_ACLS,
    /** A topic without ACLs is open to all. */
    WITH_ACLS
  }

  private final GeneratedCluster cluster;
  private final Tmpfs disk = new Tmpfs();

  private GuardedBroker(GeneratedCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts a broker that takes 40 MiB of records. */
  public static GuardedBroker start(String release, Access access) throws Exception {
    return start(release, access, DISK_MEBIBYTES, 80);
  }

  /** Starts a broker that has the config for a volume of the disk's size, but at least 1Gi. */
  public static GuardedBroker start(String release, Access access, int diskMib, int freeMib)
      throws Exception {
    String kafkaYaml = KAFKA_YAML.formatted(release, Math.max(1024, diskMib));
    GuardedBroker broker = new GuardedBroker(GeneratedCluster.of(release, kafkaYaml));
    try {
      broker.disk.mount(broker.volume(), diskMib);
      broker.boot(access);
      Tmpfs.leaveFree(broker.volume().resolve("other-program"), freeMib);
      return broker;
    } catch (Exception | AssertionError e) {
      broker.close();
      throw e;
    }
  }

  private void boot(Access access) throws Exception {
    BareNode node = node();
    cluster.formatDisk("kafka-0");
    Authorizer authorizer =
        access == Access.WITH_ACLS ? Authorizer.WITH_ACLS : Authorizer.WITHOUT_ACLS;
    String listeners = node.options().get("advertised.listeners");
    node.configure(node.options()
        .with("advertised.listeners", listeners.replaceAll("//[^:]+", "//" + node.address()))
        .with("authorizer.class.name", authorizer.className())
        .with("allow.everyone.if.no.acl.found", "true"));
    Files.writeString(
        node.directory().resolve("format.policy"), "broker.0=" + node.address() + ":9091\n");
    node.configureJvm(
        node.agentJvmOption() + " -Dkafka-k3s.spaceGuard=true -Dkafka-k3s.startProgress=true");
    node.addVariable("USAGE_PORT", Integer.toString(AGENT_PORT));
    GeneratedCluster.awaitReady(node.start());
  }

  public GeneratedCluster cluster() {
    return cluster;
  }

  public BareNode node() {
    return cluster.node("kafka-0");
  }

  public Path volume() throws IOException {
    return cluster.volumeDirectory("kafka-0");
  }

  /** Fills the disk with another program's file, and waits until writes are rejected. */
  public void fillDisk() throws IOException {
    Tmpfs.leaveFree(volume().resolve("filler"), 30);
    awaitRejecting(true);
  }

  void freeDisk() throws IOException {
    Files.delete(volume().resolve("filler"));
    awaitRejecting(false);
  }

  public void awaitRejecting(boolean isExpected) {
    Polling.until("rejecting writes is " + isExpected, () -> isRejecting() == isExpected);
  }

  public boolean isRejecting() throws IOException {
    return metrics().contains("\nkafka_node_writes_rejected 1\n");
  }

  String metrics() throws IOException {
    return AgentPort.get(node().address(), AGENT_PORT, "", 60_000);
  }

  public String bootstrapServer() {
    return node().address() + ":" + CLIENT_PORT;
  }

  Map<String, Object> clientConfig(Map<String, ?> settings) {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("bootstrap.servers", bootstrapServer());
    return config;
  }

  public Admin admin() {
    return Admin.create(clientConfig(Map.of()));
  }

  public KafkaProducer<String, String> producer(Map<String, ?> settings) {
    return new KafkaProducer<>(
        clientConfig(settings), new StringSerializer(), new StringSerializer());
  }

  KafkaConsumer<String, String> consumer(Map<String, ?> settings) {
    return new KafkaConsumer<>(
        clientConfig(settings), new StringDeserializer(), new StringDeserializer());
  }

  public void createTopic(String name, int partitions, Map<String, String> config)
      throws ExecutionException, InterruptedException {
    try (Admin admin = admin()) {
      admin
          .createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(config)))
          .all()
          .get();
    }
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      disk.close();
    }
  }
}
