package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Kafka container of a StatefulSet after the user's patches. Defaults that rely on the agent
 * apply only if the patches keep it.
 */
record PatchedKafkaContainer(Map<?, ?> container) {
  private static final String NODE_JAR = MountPaths.configFilePath(BundledProgram.NODE.fileName());

  static PatchedKafkaContainer of(Map<String, Object> statefulSet) {
    if (YamlTrees.valueAt(statefulSet, "spec", "template", "spec", "containers")
        instanceof List<?> containers) {
      for (Object each : containers) {
        if (each instanceof Map<?, ?> container && "kafka".equals(container.get("name"))) {
          return new PatchedKafkaContainer(container);
        }
      }
    }
    return new PatchedKafkaContainer(Map.of());
  }

  /** Returns whether {@code node.jar} is on Kafka's class path, directly or as the agent. */
  boolean loadsNodeJar() {
    return commandContains(NODE_JAR);
  }

  /**
   * Returns whether a {@link ProgressProbe} can work. It needs the agent's progress, a liveness
   * probe that restarts a stalled container, and no second handler in the startup probe.
   */
  boolean supportsProgressProbe() {
    return commandContains("-javaagent:" + NODE_JAR)
        && commandContains(AgentPart.START_PROGRESS.enablingOption())
        && container.containsKey("livenessProbe")
        && Stream.of("tcpSocket", "httpGet", "grpc")
            .allMatch(handler -> YamlTrees.valueAt(container, "startupProbe", handler) == null);
  }

  private boolean commandContains(String text) {
    return container.get("command") instanceof List<?> words
        && words.stream().anyMatch(word -> String.valueOf(word).contains(text));
  }
}
