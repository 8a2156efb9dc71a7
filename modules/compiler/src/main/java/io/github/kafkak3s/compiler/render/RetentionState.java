package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.cluster.TopicHistory;
import io.github.kafkak3s.core.kafka.TopicRetention;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the state lines from which the provisioner decides whether a topic may keep less. */
final class RetentionState {
  private RetentionState() {}

  static void appendState(Cluster cluster, StringBuilder text) {
    if (cluster.topics().isEmpty()) {
      return;
    }
    TopicRetention defaults = TopicRetention.strictestOf(cluster.brokers().stream()
        .map(broker ->
            TopicRetention.ofBroker(name -> Optional.ofNullable(broker.options().get(name))))
        .toList());
    text.append(cluster.brokers().stream()
        .map(broker -> Integer.toString(broker.id()))
        .collect(Collectors.joining(",", "inherited brokers=", "")));
    defaults.values().forEach((name, value) -> {
      // The provisioner reads the value of a variable from the brokers.
      if (TopicRetention.BROKER_PROPERTIES.containsKey(name) && !value.contains("${")) {
        text.append(' ').append(name).append('=').append(value);
      }
    });
    text.append('\n');
    TopicHistory history = cluster.previous().topics();
    for (Topic topic : cluster.topics()) {
      history
          .requestsFor(topic, defaults, cluster.confirmedDeletions())
          .forEach(request -> text.append(request.toLine(topic.name())).append('\n'));
    }
  }
}
