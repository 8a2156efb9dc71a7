package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Verifies that every running broker has the topic configs that a pass has written, and repairs the
 * overrides that a broker has kept from a deleted topic. An instance serves one pass.
 */
final class ConfigReadBack {
  private static final int MAX_READS = 20;
  private static final long PAUSE_MILLIS = 100;

  private final BrokerViews brokers;

  /** The old values that a broker may still have, by topic. Null means no override. */
  private final Map<String, Map<String, String>> outdated = new TreeMap<>();

  private final Map<String, Map<String, String>> written = new HashMap<>();

  ConfigReadBack(BrokerViews brokers) {
    this.brokers = brokers;
  }

  /** Adds a change that the controller has accepted. */
  void expect(String topic, Map<String, String> before, Map<String, String> after) {
    ConfigChanges.differingProperties(after, before)
        .forEach(name ->
            outdated.computeIfAbsent(topic, key -> new TreeMap<>()).put(name, before.get(name)));
    written.put(topic, after);
  }

  void verify(Admin admin, DesiredState state, ChangeSet changes, Log log)
      throws ExecutionException, InterruptedException {
    awaitBrokers();
    if (outdated.isEmpty()) {
      return;
    }
    DynamicConfigs configs = new DynamicConfigs(admin);
    Map<String, String> inherited = configs.fetchTopicDefaults();
    inherited.putAll(BrokerDefaults.fetch(admin, state).declared());
    for (Map.Entry<String, Map<String, String>> topic : outdated.entrySet()) {
      Map<String, String> stale = new TreeMap<>(topic.getValue());
      stale.keySet().removeAll(written.get(topic.getKey()).keySet());
      if (!stale.isEmpty()) {
        // The controller ignores the removal of an override that only a broker has.
        ConfigResource resource = DynamicConfigs.topicResource(topic.getKey());
        stale.replaceAll(inherited::getOrDefault);
        configs.alter(resource, stale);
        configs.deleteAll(resource, stale.keySet());
        log.printLine("topic " + topic.getKey() + ": reset " + String.join(" and ", stale.keySet())
            + ", which a broker had kept after the removal");
      }
    }
    awaitBrokers();
    outdated.forEach((topic, values) -> changes.report(
        Subject.topic(topic),
        Code.RETRYING,
        "topic " + topic + ": a broker still has the old "
            + String.join(" and ", values.keySet())));
  }

  private void awaitBrokers() throws InterruptedException {
    for (int read = 0; read < MAX_READS && !outdated.isEmpty(); read++) {
      Thread.sleep(read == 0 ? 0 : PAUSE_MILLIS);
      Map<String, Set<Map<String, String>>> views = brokers.reread(List.copyOf(outdated.keySet()));
      outdated.forEach((topic, values) -> values
          .entrySet()
          .removeIf(old -> views.getOrDefault(topic, Set.of()).stream()
              .noneMatch(view -> Objects.equals(view.get(old.getKey()), old.getValue()))));
      outdated.values().removeIf(Map::isEmpty);
    }
  }
}
