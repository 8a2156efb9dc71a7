package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the SCRAM users that the format step must create (KIP-900), by mechanism. */
final class ScramUsers {
  private static final Pattern ADD_SCRAM_ARGUMENT =
      Pattern.compile("(SCRAM-SHA-(?:256|512))=\\[.*?\\bname=([^,\\]\\[]+)");

  private final ManifestModel bundle;
  private final Map<String, Set<String>> users = new TreeMap<>();

  ScramUsers(ManifestModel bundle) {
    this.bundle = bundle;
  }

  /**
   * Adds a listener's SCRAM users: the users from the bundle's format step and the test clients.
   */
  void addListenerUsers(KafkaNode node, ListenerSecurity listener) {
    for (String mechanism :
        listener.isSasl() ? listener.supportedMechanisms() : List.<String>of()) {
      if (mechanism.startsWith("SCRAM-")) {
        Set<String> all = users.computeIfAbsent(mechanism, key -> new LinkedHashSet<>());
        all.addAll(usersInFormatCommand(node).getOrDefault(mechanism, Set.of()));
        boolean isPeers = listener.peerMechanism().filter(mechanism::equals).isPresent();
        // Add the inter-broker user, because brokers need it to authenticate to each other, both
        // locally and in the real cluster.
        if (isPeers && mayCreateUsersElsewhere(node)) {
          all.add(new Authorization(node.effectiveConfig()).peerUserName(listener, mechanism));
        }
        all.add(TestCredentials.SUPER_USER_CLIENT);
        all.add(TestCredentials.UNAUTHORIZED_CLIENT);
      }
    }
  }

  /** Returns the SCRAM users in a Kafka node's format command, by mechanism. */
  private static Map<String, Set<String>> usersInFormatCommand(KafkaNode node) {
    Map<String, Set<String>> written = new TreeMap<>();
    for (String word : node.formatCommand().rawArguments()) {
      Matcher matcher = ADD_SCRAM_ARGUMENT.matcher(word);
      if (matcher.find() && ShellText.isKnown(matcher.group(2))) {
        written
            .computeIfAbsent(matcher.group(1), key -> new LinkedHashSet<>())
            .add(matcher.group(2).trim());
      }
    }
    return written;
  }

  /**
   * Returns whether the bundle may create SCRAM users that are not visible in the format command.
   */
  private boolean mayCreateUsersElsewhere(KafkaNode node) {
    FormatCommand format = node.formatCommand();
    return format.formatter() == FormatCommand.Formatter.UNKNOWN
        || format.formatter() == FormatCommand.Formatter.IMAGE && node.image() == KafkaImage.BITNAMI
        || format.rawArguments().stream()
            .anyMatch(word ->
                !ShellText.isKnown(word) && !ADD_SCRAM_ARGUMENT.matcher(word).find())
        || bundle.hasCommandContaining("kafka-configs", "SCRAM-");
  }

  /** Returns the {@code --add-scram} arguments for {@code kafka-storage format}. */
  List<String> formatArguments(UnaryOperator<String> passwords) {
    List<String> words = new ArrayList<>();
    users.forEach((mechanism, names) -> names.forEach(name -> {
      words.add("--add-scram");
      words.add(mechanism + "=[name=" + name + ",password=" + passwords.apply(name) + "]");
    }));
    return words;
  }

  String describeAddedUsers() {
    return describeUsers(users);
  }

  /** Returns a human-readable list of the SCRAM users in a Kafka node's format command. */
  static String describeUsersOf(KafkaNode node) {
    return describeUsers(usersInFormatCommand(node));
  }

  private static String describeUsers(Map<String, Set<String>> users) {
    return users.entrySet().stream()
        .map(entry -> entry.getKey() + " for " + String.join(", ", entry.getValue()))
        .collect(Collectors.joining(" and "));
  }

  /** Removes {@code --add-scram} and its values from {@code kafka-storage format} arguments. */
  static List<String> withoutScramArguments(List<String> arguments) {
    List<String> others = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      if (word.equals("--add-scram") || word.equals("-S")) {
        i++;
      } else if (!word.startsWith("--add-scram=") && !word.startsWith("-SSCRAM")) {
        others.add(word);
      }
    }
    return List.copyOf(others);
  }
}
