package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The config and the state that the agent's tasks share. Thread-safe. */
public final class AgentContext {

  private static final String POLICY_FILE = "format.policy";
  private static final String BROKER_KEY_PREFIX = "broker.";

  private final NodeProperties node;
  private final Path directory;
  private final Map<Integer, String> initialBrokers = new TreeMap<>();
  private final ClusterView view = new ClusterView();
  private final Reports reports;
  private final Map<Hold.Reason, Hold> holds = new EnumMap<>(Hold.Reason.class);

  /**
   * Reads the Kafka node's config.
   *
   * @param directory a writable directory that lasts as long as the pod
   */
  public AgentContext(Path properties, Path directory) throws IOException {
    this.node = new NodeProperties(properties);
    this.directory = directory;
    this.reports = new Reports(node);
    for (Hold.Reason reason : Hold.Reason.values()) {
      Hold hold = new Hold(reason, directory);
      holds.put(reason, hold);
      reports.addUsage(hold::report);
    }
    Path policy = properties.resolveSibling(POLICY_FILE);
    if (Files.exists(policy)) {
      for (String line : Files.readAllLines(policy)) {
        if (line.startsWith(BROKER_KEY_PREFIX)) {
          String[] pair = line.substring(BROKER_KEY_PREFIX.length()).split("=", 2);
          initialBrokers.put(Integer.valueOf(pair[0]), pair[1]);
        }
      }
    }
  }

  public NodeProperties node() {
    return node;
  }

  public Path directory() {
    return directory;
  }

  public ClusterView view() {
    return view;
  }

  public Reports reports() {
    return reports;
  }

  public Hold hold(Hold.Reason reason) {
    return holds.get(reason);
  }

  /** Returns whether the agent may elect leaders and shut Kafka down without a request. */
  public boolean mayIntervene() {
    return !"false".equals(System.getProperty("kafka-k3s.automaticRecovery"));
  }

  /**
   * Returns the inter-broker addresses by node id: of the brokers at the start of the pod, and of
   * those that are running now. The map is empty on a dedicated controller.
   */
  public Map<Integer, String> brokers() {
    Map<Integer, String> brokers = new TreeMap<>(initialBrokers);
    brokers.putAll(view.brokers());
    return brokers;
  }

  /** Returns the addresses of the controllers, including those that were added later. */
  public Set<String> controllers() {
    Set<String> controllers = new TreeSet<>(node.allControllerAddresses());
    controllers.addAll(view.controllers());
    return controllers;
  }

  /** Returns the {@link #controllers} and the {@link #brokers}, including this Kafka node. */
  public Set<String> addresses() {
    Set<String> addresses = controllers();
    addresses.addAll(brokers().values());
    return addresses;
  }

  /** Returns the host names of the other Kafka nodes. */
  public Set<String> peerHosts() {
    Set<String> hosts = new TreeSet<>();
    addresses().forEach(address -> hosts.add(HostAndPort.host(address)));
    hosts.remove(node.host());
    return hosts;
  }
}
