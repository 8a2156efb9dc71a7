package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.admin.TopicConfigQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/**
 * Reads the config overrides of topics as each running broker sees them. A broker that restarts can
 * apply the overrides of a deleted topic to a new topic with the same name.
 *
 * <p>To keep an idle pass cheap, only one broker describes all topics, and the brokers take turns.
 * Another broker describes the topics that have changed since all brokers last agreed, or all
 * topics if its connection is new, as it is after a restart.
 */
public final class BrokerViews implements AutoCloseable {
  private final Properties client;
  private final Map<Node, BrokerChannel> channels = new HashMap<>();
  private final Map<String, Map<String, String>> agreed = new HashMap<>();
  private final Map<Integer, String> failures = new TreeMap<>();
  private int turn;

  public BrokerViews(Properties client) {
    this.client = client;
  }

  /** Returns the distinct views of each topic that at least one broker has described. */
  Map<String, Set<Map<String, String>>> read(Collection<Node> running, List<String> topics)
      throws InterruptedException {
    failures.clear();
    List.copyOf(channels.keySet()).stream()
        .filter(broker -> !running.contains(broker))
        .forEach(this::disconnect);
    List<Node> brokers = new ArrayList<>(running);
    brokers.sort(Comparator.comparingInt(Node::id));
    Collections.rotate(brokers, turn++);
    Map<String, Set<Map<String, String>>> views = new HashMap<>();
    Set<String> incomplete = new HashSet<>();
    for (Node broker : brokers) {
      List<String> changed = topics.stream()
          .filter(topic -> !Collections.singleton(agreed.get(topic)).equals(views.get(topic)))
          .collect(Collectors.toList());
      Map<String, Map<String, String>> answer = fetch(broker, changed, topics);
      add(answer, views);
      changed.stream().filter(topic -> !answer.containsKey(topic)).forEach(incomplete::add);
    }
    agreed.clear();
    views.forEach((topic, distinct) -> {
      if (distinct.size() == 1 && !incomplete.contains(topic)) {
        agreed.put(topic, distinct.iterator().next());
      }
    });
    return views;
  }

  /** Reads topics again from every broker that has answered in this pass. */
  Map<String, Set<Map<String, String>>> reread(List<String> topics) throws InterruptedException {
    Map<String, Set<Map<String, String>>> views = new HashMap<>();
    for (Node broker : List.copyOf(channels.keySet())) {
      fetchIfConnected(broker, topics).ifPresent(answer -> add(answer, views));
    }
    return views;
  }

  /** Returns the error of each running broker that has not answered in this pass, by node id. */
  Map<Integer, String> failures() {
    return failures;
  }

  private Map<String, Map<String, String>> fetch(
      Node broker, List<String> changed, List<String> all) throws InterruptedException {
    Optional<Map<String, Map<String, String>>> answer = fetchIfConnected(broker, changed);
    if (answer.isPresent()) {
      return answer.get();
    }
    failures.remove(broker.id());
    channels.put(broker, new BrokerChannel(broker, client));
    return fetchIfConnected(broker, all).orElse(Map.of());
  }

  private Optional<Map<String, Map<String, String>>> fetchIfConnected(
      Node broker, List<String> topics) throws InterruptedException {
    if (!channels.containsKey(broker)) {
      return Optional.empty();
    }
    try {
      return Optional.of(TopicConfigQuery.fetchOverrides(channels.get(broker), topics));
    } catch (IOException e) {
      failures.put(broker.id(), Log.messageWithCauses(e));
      disconnect(broker);
      return Optional.empty();
    }
  }

  private static void add(
      Map<String, Map<String, String>> answer, Map<String, Set<Map<String, String>>> views) {
    answer.forEach((topic, view) ->
        views.computeIfAbsent(topic, name -> new LinkedHashSet<>()).add(view));
  }

  private void disconnect(Node broker) {
    channels.remove(broker).close();
  }

  @Override
  public void close() {
    List.copyOf(channels.keySet()).forEach(this::disconnect);
  }
}
