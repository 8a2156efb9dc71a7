package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.core.kafka.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Computes the complete Kafka config of each node in a pool.
 *
 * <p>Replication properties are written for controllers as well as brokers, for two reasons.
 * Explicitly created topics get their defaults from the controller. In addition, a cluster
 * formatted by Kafka 4.1 or later persists the active controller's initial
 * {@code min.insync.replicas} (Eligible Leader Replicas, KIP-966; see apache/kafka pull request
 * 20237).
 */
record NodeOptions(
    String cluster,
    Optional<Security> security,
    List<Listener> listeners,
    Quorum quorum,
    Set<Role> roles,
    Optional<String> zone,
    Storage storage,
    Map<String, String> brokerDefaults,
    Map<String, String> config,
    Replication replication) {
  /** Merges {@code spec.config} with a pool's config. The pool's values take precedence. */
  static Map<String, String> mergeConfigs(Map<String, Option> cluster, Map<String, Option> pool) {
    Map<String, String> merged = new TreeMap<>();
    for (Map<String, Option> config : List.of(cluster, pool)) {
      for (Map.Entry<String, Option> option : config.entrySet()) {
        merged.put(option.getKey(), option.getValue().text());
      }
    }
    return merged;
  }

  /** Returns the config of one Kafka node, in output order. */
  Map<String, String> configForNode(int id, String pod, String host) {
    boolean broker = roles.contains(Role.BROKER);
    List<Listener> open = new ArrayList<>();
    StringJoiner bound = new StringJoiner(",");
    StringJoiner advertised = new StringJoiner(",");
    StringJoiner protocols = new StringJoiner(",");
    for (Listener listener : listeners) {
      boolean forControllers = listener.purpose() == Listener.Purpose.CONTROLLERS;
      if (listener.isOpenedBy(roles)) {
        open.add(listener);
        bound.add(listener.name() + "://:" + listener.port());
      }
      // Advertise the controller listener only in a dynamic quorum, where a joining controller must
      // announce its own address.
      if (listener.isOpenedBy(roles) && (!forControllers || quorum.isDynamic())) {
        advertised.add(listener.name() + "://" + advertisedAddress(listener, id, pod, host));
      }
      // Brokers need the controller listener in their security protocol map too, because they
      // connect to it.
      if (forControllers || broker) {
        protocols.add(listener.name() + ":" + listener.protocol());
      }
    }
    Map<String, String> options = new LinkedHashMap<>();
    options.put(
        "process.roles", String.join(",", roles.stream().map(Role::configValue).toList()));
    options.put("node.id", Integer.toString(id));
    options.putAll(quorum.propertiesForPod(pod, roles.contains(Role.CONTROLLER)));
    options.put(
        "controller.listener.names",
        String.join(",", listenerNamesFor(Listener.Purpose.CONTROLLERS)));
    options.put("listeners", bound.toString());
    if (advertised.length() > 0) {
      options.put("advertised.listeners", advertised.toString());
    }
    options.put("listener.security.protocol.map", protocols.toString());
    if (broker) {
      options.put(
          "inter.broker.listener.name",
          listenerNamesFor(Listener.Purpose.BROKERS).get(0));
      if (zone.isPresent()) {
        options.put("broker.rack", zone.get());
      }
    }
    security.ifPresent(
        each -> options.putAll(SecurityOptions.nodeProperties(each, cluster, listeners, open)));
    List<String> logDirectories = storage.logDirectories(Integer.toString(id));
    options.put("log.dirs", String.join(",", logDirectories));
    if (storage.volumes() > 1) {
      options.put("metadata.log.dir", logDirectories.get(0));
    }
    if (broker) {
      // Raise the timeout. With Kafka's default of 60 s, a broker exits and enters CrashLoopBackOff
      // while another node is still pulling the image.
      options.put("initial.broker.registration.timeout.ms", "600000");
      options.put("auto.create.topics.enable", "false");
    }
    options.putAll(replication.options());
    options.putAll(brokerDefaults);
    options.putAll(config);
    if (security.isPresent()) {
      SecurityOptions.mergeConfigProviders(options, config);
    }
    return options;
  }

  private static String advertisedAddress(Listener listener, int id, String pod, String host) {
    return listener
        .exposure()
        .map(exposure -> exposure.hostOf(pod) + ":" + exposure.portOf(id))
        .orElse(host + ":" + listener.port());
  }

  /**
   * Returns the names of the listeners with the given purpose. Kafka nodes connect to the first
   * listener in the list.
   */
  private List<String> listenerNamesFor(Listener.Purpose purpose) {
    return Listener.withPurpose(listeners, purpose).stream().map(Listener::name).toList();
  }
}
