package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.List;

/** The environment variables from which a Kafka server's JVM gets its options. */
public final class JvmOptionVariables {
  static final List<String> NAMES = List.of(
      "JAVA_TOOL_OPTIONS",
      "JDK_JAVA_OPTIONS",
      "KAFKA_HEAP_OPTS",
      "KAFKA_JVM_PERFORMANCE_OPTS",
      "KAFKA_GC_LOG_OPTS",
      "KAFKA_JMX_OPTS",
      "KAFKA_LOG4J_OPTS",
      "KAFKA_OPTS",
      "EXTRA_ARGS");

  private JvmOptionVariables() {}

  /** Returns the variables that a node sets. An option overrides those of earlier variables. */
  public static List<EnvVariable> of(KafkaNode node) {
    return NAMES.stream().flatMap(name -> node.environment().get(name).stream()).toList();
  }

  static boolean includes(EnvVariable variable) {
    return NAMES.contains(variable.name());
  }
}
