package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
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
            || K8sObject.mayBeSameNamespace(call.topic().object().namespace(), cluster.namespace());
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
    DeclaredTopic topic = call.topic();
    if (topic.name().isEmpty()) {
      remarks.accept(
          "A script creates topics whose names are not known: " + topic.location() + ".",
          List.of("spec"));
      return;
    }
    String name = topic.name().get();
    addTopicIfAbsent(name, toFields(topic));
    if (!call.unevaluatedOptions().isEmpty()) {
      remarks.accept(
          "Could not evaluate %s of the topic %s (%s). Compare the script with this file manually."
              .formatted(String.join(", ", call.unevaluatedOptions()), name, topic.location()),
          List.of("spec", "topics", name));
    }
  }

  /** Returns a topic in kafka.yaml form. */
  static Map<String, Object> toFields(DeclaredTopic topic) {
    Map<String, Object> fields = new LinkedHashMap<>();
    topic.partitions().ifPresent(partitions -> fields.put("partitions", partitions));
    topic.replicationFactor().ifPresent(factor -> fields.put("replicationFactor", factor));
    Map<String, Object> config = new LinkedHashMap<>();
    topic.config().forEach((name, value) -> config.put(name, KafkaYamlComposer.parseScalar(value)));
    if (!config.isEmpty()) {
      fields.put("config", config);
    }
    return fields;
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
