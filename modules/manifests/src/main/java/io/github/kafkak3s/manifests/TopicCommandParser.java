package io.github.kafkak3s.manifests;

import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the options of {@code kafka-topics --create}. It reads the joined command line, because
 * the whole call may be one argument of a wrapper such as {@code kubectl exec}.
 */
final class TopicCommandParser {
  static final String TOOL = "kafka-topics";

  static final String UNKNOWN_ARGUMENTS = "further arguments";

  /** Matches an option with its value, or an unknown part in the form of {@link ShellText#raw}. */
  private static final Pattern OPTION =
      Pattern.compile("(--[a-z-]++)(?:[= ]++(?!--)((?:, (?!--)|\\S)++))?|\0");

  private static final Pattern NAME =
      Pattern.compile("[\"']?([A-Za-z0-9._-]{1,249})(?![A-Za-z0-9._$<\0-])");
  private static final Pattern HOST = Pattern.compile("[\"']?([A-Za-z0-9.-]+):\\d");
  private static final Pattern COUNT = Pattern.compile("(\\d{1,9})\\b");
  private static final Pattern FIRST_REPLICAS = Pattern.compile("([0-9:]++)(?![<\0])");
  private static final Pattern PROPERTY =
      Pattern.compile("[\"']?([a-z0-9.]{1,60})=([^\"';)<$\0]{1,200}+)(?![<$\0])");

  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> config = new LinkedHashMap<>();
  private final Set<String> unevaluated = new LinkedHashSet<>();

  private TopicCommandParser() {}

  static TopicCreateCommand parse(K8sObject object, Command command) {
    TopicCommandParser parser = new TopicCommandParser();
    String line = ShellText.join(command.words()).raw();
    Matcher option = OPTION.matcher(line).region(Math.max(0, line.indexOf(TOOL)), line.length());
    while (option.find()) {
      parser.addOption(
          Objects.toString(option.group(1), UNKNOWN_ARGUMENTS),
          Objects.toString(option.group(2), ""));
    }
    DeclaredTopic topic = new DeclaredTopic(
        object,
        command.location(),
        parser.find("--topic", NAME),
        parser.find("--partitions", COUNT).map(Long::valueOf),
        parser.replicationFactor(),
        parser.config);
    return new TopicCreateCommand(
        topic, parser.find("--bootstrap-server", HOST), List.copyOf(parser.unevaluated));
  }

  private void addOption(String option, String value) {
    values.putIfAbsent(option, value);
    switch (option) {
      case "--config" -> addProperty(value);
      case "--partitions", "--replication-factor" -> {
        if (find(option, COUNT).isEmpty()) {
          unevaluated.add(option);
        }
      }
      case "--create", "--if-not-exists" -> {
        if (!ShellText.isKnown(value)) {
          unevaluated.add(UNKNOWN_ARGUMENTS);
        }
      }
      case "--bootstrap-server", "--zookeeper", "--command-config", "--topic" -> {
        // These options select the cluster or the topic, and do not configure the topic.
      }
      default -> unevaluated.add(option);
    }
  }

  private void addProperty(String assignment) {
    Matcher property = PROPERTY.matcher(assignment);
    if (property.lookingAt()) {
      config.put(property.group(1), property.group(2));
    } else {
      unevaluated.add("--config");
    }
  }

  private Optional<Long> replicationFactor() {
    return find("--replica-assignment", FIRST_REPLICAS)
        .map(replicas -> (long) replicas.split(":").length)
        .or(() -> find("--replication-factor", COUNT).map(Long::valueOf));
  }

  /** Returns the first group of a pattern that matches the start of an option's value. */
  private Optional<String> find(String option, Pattern format) {
    Matcher value = format.matcher(values.getOrDefault(option, ""));
    return value.lookingAt() ? Optional.of(value.group(1)) : Optional.empty();
  }
}
