package io.github.kafkak3s.manifests.provisioner;

import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the topics that the provisioner creates. */
public final class ProvisionedTopics {
  private ProvisionedTopics() {}

  /** Returns the topics in the state files of the given ConfigMaps, except for absent topics. */
  public static List<DeclaredTopic> findIn(List<K8sObject> configMaps) {
    List<DeclaredTopic> topics = new ArrayList<>();
    for (K8sObject configMap : configMaps) {
      StateFile part = StateFile.of(List.of(configMap));
      for (StateLine line : part.lines(StateLine.Kind.TOPIC)) {
        if (!line.isAbsent()) {
          topics.add(toTopic(configMap, line, part.exemptionOf(line.name())));
        }
      }
    }
    return List.copyOf(topics);
  }

  private static DeclaredTopic toTopic(
      K8sObject configMap, StateLine line, Optional<String> exemption) {
    Map<String, String> config = line.settings();
    Optional<Long> partitions = removeCount(config, StateLine.PARTITIONS);
    Optional<Long> replicas = removeCount(config, StateLine.REPLICAS);
    return new DeclaredTopic(
        configMap,
        line.location(),
        Optional.of(line.name()),
        partitions,
        replicas,
        config,
        exemption);
  }

  private static Optional<Long> removeCount(Map<String, String> settings, String name) {
    return Optional.ofNullable(settings.remove(name)).flatMap(DeclaredTopic::parseCount);
  }
}
