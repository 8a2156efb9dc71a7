package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TopicCall;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The topics that the manifests create through commands or an environment variable.
 *
 * @param declared the topics in kafka.yaml form, keyed by name
 * @param remarks comments about commands whose topic name could not be determined
 */
record CreatedTopics(Map<String, Map<String, Object>> declared, List<String> remarks) {
  private static final Pattern CONFIG =
      Pattern.compile("--config[= ]+[\"']?([a-z.]{1,60})=([^\\s\"';)<]{1,200}+)(?!<)");

  /**
   * The variable that wurstmeister/kafka and similar images use to create topics. It holds
   * comma-separated {@code name:partitions:replicas[:cleanup.policy]} entries.
   */
  private static final String VARIABLE = "KAFKA_CREATE_TOPICS";

  static CreatedTopics read(ManifestModel bundle, KafkaCluster cluster) {
    CreatedTopics topics = new CreatedTopics(new LinkedHashMap<>(), new ArrayList<>());
    boolean isOnly = bundle.clusters().size() == 1;
    for (TopicCall call : bundle.topicCalls()) {
      // With several clusters, assign each command to the cluster in the same namespace.
      if (isOnly || K8sObject.maybeSameNamespace(call.object().namespace(), cluster.namespace())) {
        topics.add(call);
      }
    }
    for (KafkaNode node : cluster.nodes()) {
      for (String topic : node.environment().text(VARIABLE).orElse("").split("[,\\s]+")) {
        topics.add(topic.split(":", -1));
      }
    }
    return topics;
  }

  private void add(String... fields) {
    Map<String, Object> topic = new LinkedHashMap<>();
    List<String> names = List.of("", "partitions", "replicationFactor");
    for (int i = 1; i < fields.length && !fields[i].isEmpty(); i++) {
      if (i < names.size()) {
        topic.put(names.get(i), KafkaYamlComposer.typed(fields[i]));
      } else {
        topic.put("config", Map.of("cleanup.policy", fields[i]));
      }
    }
    if (!fields[0].isEmpty()) {
      declared.put(fields[0], topic);
    }
  }

  private void add(TopicCall call) {
    if (call.topic().isEmpty()) {
      remarks.add("A script creates topics whose names are not known: " + call.place() + ".");
      return;
    }
    Map<String, Object> config = new LinkedHashMap<>();
    Matcher matcher = CONFIG.matcher(call.text());
    while (matcher.find()) {
      config.put(matcher.group(1), KafkaYamlComposer.typed(matcher.group(2)));
    }
    Map<String, Object> topic = new LinkedHashMap<>();
    call.partitions().ifPresent(partitions -> topic.put("partitions", partitions));
    call.factor().ifPresent(factor -> topic.put("replicationFactor", factor));
    if (!config.isEmpty()) {
      topic.put("config", config);
    }
    declared.put(call.topic().get(), topic);
  }
}
