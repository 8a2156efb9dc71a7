package io.github.kafkak3s.loopback;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.brokers.local.LocalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A set of Kafka nodes of one release that are started from plain properties files. Tests use them
 * to observe Kafka's own behaviour without bundles, images or Kubernetes.
 *
 * <p>Node <i>n</i> has its own loopback address, the host name {@code kafka-n} and the matching pod
 * DNS name. {@code kafka-bootstrap} resolves to the first three nodes.
 */
public final class BareNodes implements AutoCloseable {
  /** The default cluster ID for formatting disks. */
  public static final String CLUSTER_ID = "q3mBf0RzTkSVh7nXw2LdYA";

  /** The port of the PLAINTEXT listener. */
  public static final int CLIENT_PORT = 9092;

  /** The port of the CONTROLLER listener. */
  public static final int CONTROLLER_PORT = 9093;

  /**
   * Settings that make tests faster and lighter without affecting the behaviour under test: one
   * partition per internal topic and short session timeouts.
   */
  static final List<String> FAST_TEST_SETTINGS = List.of(
      "log.cleaner.dedupe.buffer.size=2097152",
      "offsets.topic.num.partitions=1",
      "transaction.state.log.num.partitions=1",
      "share.coordinator.state.topic.num.partitions=1",
      "group.initial.rebalance.delay.ms=0",
      "broker.session.timeout.ms=6000",
      "broker.heartbeat.interval.ms=500");

  private final String release;
  private final BareNodeEnvironment machine;
  private final List<LoopbackClient> clients = new ArrayList<>();
  private int nodes;

  private BareNodes(String release, BareNodeEnvironment machine) {
    this.release = release;
    this.machine = machine;
  }

  /**
   * Prepares an environment for a Kafka release such as {@code 4.3.1}, without starting any node.
   */
  public static BareNodes of(String release) throws IOException, LocalException {
    List<String> names = IntStream.range(0, 10).mapToObj(BareNodes::hostNamesOf).toList();
    return new BareNodes(release, BareNodeEnvironment.of(release, names));
  }

  /**
   * Returns a node's host names. For the first three nodes, they include {@code kafka-bootstrap}.
   */
  private static String hostNamesOf(int node) {
    String name = "kafka-" + node;
    return name + " " + name + ".kafka.kafka.svc.cluster.local"
        + (node < 3 ? " kafka-bootstrap" : "");
  }

  /** Returns the environment that the nodes run in. */
  public BareNodeEnvironment machine() {
    return machine;
  }

  /** Returns whether the Kafka release is at least the given minor version, such as {@code 4.1}. */
  public boolean isAtLeast(String minorVersion) {
    return Reproduces.AffectedReleasesProvider.compareToMinorVersion(release, minorVersion) >= 0;
  }

  /** Returns the config of a combined broker and controller, with the given voter IDs. */
  public PropertiesLines combinedNodeConfig(int id, int... voters) {
    return commonConfig(id, "broker,controller", voters)
        .with("listeners", formatListener("PLAINTEXT", id) + "," + formatListener("CONTROLLER", id))
        .with("advertised.listeners", "PLAINTEXT://kafka-" + id + ":" + CLIENT_PORT);
  }

  /** Returns the config of a dedicated controller. */
  public PropertiesLines controllerConfig(int id, int... voters) {
    return commonConfig(id, "controller", voters)
        .with("listeners", formatListener("CONTROLLER", id));
  }

  /** Returns the config of a dedicated broker. */
  public PropertiesLines brokerConfig(int id, int... voters) {
    return commonConfig(id, "broker", voters)
        .with("listeners", formatListener("PLAINTEXT", id))
        .with("advertised.listeners", "PLAINTEXT://kafka-" + id + ":" + CLIENT_PORT);
  }

  /** Shortens the broker registration timeout from 60 s to 15 s. */
  public static PropertiesLines withShortRegistrationTimeout(PropertiesLines options) {
    return options.with("initial.broker.registration.timeout.ms", "15000");
  }

  private PropertiesLines commonConfig(int id, String roles, int... voters) {
    return new PropertiesLines(FAST_TEST_SETTINGS)
        .with("process.roles", roles)
        .with("node.id", Integer.toString(id))
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", formatVoters(voters))
        .with("log.dirs", workingDirectory().resolve("disk-" + id).toString());
  }

  /** Returns a node's listener in the form {@code NAME://127.a.b.c:port}. */
  public String formatListener(String name, int node) {
    return name + "://" + address(node) + ":"
        + (name.equals("CONTROLLER") ? CONTROLLER_PORT : CLIENT_PORT);
  }

  /** Returns the {@code controller.quorum.voters} value for the given node IDs. */
  public static String formatVoters(int... ids) {
    return Arrays.stream(ids)
        .mapToObj(id -> id + "@kafka-" + id + ":" + CONTROLLER_PORT)
        .collect(Collectors.joining(","));
  }

  /** Returns the working directory, which is deleted on close. */
  public Path workingDirectory() {
    return machine.directory();
  }

  /** Returns the loopback address of a node. */
  public String address(int node) {
    return machine.address(node);
  }

  /** Creates a node on the loopback address with the given index. */
  public BareNode createNode(int number, PropertiesLines options) throws IOException {
    Path directory = workingDirectory().resolve("node-" + nodes);
    nodes++;
    return new BareNode(machine, address(number), directory, options);
  }

  /** Starts a client that bootstraps from the given brokers. Its requests time out after 10 s. */
  public LoopbackClient startClient(int... brokers) throws IOException, InterruptedException {
    String bootstrap = Arrays.stream(brokers)
        .mapToObj(broker -> "kafka-" + broker + ":" + CLIENT_PORT)
        .collect(Collectors.joining(","));
    Path log = workingDirectory().resolve("client-" + clients.size() + ".log");
    LoopbackClient client = new LoopbackClient(
        machine.startChild(
            "-Xmx128m", LoopbackClientMain.class.getName(), List.of(bootstrap, bootstrap), log),
        log);
    clients.add(client);
    client.setTimeoutSeconds(60);
    client.setClientConfigs(
        "default.api.timeout.ms=10000",
        "request.timeout.ms=8000",
        "delivery.timeout.ms=10000",
        "max.block.ms=10000",
        "linger.ms=0");
    return client;
  }

  @Override
  public void close() throws IOException {
    clients.forEach(LoopbackClient::close);
    machine.close();
  }
}
