package io.github.kafkak3s.program.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and writes the config overrides of topics and brokers. */
public final class DynamicConfigs {
  /**
   * The number of resources per DescribeConfigs request. Kafka returns every property of each
   * resource, so a single response for all resources could fill the heap.
   */
  public static final int RESOURCES_PER_REQUEST = 200;

  private final Admin admin;

  public DynamicConfigs(Admin admin) {
    this.admin = admin;
  }

  public static ConfigResource topicResource(String name) {
    return new ConfigResource(ConfigResource.Type.TOPIC, name);
  }

  public static ConfigResource brokerResource(int id) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
  }

  /**
   * Returns the config properties that are set at the given level, such as the topic, excluding
   * inherited properties.
   */
  public static Map<String, String> overridesAtLevel(Config config, ConfigSource level) {
    Map<String, String> overrides = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.source() == level && entry.value() != null) {
        overrides.put(entry.name(), entry.value());
      }
    }
    return overrides;
  }

  /** Returns the config overrides of each of the given topics, groups or running brokers. */
  public Map<ConfigResource, Map<String, String>> fetchOverrides(
      Collection<ConfigResource> resources) throws ExecutionException, InterruptedException {
    Map<ConfigResource, Map<String, String>> overrides = new HashMap<>();
    List<ConfigResource> all = new ArrayList<>(resources);
    for (int start = 0; start < all.size(); start += RESOURCES_PER_REQUEST) {
      int end = Math.min(all.size(), start + RESOURCES_PER_REQUEST);
      admin.describeConfigs(all.subList(start, end)).all().get().forEach((resource, config) -> {
        // The constants for groups are missing from the oldest supported client.
        ConfigSource level = ConfigSource.valueOf("DYNAMIC_" + resource.type() + "_CONFIG");
        overrides.put(resource, overridesAtLevel(config, level));
      });
    }
    return overrides;
  }

  public Map<ConfigResource, Map<String, String>> fetchBrokerOverrides(Collection<Integer> brokers)
      throws ExecutionException, InterruptedException {
    return fetchOverrides(
        brokers.stream().map(DynamicConfigs::brokerResource).collect(Collectors.toList()));
  }

  /** Returns the value in effect, whether it is set on the resource or inherited. */
  public ConfigEntry effectiveConfigEntry(ConfigResource resource, String name)
      throws ExecutionException, InterruptedException {
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name);
  }

  public void set(ConfigResource resource, String name, String value)
      throws ExecutionException, InterruptedException {
    alter(resource, Map.of(name, value));
  }

  public void delete(ConfigResource resource, String name)
      throws ExecutionException, InterruptedException {
    alter(resource, Collections.singletonMap(name, null));
  }

  public void deleteAll(ConfigResource resource, Collection<String> names)
      throws ExecutionException, InterruptedException {
    Map<String, String> removals = new HashMap<>();
    names.forEach(name -> removals.put(name, null));
    alter(resource, removals);
  }

  /** Returns a new map of the values that a topic without overrides inherits. */
  public Map<String, String> fetchTopicDefaults() throws ExecutionException, InterruptedException {
    // Validating a topic returns the defaults under the names of the topic properties.
    NewTopic probe = new NewTopic("__kafka_k3s_defaults", 1, (short) 1);
    Config config = admin
        .createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true))
        .config(probe.name())
        .get();
    Map<String, String> defaults = new HashMap<>();
    config.entries().stream()
        .filter(entry -> entry.value() != null)
        .forEach(entry -> defaults.put(entry.name(), entry.value()));
    return defaults;
  }

  /** Changes several overrides atomically. A null value deletes the override. */
  public void alter(ConfigResource resource, Map<String, String> overrides)
      throws ExecutionException, InterruptedException {
    List<AlterConfigOp> operations = new ArrayList<>();
    overrides.forEach((name, value) -> operations.add(new AlterConfigOp(
        new ConfigEntry(name, value), value == null ? OpType.DELETE : OpType.SET)));
    try {
      admin.incrementalAlterConfigs(Map.of(resource, operations)).all().get();
    } catch (ExecutionException e) {
      // Ignore the error if the topic has been deleted, because its config no longer matters.
      if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
        throw e;
      }
    }
  }
}
