package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Environment variables that Kafka's start scripts and the image entrypoints read, and that are not
 * Kafka properties. Based on the published sources of those scripts.
 */
final class StartScriptVariables {
  private static final String PREFIX = "KAFKA_";

  /**
   * Variables that a start script reads. The image also converts them to properties, which Kafka
   * ignores.
   */
  private static final Set<String> SCRIPT_VARIABLES = Set.of("""
      KAFKA_DEBUG KAFKA_HOME KAFKA_JMX_HOSTNAME KAFKA_JMX_PORT KAFKA_SSL_KEY_CREDENTIALS \
      KAFKA_SSL_KEYSTORE_CREDENTIALS KAFKA_SSL_KEYSTORE_FILENAME KAFKA_SSL_TRUSTSTORE_CREDENTIALS \
      KAFKA_SSL_TRUSTSTORE_FILENAME \
      """.split(" "));

  /**
   * Maps common wrong variable names, without the {@code KAFKA_} prefix, to the intended variable.
   */
  private static final Map<String, String> INTENDED_NAMES = Map.ofEntries(
      Map.entry("CLUSTER_ID", "CLUSTER_ID"),
      Map.entry("CLUSTER_UUID", "CLUSTER_ID"),
      Map.entry("ENABLE_KRAFT", "KAFKA_PROCESS_ROLES"),
      Map.entry("KRAFT_ENABLED", "KAFKA_PROCESS_ROLES"),
      Map.entry("KRAFT_MODE", "KAFKA_PROCESS_ROLES"),
      Map.entry("MODE", "KAFKA_PROCESS_ROLES"),
      Map.entry("ROLES", "KAFKA_PROCESS_ROLES"),
      Map.entry("HEAP", "KAFKA_HEAP_OPTS"),
      Map.entry("HEAP_SIZE", "KAFKA_HEAP_OPTS"),
      Map.entry("MEMORY", "KAFKA_HEAP_OPTS"),
      Map.entry("JAVA_OPTS", "KAFKA_OPTS"),
      Map.entry("JVM_OPTS", "KAFKA_OPTS"),
      Map.entry("LOG_LEVEL", "KAFKA_LOG4J_ROOT_LOGLEVEL"),
      Map.entry("LOGLEVEL", "KAFKA_LOG4J_ROOT_LOGLEVEL"),
      Map.entry("LOG4J_LOGLEVEL", "KAFKA_LOG4J_ROOT_LOGLEVEL"),
      Map.entry("ROOT_LOGLEVEL", "KAFKA_LOG4J_ROOT_LOGLEVEL"));

  private static final List<String> JVM_AND_LOGGING_VARIABLES = List.of("""
      KAFKA_GC_LOG_OPTS KAFKA_HEAP_OPTS KAFKA_JMX_OPTS KAFKA_JVM_PERFORMANCE_OPTS \
      KAFKA_LOG4J_LOGGERS KAFKA_LOG4J_OPTS KAFKA_LOG4J_ROOT_LOGLEVEL KAFKA_OPTS \
      """.split(" "));

  private StartScriptVariables() {}

  /**
   * Returns whether an environment variable is used by a script or referenced by another variable.
   *
   * @param usedVariables the variables that the bundle's scripts and other variables refer to
   */
  static boolean isUsedByScriptOrVariable(Set<String> usedVariables, String variable) {
    return SCRIPT_VARIABLES.contains(variable) || usedVariables.contains(variable);
  }

  /** Returns help text for a variable that the image converts to an unknown property. */
  static String helpText(KafkaNode node, String variable) {
    String intended = variable.startsWith(PREFIX) && node.image() != KafkaImage.BITNAMI
        ? INTENDED_NAMES.get(variable.substring(PREFIX.length()))
        : null;
    if (intended != null) {
      return "use %s, which the image %s reads"
          .formatted(intended, node.container().image().shortRepository());
    }
    List<String> names = new ArrayList<>(JVM_AND_LOGGING_VARIABLES);
    for (String option : node.declaredConfig().catalogue().names(OptionScope.BROKER)) {
      node.image().variableForProperty(option).ifPresent(names::add);
    }
    Optional<String> near = NearestName.findAmong(variable, names);
    return near.isEmpty()
        ? "remove this variable"
        : node.environment().get(near.get()).isPresent()
            ? "remove this variable, because " + near.get() + " is already set"
            : "did you mean \"" + near.get() + "\"?";
  }
}
