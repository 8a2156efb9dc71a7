package io.github.kafkak3s.manifests.nodes;

import java.util.stream.Stream;

/**
 * The switch for the elections and restarts that the agent in {@code node.jar} starts by itself.
 */
public final class AutomaticRecovery {
  private static final String OPTION_PREFIX = "-Dkafka-k3s.automaticRecovery=";

  public static final String DISABLING_OPTION = OPTION_PREFIX + "false";

  private AutomaticRecovery() {}

  /** Returns whether any Kafka node of a cluster has the switch turned off. */
  public static boolean isDisabledIn(KafkaCluster cluster) {
    return cluster.nodes().stream().anyMatch(AutomaticRecovery::isDisabledOn);
  }

  private static boolean isDisabledOn(KafkaNode node) {
    return Stream.of(node.environment().knownValue("KAFKA_OPTS").orElse("").split("\\s+"))
        .filter(option -> option.startsWith(OPTION_PREFIX))
        .reduce((earlier, later) -> later)
        .filter(DISABLING_OPTION::equals)
        .isPresent();
  }
}
