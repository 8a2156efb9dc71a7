package io.github.kafkak3s.lint;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A kafka.yaml that random edits change: its brokers, zones, replication settings and topics. */
final class HistoryFile {
  private static final List<String> ZONES = List.of("a", "b", "c");
  private static final List<String> TOPICS = List.of("orders", "cache");
  private static final String MIN_ISR = "min.insync.replicas";

  private final int[] brokersByPool = {1, 1, 1};
  private List<String> zonesByPool = List.of();
  private final Set<String> drain = new TreeSet<>();
  private final Map<String, Object> config = new TreeMap<>();
  private final Map<String, Map<String, Object>> topicFields = new TreeMap<>();
  private final Map<String, Map<String, Object>> topicConfigs = new TreeMap<>();

  HistoryFile copy() {
    HistoryFile copy = new HistoryFile();
    System.arraycopy(brokersByPool, 0, copy.brokersByPool, 0, brokersByPool.length);
    copy.zonesByPool = zonesByPool;
    copy.drain.addAll(drain);
    copy.config.putAll(config);
    topicFields.forEach((name, fields) -> copy.topicFields.put(name, new TreeMap<>(fields)));
    topicConfigs.forEach((name, values) -> copy.topicConfigs.put(name, new TreeMap<>(values)));
    return copy;
  }

  void edit(Random random) {
    int pool = random.nextInt(brokersByPool.length);
    String topic = TOPICS.get(random.nextInt(TOPICS.size()));
    switch (random.nextInt(14)) {
      case 0, 1 -> brokersByPool[pool]++;
      case 2 -> drainOrRemoveBroker(pool);
      case 3, 4 -> zonesByPool = random.nextInt(4) == 0 ? List.of("a", "a", "b") : ZONES;
      case 5, 6 -> setOrRemove(config, "default.replication.factor", 2 + random.nextInt(3), random);
      case 7 -> setOrRemove(config, MIN_ISR, 1 + random.nextInt(2), random);
      case 8 ->
        setOrRemove(
            config,
            pick(random, "transaction.state.log.min.isr", "offsets.topic.replication.factor"),
            1 + random.nextInt(3),
            random);
      case 9, 10 ->
        setOrRemove(
            declare(topic, topicFields), "replicationFactor", 1 + random.nextInt(4), random);
      case 11 -> setOrRemove(declare(topic, topicConfigs), MIN_ISR, 1 + random.nextInt(2), random);
      case 12 -> {
        if (random.nextBoolean()) {
          setOrRemove(declare(topic, topicConfigs), "unclean.leader.election.enable", true, random);
        } else {
          setOrRemove(
              declare(topic, topicFields), "exemptFromGuarantees", "can be rebuilt", random);
        }
      }
      default -> {
        if (topicFields.remove(topic) == null) {
          declare(topic, topicFields);
        } else {
          topicConfigs.remove(topic);
        }
      }
    }
  }

  private void drainOrRemoveBroker(int pool) {
    String pod = "kafka-pool%s-%s".formatted(pool, brokersByPool[pool] - 1);
    if (!drain.remove(pod)) {
      drain.add(pod);
    } else if (brokersByPool[pool] > 1) {
      brokersByPool[pool]--;
    }
  }

  private Map<String, Object> declare(String topic, Map<String, Map<String, Object>> part) {
    topicFields.putIfAbsent(topic, new TreeMap<>());
    topicConfigs.putIfAbsent(topic, new TreeMap<>());
    return part.get(topic);
  }

  private static String pick(Random random, String first, String second) {
    return random.nextBoolean() ? first : second;
  }

  private static void setOrRemove(
      Map<String, Object> fields, String name, Object value, Random random) {
    if (fields.containsKey(name) && random.nextInt(3) > 0) {
      fields.remove(name);
    } else {
      fields.put(name, value);
    }
  }

  /** Returns the file. The controllers are in three zones, so that only topics limit the claims. */
  String text() {
    StringBuilder text = new StringBuilder("""
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          nodePools:
        """);
    for (int pool = 0; pool < brokersByPool.length; pool++) {
      text.append(
          "    voter%s: {roles: [controller], replicas: 1, firstNodeId: %s, zone: %s, storage: {size: 10Gi}}\n"
              .formatted(pool, pool, ZONES.get(pool)));
      text.append(
          "    pool%s: {roles: [broker], replicas: %s, firstNodeId: %s, %sstorage: {size: 100Gi}}\n"
              .formatted(
                  pool,
                  brokersByPool[pool],
                  10 * (pool + 1),
                  zonesByPool.isEmpty() ? "" : "zone: " + zonesByPool.get(pool) + ", "));
    }
    text.append("  drain: " + drain + "\n  config: " + flowMap(config) + "\n");
    Map<String, Object> topics = new TreeMap<>();
    topicFields.forEach((name, fields) -> {
      Map<String, Object> all = new TreeMap<>(fields);
      all.put("config", flowMap(topicConfigs.get(name)));
      topics.put(name, flowMap(all));
    });
    return text + "  topics: " + flowMap(topics) + "\n";
  }

  private static String flowMap(Map<String, Object> entries) {
    return entries.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
