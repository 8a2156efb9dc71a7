package io.github.kafkak3s.lint.rules.topics;

import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.OptionStatus;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects calls to {@code kafka-topics} that always fail. */
final class TopicCommandValidator {
  /** Options that Kafka 3.0 removed or that belong to other tools. */
  private static final Set<String> UNSUPPORTED_OPTIONS = Set.of("--zookeeper", "--broker-list");

  private static final String BOOTSTRAP_SERVER_OPTION = "--bootstrap-server";
  private static final String ADD_BOOTSTRAP_SERVER_HELP =
      "add --bootstrap-server <service>:<port> to the command, using the brokers' Service";

  private TopicCommandValidator() {}

  /** An error in a {@code kafka-topics} call, with advice on how to fix it. */
  record Problem(String message, String help) {}

  /**
   * Returns the reason why a call always fails, or empty if it may succeed. Topic configs are
   * validated against the Kafka release that the nodes run.
   */
  static Optional<Problem> findProblem(Command command, List<KafkaNode> nodes) {
    if (!command.name().matches("kafka-topics(\\.sh)?")) {
      return Optional.empty();
    }
    List<ShellText> arguments = command.arguments();
    boolean hasServer = false;
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i).renderWithPlaceholder("");
      if (UNSUPPORTED_OPTIONS.contains(word)) {
        return Optional.of(new Problem(
            "kafka-topics has no option %s. Use %s instead"
                .formatted(word, BOOTSTRAP_SERVER_OPTION),
            ADD_BOOTSTRAP_SERVER_HELP));
      }
      String before = i > 0 ? arguments.get(i - 1).renderWithPlaceholder("") : "";
      Optional<String> refused = arguments.get(i).isKnown() && command.text().contains("--create")
          ? validateTopicArgument(word.startsWith("--") ? word : before + "=" + word, nodes)
          : Optional.empty();
      if (refused.isPresent()) {
        return Optional.of(new Problem(refused.get(), "correct the argument of kafka-topics"));
      }
      // Match only the start of --bootstrap-server, because Kafka's tools accept abbreviated option
      // names.
      hasServer |= word.startsWith("--b")
          || word.startsWith("-b")
          || word.equals("--help")
          || word.equals("--version")
          || !arguments.get(i).isKnown() && !before.startsWith("-");
    }
    return hasServer
        ? Optional.empty()
        : Optional.of(new Problem(
            "kafka-topics is called without " + BOOTSTRAP_SERVER_OPTION,
            ADD_BOOTSTRAP_SERVER_HELP));
  }

  /**
   * Validates a topic name or topic config, unless it contains a placeholder that a tool may fill
   * in.
   */
  private static Optional<String> validateTopicArgument(String argument, List<KafkaNode> nodes) {
    if (argument.matches("--topic=(?![\\w.-]{1,249}$)[^${<%@]+")) {
      return Optional.of(
          "a topic name may contain only letters, digits, '.', '_' and '-', and at most 249 characters");
    }
    boolean isOneRelease = nodes.stream()
        .allMatch(
            each -> each.isReleaseKnown() && each.release().equals(nodes.get(0).release()));
    if (!isOneRelease || !argument.matches("--config=(?!confluent)[\\w.]+=[^${<%@]+")) {
      return Optional.empty();
    }
    String[] parts = argument.split("=", 3);
    OptionStatus status =
        nodes.get(0).declaredConfig().catalogue().status(OptionScope.TOPIC, parts[1], Map.of());
    return status.isReadByKafkaOrPlugin()
        ? status
            .option()
            .flatMap(each -> each.findProblem(parts[2]))
            .map(why -> parts[1] + " has an invalid value: " + why)
        : Optional.of(status.message());
  }
}
