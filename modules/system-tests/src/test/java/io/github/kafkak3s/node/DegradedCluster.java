package io.github.kafkak3s.node;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * A cluster of two brokers in which broker 1 can be stopped, so that its replicas stay out of sync
 * for as long as a test needs. Broker 0 is also the only controller. Both brokers advertise IP
 * addresses, which the test JVM can reach.
 */
public final class DegradedCluster implements AutoCloseable {
  private final BareNodes nodes;
  private BareNode secondBroker;
  private Admin admin;

  /** Prepares the cluster without starting it. */
  public DegradedCluster() throws Exception {
    nodes = BareNodes.of(SampleBundles.RELEASE);
  }

  /**
   * Starts both brokers.
   *
   * @param customizer changes the config of broker 0
   */
  public void start(UnaryOperator<PropertiesLines> customizer) throws Exception {
    PropertiesLines first = nodes
        .combinedNodeConfig(0, 0)
        .with("advertised.listeners", "PLAINTEXT://" + address(0))
        .with("broker.session.timeout.ms", "60000");
    PropertiesLines second =
        nodes.brokerConfig(1, 0).with("advertised.listeners", "PLAINTEXT://" + address(1));
    BareNode firstBroker = nodes.createNode(0, customizer.apply(first)).format().start();
    secondBroker = nodes.createNode(1, second).format().startAndAwaitClientPort();
    firstBroker.awaitPort(BareNodes.CLIENT_PORT);
    admin = Admin.create(Map.of("bootstrap.servers", address(0)));
    awaitRunningBrokers(2);
  }

  /** Stops broker 1 gracefully, which removes it from every ISR. */
  public void stopSecondBroker() throws Exception {
    secondBroker.stop();
    awaitRunningBrokers(1);
    // Replace the admin client, because its cached metadata still lists the stopped broker.
    admin.close();
    admin = Admin.create(Map.of("bootstrap.servers", address(0)));
  }

  private void awaitRunningBrokers(int count) throws Exception {
    Polling.until(() -> admin.describeCluster().nodes().get(), all -> all.size() == count);
  }

  /** Creates topics, and waits until a broker lists them. */
  public void createTopics(List<NewTopic> topics) throws Exception {
    admin.createTopics(topics).all().get();
    List<String> names = topics.stream().map(NewTopic::name).toList();
    Polling.until(() -> admin.listTopics().names().get(), all -> all.containsAll(names));
  }

  /** Starts to reassign partition 0 of a topic. */
  public void reassign(String topic, List<Integer> replicas) throws Exception {
    admin
        .alterPartitionReassignments(Map.of(
            new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(replicas))))
        .all()
        .get();
  }

  public Admin admin() {
    return admin;
  }

  public BareNodes nodes() {
    return nodes;
  }

  /** Returns the IP address and port of a broker's plaintext listener. */
  public String address(int broker) {
    return nodes.address(broker) + ":" + BareNodes.CLIENT_PORT;
  }

  @Override
  public void close() throws IOException {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    nodes.close();
  }
}
