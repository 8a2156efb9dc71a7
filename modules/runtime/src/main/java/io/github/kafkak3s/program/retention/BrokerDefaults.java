package io.github.kafkak3s.program.retention;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.state.DesiredState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** The retention defaults that topics inherit, under the names of the topic config properties. */
public final class BrokerDefaults {
  /** The assumed defaults of a broker that does not answer. They keep nothing. */
  private static final Map<String, String> UNKNOWN = Map.of(
      CLEANUP_POLICY_CONFIG,
      "compact,delete",
      Limit.TIME.property(),
      "0",
      Limit.SIZE.property(),
      "0",
      Limit.VERSIONS.property(),
      "0",
      Limit.TOMBSTONES.property(),
      "0");

  private static final int TIMEOUT_MS = 5_000;

  private final Map<String, String> declared;
  private final Map<String, Map<String, String>> byBroker;

  /**
   * Combines the declared and the live defaults.
   *
   * @param running the defaults of each broker that answered, by node id; not empty
   */
  public BrokerDefaults(DesiredState state, Map<String, Map<String, String>> running) {
    declared = new HashMap<>(running.values().iterator().next());
    declared.putAll(state.mergedOptionsOfKind("inherited"));
    byBroker = new TreeMap<>(running);
    if (declared.containsKey("brokers")) {
      for (String id : declared.remove("brokers").split(",", -1)) {
        byBroker.putIfAbsent(id, UNKNOWN);
      }
    }
  }

  /** Returns the defaults of a cluster whose brokers all run with the given values. */
  public static BrokerDefaults uniform(Map<String, String> values) {
    return new BrokerDefaults(new DesiredState(List.of()), Map.of("all", values));
  }

  public static BrokerDefaults fetch(Admin admin, DesiredState state)
      throws ExecutionException, InterruptedException {
    List<ConfigResource> brokers = admin.describeCluster().nodes().get().stream()
        .map(node -> DynamicConfigs.brokerResource(node.id()))
        .collect(Collectors.toList());
    Map<ConfigResource, KafkaFuture<Config>> answers = admin
        .describeConfigs(brokers, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
        .values();
    Map<String, Map<String, String>> running = new TreeMap<>();
    for (ConfigResource broker : brokers) {
      try {
        running.put(broker.name(), defaultsIn(answers.get(broker).get()));
      } catch (ExecutionException e) {
        // A broker that has just crashed is listed until the controller fences it.
        if (!(e.getCause() instanceof RetriableException)) {
          throw e;
        }
      }
    }
    if (running.isEmpty()) {
      throw new ExecutionException(
          new TimeoutException("No broker has reported its retention defaults."));
    }
    return new BrokerDefaults(state, running);
  }

  private static Map<String, String> defaultsIn(Config broker) {
    return Map.of(
        CLEANUP_POLICY_CONFIG,
        broker.get("log.cleanup.policy").value(),
        Limit.TIME.property(),
        retentionMillis(broker),
        Limit.SIZE.property(),
        broker.get("log.retention.bytes").value(),
        Limit.VERSIONS.property(),
        broker.get("log.cleaner.min.compaction.lag.ms").value(),
        Limit.TOMBSTONES.property(),
        broker.get("log.cleaner.delete.retention.ms").value());
  }

  private static String retentionMillis(Config broker) {
    String millis = broker.get("log.retention.ms").value();
    if (millis != null) {
      return millis;
    }
    String minutes = broker.get("log.retention.minutes").value();
    long time = minutes != null
        ? TimeUnit.MINUTES.toMillis(Long.parseLong(minutes.strip()))
        : TimeUnit.HOURS.toMillis(
            Long.parseLong(broker.get("log.retention.hours").value().strip()));
    return Long.toString(Math.max(-1, time));
  }

  /** Returns the defaults that apply once all brokers run this commit. */
  public Map<String, String> declared() {
    return declared;
  }

  /** Returns the defaults of each running or declared broker, by node id. */
  Map<String, Map<String, String>> byBroker() {
    return byBroker;
  }

  public boolean isDown(String brokerId) {
    return byBroker.get(brokerId).equals(UNKNOWN);
  }

  /** Returns the most that a topic keeps on any broker, now or with the declared defaults. */
  long largestAmount(Limit limit, Map<String, String> overrides) {
    return byBroker.values().stream()
        .mapToLong(defaults -> limit.amount(overrides, defaults))
        .reduce(limit.amount(overrides, declared), Math::max);
  }

  /** Returns the defaults of the running broker on which a topic keeps the least. */
  Map<String, String> strictestRunning(Limit limit, Map<String, String> overrides) {
    return byBroker.values().stream()
        .filter(defaults -> !defaults.equals(UNKNOWN))
        .min(Comparator.comparingLong(defaults -> limit.amount(overrides, defaults)))
        .orElse(UNKNOWN);
  }
}
