package io.github.kafkak3s.lint.rules.topics;

import io.github.kafkak3s.core.kafka.OptionKind;
import io.github.kafkak3s.core.kafka.OptionStatus;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects calls to {@code kafka-topics} that always fail. */
final class RefusedCall {
  /** Options that Kafka 3.0 removed or that belong to other tools. */
  private static final Set<String> REMOVED = Set.of("--zookeeper", "--broker-list");

  private static final String SERVER = "--bootstrap-server";

  private RefusedCall() {}

  /**
   * Returns an error message if the call always fails. Topic configs are validated against the
   * nodes' Kafka release.
   */
  static Optional<String> of(Command command, List<KafkaNode> nodes) {
    if (!command.name().matches("kafka-topics(\\.sh)?")) {
      return Optional.empty();
    }
    List<ShellText> arguments = command.arguments();
    boolean hasServer = false;
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i).shown("");
      if (REMOVED.contains(word)) {
        return Optional.of("kafka-topics has no option %s, only %s".formatted(word, SERVER));
      }
      String before = i > 0 ? arguments.get(i - 1).shown("") : "";
      Optional<String> refused = arguments.get(i).isKnown() && command.text().contains("--create")
          ? ofTopic(word.startsWith("--") ? word : before + "=" + word, nodes)
          : Optional.empty();
      if (refused.isPresent()) {
        return refused;
      }
      // Kafka's tools accept abbreviated option names.
      hasServer |= word.startsWith("--b")
          || word.startsWith("-b")
          || word.equals("--help")
          || word.equals("--version")
          || !arguments.get(i).isKnown() && !before.startsWith("-");
    }
    return hasServer ? Optional.empty() : Optional.of("kafka-topics is called without " + SERVER);
  }

  /**
   * Validates a topic name or topic config, unless it contains a placeholder that a tool may fill
   * in.
   */
  private static Optional<String> ofTopic(String given, List<KafkaNode> nodes) {
    if (given.matches("--topic=(?![\\w.-]{1,249}$)[^${<%@]+")) {
      return Optional.of("a topic name has only letters, digits, '.', '_' and '-', at most 249");
    }
    boolean isOneRelease = nodes.stream()
        .allMatch(
            each -> each.isReleaseKnown() && each.release().equals(nodes.get(0).release()));
    if (!isOneRelease || !given.matches("--config=(?!confluent)[\\w.]+=[^${<%@]+")) {
      return Optional.empty();
    }
    String[] parts = given.split("=", 3);
    OptionStatus status =
        nodes.get(0).declared().catalogue().status(OptionKind.TOPIC, parts[1], Map.of());
    return status.isRead()
        ? status.option().flatMap(each -> each.problem(parts[2])).map(why -> parts[1] + ": " + why)
        : Optional.of(status.message());
  }
}
