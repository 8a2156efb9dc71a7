package io.github.kafkak3s.provision;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.Partition;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.Unapplied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A cluster that clients in the test JVM can reach. Kafka node 0 is a broker and the only voter of
 * a static quorum; tests may add more nodes.
 */
final class PlaintextCluster {

  private final BareNodes nodes;
  private final Admin admin;
  private int markers;

  /** Prepares the cluster without starting a node. */
  PlaintextCluster() throws IOException, LocalException {
    this(SampleBundles.RELEASE);
  }

  /** Prepares a cluster of the given Kafka release without starting a node. */
  PlaintextCluster(String release) throws IOException, LocalException {
    nodes = BareNodes.of(release);
    admin = Admin.create(Map.of("bootstrap.servers", addressOf(0)));
  }

  BareNodes nodes() {
    return nodes;
  }

  Admin admin() {
    return admin;
  }

  String addressOf(int broker) {
    return nodes.address(broker) + ":" + BareNodes.CLIENT_PORT;
  }

  /** Formats and starts a broker without waiting for it. */
  BareNode startBroker(int id) throws IOException, InterruptedException {
    return startBroker(id, config -> config);
  }

  /** Formats and starts a broker with a changed config, without waiting for it. */
  BareNode startBroker(int id, UnaryOperator<PropertiesLines> customizer)
      throws IOException, InterruptedException {
    PropertiesLines config = id == 0 ? nodes.combinedNodeConfig(0, 0) : nodes.brokerConfig(id, 0);
    return nodes
        .createNode(
            id,
            customizer.apply(config).with("advertised.listeners", "PLAINTEXT://" + addressOf(id)))
        .format()
        .start();
  }

  /** Waits until exactly the given brokers are running. */
  void awaitBrokers(Integer... ids) throws Exception {
    Polling.until(
        "the running brokers are " + List.of(ids),
        () -> admin.describeCluster().nodes().get().stream()
            .map(broker -> broker.id())
            .collect(Collectors.toSet())
            .equals(Set.of(ids)));
  }

  /** Creates a topic with a single replica, and waits until every running broker has the topic. */
  void createTopic(String name, int broker, Map<String, String> overrides) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(name, Map.of(0, List.of(broker))).configs(overrides)))
        .all()
        .get();
    awaitMetadataOnAllBrokers();
  }

  /**
   * Waits until every running broker has applied all earlier metadata changes. Brokers apply
   * changes in order, so this method changes a harmless broker config and waits for the new value.
   */
  void awaitMetadataOnAllBrokers() throws Exception {
    String name = "log.cleaner.backoff.ms";
    markers++;
    String value = Integer.toString(15_000 + markers);
    DynamicConfigs configs = new DynamicConfigs(admin);
    for (Node broker : admin.describeCluster().nodes().get()) {
      ConfigResource resource = DynamicConfigs.brokerResource(broker.id());
      configs.set(resource, name, value);
      Polling.until(
          "broker " + broker.id() + " has the latest metadata",
          () -> value.equals(configs.effectiveConfigEntry(resource, name).value()));
    }
  }

  /** Returns the config overrides of a topic, including all earlier changes. */
  Map<String, String> overridesOf(String topic) throws Exception {
    awaitMetadataOnAllBrokers();
    ConfigResource resource = DynamicConfigs.topicResource(topic);
    return new DynamicConfigs(admin).fetchOverrides(List.of(resource)).get(resource);
  }

  /** Returns the replicas of each partition of a topic, including all earlier changes. */
  List<List<Integer>> replicasOf(String topic) throws Exception {
    awaitMetadataOnAllBrokers();
    return ClusterLayout.read(admin).partitions().stream()
        .filter(partition -> partition.id().topic().equals(topic))
        .map(Partition::replicas)
        .toList();
  }

  /** Creates a topic whose partitions all have their only replica on one broker. */
  void createPartitionsOn(int broker, String topic, int count) throws Exception {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    for (int partition = 0; partition < count; partition++) {
      assignment.put(partition, List.of(broker));
    }
    admin.createTopics(List.of(new NewTopic(topic, assignment))).all().get();
    awaitMetadataOnAllBrokers();
  }

  /** Runs one pass of the provisioner, and returns the unapplied items. */
  List<Unapplied> runPass(DesiredState state, Log log) throws Exception {
    Path client = Files.writeString(
        nodes.workingDirectory().resolve("pass.properties"), "bootstrap.servers=" + addressOf(0));
    try (Reconciler reconciler =
        new Reconciler(new Arguments("unused.state", client.toString()), state, log)) {

      return reconciler.runPass().unapplied();
    }
  }

  void close() throws IOException {
    admin.close(Duration.ZERO);
    nodes.close();
  }
}
