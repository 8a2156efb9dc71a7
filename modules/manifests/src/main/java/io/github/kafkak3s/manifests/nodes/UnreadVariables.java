package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The environment variables that the image's entrypoint would convert to config properties, if the
 * start command did not bypass it.
 *
 * @param byProperty the variables that nothing reads, by the name of their property
 * @param areWholeConfig whether these variables are a KRaft node's only configuration, so that
 *     Kafka starts with an unchanged sample file instead
 */
public record UnreadVariables(Map<String, EnvVariable> byProperty, boolean areWholeConfig) {
  private static final UnreadVariables NONE = new UnreadVariables(Map.of(), false);

  /** Finds nothing if a part of the startup that cannot be analyzed may read the variables. */
  static UnreadVariables of(ResolvedPod pod, KafkaNodeConfig effective) {
    if (pod.startMethod().mechanism() != KafkaStartMethod.Mechanism.COMMAND) {
      return NONE;
    }
    boolean usesSample = usesUnchangedSample(pod, effective);
    if (!usesSample && !effective.isComplete()) {
      return NONE;
    }
    Map<String, EnvVariable> unread = new LinkedHashMap<>();
    for (EnvVariable variable : pod.mainLaunch().environment().all()) {
      pod.image()
          .propertyForVariable(variable.name())
          .filter(property -> effective.catalogue().findBrokerProperty(property).isPresent())
          .filter(property -> variable.source() != EnvVariable.Source.POD)
          .ifPresent(property -> unread.put(property, variable));
    }
    if (unread.isEmpty()) {
      return NONE;
    }
    Set<String> referenced = pod.referencedVariableNames();
    unread
        .values()
        .removeIf(
            variable -> referenced.contains(variable.name()) || isMentioned(variable.name(), pod));
    boolean areWholeConfig = usesSample
        && effective.allProperties().stream().noneMatch(NodeProperty::isExplicit)
        && unread.containsKey("process.roles");
    if (!areWholeConfig) {
      unread.entrySet().removeIf(entry -> hasEffectiveValue(entry, effective));
    }
    return new UnreadVariables(unread, areWholeConfig);
  }

  /**
   * Returns whether a mounted or written file, or a reference for the kubelet, names a variable.
   */
  private static boolean isMentioned(String name, ResolvedPod pod) {
    return pod.launches().stream()
            .flatMap(launch -> launch.files().values().stream())
            .anyMatch(file -> file.text().raw().contains(name))
        || pod.container().commandLine().stream()
            .anyMatch(word -> word.text().contains("$(" + name + ")"));
  }

  private static boolean usesUnchangedSample(ResolvedPod pod, KafkaNodeConfig effective) {
    Optional<String> path = pod.propertiesFilePath();
    return path.isPresent()
        && pod.mainLaunch().arguments().stream().allMatch(word -> word.text().isKnown())
        && SampleConfig.isUnchanged(path.get(), pod, effective.catalogue());
  }

  private static boolean hasEffectiveValue(
      Map.Entry<String, EnvVariable> variable, KafkaNodeConfig effective) {
    return variable.getValue().value().equals(effective.value(variable.getKey()));
  }
}
