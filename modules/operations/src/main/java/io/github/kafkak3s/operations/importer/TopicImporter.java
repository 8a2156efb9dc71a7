package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the topics that the imported manifests create, either with {@code kafka-topics} commands or
 * through an environment variable.
 */
final class TopicImporter {
  /**
   * The variable that wurstmeister/kafka and similar images use to create topics. It holds
   * comma-separated {@code name:partitions:replicas[:cleanup.policy]} entries.
   */
  static final String CREATE_TOPICS_VARIABLE = "KAFKA_CREATE_TOPICS";

  /**
   * Matches a {@code kafka-topics} option with its value, or an unknown part in the form of
   * {@link ShellText#raw}.
   */
  private static final Pattern TOPICS_TOOL_ARGUMENT =
      Pattern.compile("(--[a-z-]++)(?:[= ]++(?!--)((?:, (?!--)|\\S)++))?|\0");

  private static final Pattern CONFIG_ASSIGNMENT =
      Pattern.compile("[\"']?([a-z0-9.]{1,60})=([^\"';)<$\0]{1,200}+)(?![<$\0]).*");

  private static final Set<String> IGNORED_FLAGS = Set.of("--create", "--if-not-exists");

  /**
   * The {@code kafka-topics} options that select the cluster or name the topic, as opposed to
   * options that configure the topic.
   */
  private static final Set<String> SELECTOR_OPTIONS =
      Set.of("--bootstrap-server", "--zookeeper", "--command-config", "--topic");

  /** The commands that change topics or settings in ways that are not imported. */
  private static final List<String> UNSUPPORTED_COMMANDS = List.of(
      "kafka-topics --alter", "kafka-topics --delete", "kafka-configs --alter", "rpk topic create");

  private final Map<String, Map<String, Object>> topics = new LinkedHashMap<>();
  private final BiConsumer<String, List<String>> remarks;

  private TopicImporter(BiConsumer<String, List<String>> remarks) {
    this.remarks = remarks;
  }

  /** Returns the topics in kafka.yaml form, keyed by name. */
  static Map<String, Map<String, Object>> readTopics(
      ManifestModel bundle, KafkaCluster cluster, BiConsumer<String, List<String>> remarks) {
    TopicImporter created = new TopicImporter(remarks);
    bundle.topicCalls().stream()
        .filter(call -> targetsCluster(cluster, call, bundle))
        .forEach(created::addTopicFromCommand);
    for (KafkaNode node : cluster.nodes()) {
      String separator =
          node.environment().knownValue(CREATE_TOPICS_VARIABLE + "_SEPARATOR").orElse("");
      String pattern = "\\s|" + Pattern.quote(separator.length() == 1 ? separator : ",");
      for (String topic :
          node.environment().knownValue(CREATE_TOPICS_VARIABLE).orElse("").split(pattern, -1)) {
        created.addTopicFromVariable(topic.split(":", 4));
      }
    }
    bundle.workloads().forEach(workload -> created.reportUnsupportedCommands(bundle, workload));
    return created.topics;
  }

  /**
   * Returns whether a command targets the given cluster, judging by its bootstrap server or else by
   * its namespace.
   */
  private static boolean targetsCluster(
      KafkaCluster cluster, TopicCreateCommand call, ManifestModel bundle) {
    List<KafkaCluster> targets = bundle.clusters().stream()
        .filter(each -> !call.targetsOtherCluster(each, bundle))
        .toList();
    return targets.size() == 1
        ? targets.contains(cluster)
        : bundle.clusters().size() == 1
            || K8sObject.mayBeSameNamespace(call.object().namespace(), cluster.namespace());
  }

  private void reportUnsupportedCommands(ManifestModel bundle, Workload workload) {
    for (String command : UNSUPPORTED_COMMANDS) {
      String[] words = command.split(" ", -1);
      ContainerScript.findCommandsContaining(bundle.set(), workload, words).stream()
          // Skip the commands that create SCRAM users, because those users are imported separately.
          .filter(call -> !call.text().contains("SCRAM-SHA-"))
          .forEach(call -> remarks.accept(
              "Could not evaluate a call of %s (%s). Compare it with this file manually."
                  .formatted(words[0], call.location()),
              List.of("spec")));
    }
  }

  private void addTopicFromVariable(String... fields) {
    Map<String, Object> topic = new LinkedHashMap<>();
    List<String> names = List.of("", "partitions", "replicationFactor");
    for (int i = 1; i < fields.length; i++) {
      if (fields[i].isEmpty()) {
        continue;
      }
      if (i < names.size()) {
        topic.put(names.get(i), KafkaYamlComposer.parseScalar(fields[i]));
      } else {
        topic.put("config", Map.of("cleanup.policy", fields[i]));
      }
    }
    if (!fields[0].isEmpty()) {
      addTopicIfAbsent(fields[0], topic);
    }
  }

  private void addTopicFromCommand(TopicCreateCommand call) {
    if (call.topic().isEmpty()) {
      remarks.accept(
          "A script creates topics whose names are not known: " + call.location() + ".",
          List.of("spec"));
      return;
    }
    Map<String, Object> config = new LinkedHashMap<>();
    Set<String> unknown = new LinkedHashSet<>();
    String line = call.commandLine().raw();
    Matcher argument = TOPICS_TOOL_ARGUMENT.matcher(line);
    argument.region(Math.max(0, line.indexOf("kafka-topics")), line.length());
    while (argument.find()) {
      String option = Objects.toString(argument.group(1), "further arguments");
      String value = Objects.toString(argument.group(2), "");
      Matcher setting = CONFIG_ASSIGNMENT.matcher(value);
      if (option.equals("--config") && setting.matches()) {
        config.put(setting.group(1), KafkaYamlComposer.parseScalar(setting.group(2)));
      } else if (IGNORED_FLAGS.contains(option) && !ShellText.isKnown(value)) {
        unknown.add("further arguments");
      } else if (!isOptionImported(option, call)) {
        unknown.add(option);
      }
    }
    Map<String, Object> topic = new LinkedHashMap<>();
    call.partitions().ifPresent(partitions -> topic.put("partitions", partitions));
    call.replicationFactor().ifPresent(factor -> topic.put("replicationFactor", factor));
    if (!config.isEmpty()) {
      topic.put("config", config);
    }
    addTopicIfAbsent(call.topic().get(), topic);
    if (!unknown.isEmpty()) {
      remarks.accept(
          "Could not evaluate %s of the topic %s (%s). Compare the script with this file manually."
              .formatted(String.join(", ", unknown), call.topic().get(), call.location()),
          List.of("spec", "topics", call.topic().get()));
    }
  }

  private static boolean isOptionImported(String option, TopicCreateCommand call) {
    return switch (option) {
      case "--partitions" -> call.partitions().isPresent();
      case "--replication-factor" -> call.replicationFactor().isPresent();
      default -> IGNORED_FLAGS.contains(option) || SELECTOR_OPTIONS.contains(option);
    };
  }

  /** Adds a topic unless it is already declared. The first definition wins, as it does in Kafka. */
  private void addTopicIfAbsent(String name, Map<String, Object> topic) {
    Map<String, Object> first = topics.putIfAbsent(name, topic);
    if (first != null && !first.equals(topic)) {
      remarks.accept(
          "Left out: a second definition of %s, %s."
              .formatted(name, CommentedYamlWriter.toFlowStyle(topic)),
          List.of("spec", "topics", name));
    }
  }
}
