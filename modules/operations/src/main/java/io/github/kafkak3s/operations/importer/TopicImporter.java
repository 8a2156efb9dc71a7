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
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private final Map<String, DeclaredTopic> topics = new LinkedHashMap<>();
  private final Notes notes;

  private TopicImporter(Notes notes) {
    this.notes = notes;
  }

  /** Returns the topics whose names are known. */
  static List<DeclaredTopic> readTopics(ManifestModel bundle, KafkaCluster cluster, Notes notes) {
    TopicImporter created = new TopicImporter(notes);
    bundle.topicCalls().stream()
        .filter(call -> targetsCluster(cluster, call, bundle))
        .forEach(created::addTopicFromCommand);
    for (KafkaNode node : cluster.nodes()) {
      String separator =
          node.environment().knownValue(CREATE_TOPICS_VARIABLE + "_SEPARATOR").orElse("");
      String pattern = "\\s|" + Pattern.quote(separator.length() == 1 ? separator : ",");
      for (String topic :
          node.environment().knownValue(CREATE_TOPICS_VARIABLE).orElse("").split(pattern, -1)) {
        created.addTopicFromVariable(node.workload().object(), topic.split(":", 4));
      }
    }
    bundle.workloads().forEach(workload -> created.reportUnsupportedCommands(bundle, workload));
    return List.copyOf(created.topics.values());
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
          .forEach(call -> notes.report(
              Harm.NOT_COMPARED,
              "Could not evaluate a call of %s (%s). Compare it with kafka.yaml manually."
                  .formatted(words[0], call.location()),
              List.of("spec")));
    }
  }

  private void addTopicFromVariable(K8sObject workload, String... fields) {
    String name = fields[0];
    if (name.isEmpty()) {
      return;
    }
    Map<String, String> config =
        fields.length > 3 && !fields[3].isEmpty() ? Map.of("cleanup.policy", fields[3]) : Map.of();
    addTopicIfAbsent(
        name,
        new DeclaredTopic(
            workload,
            workload.location(),
            Optional.of(name),
            parseCount(fields, 1),
            parseCount(fields, 2),
            config));
  }

  private Optional<Long> parseCount(String[] fields, int index) {
    if (index >= fields.length || fields[index].isEmpty()) {
      return Optional.empty();
    }
    Optional<Long> count = DeclaredTopic.parseCount(fields[index]);
    if (count.isEmpty()) {
      notes.reportItem(
          Harm.NOT_COMPARED,
          "Topics with a count in " + CREATE_TOPICS_VARIABLE + " that is not a number",
          fields[0]);
    }
    return count;
  }

  private void addTopicFromCommand(TopicCreateCommand call) {
    DeclaredTopic topic = call.topic();
    if (topic.name().isEmpty()) {
      notes.report(
          Harm.NOT_COMPARED,
          "A script creates topics whose names are not known: " + topic.location() + ".",
          List.of("spec"));
      return;
    }
    String name = topic.name().get();
    addTopicIfAbsent(name, topic);
    if (!call.unevaluatedOptions().isEmpty()) {
      notes.report(
          Harm.NOT_COMPARED,
          "Could not evaluate %s of the topic %s (%s). Compare the script with kafka.yaml manually."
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
  private void addTopicIfAbsent(String name, DeclaredTopic topic) {
    DeclaredTopic first = topics.putIfAbsent(name, topic);
    if (first != null && !toFields(first).equals(toFields(topic))) {
      notes.report(
          Harm.NOT_COMPARED,
          "Left out: a second definition of %s, %s."
              .formatted(name, CommentedYamlWriter.toFlowStyle(toFields(topic))),
          List.of("spec", "topics", name));
    }
  }
}
