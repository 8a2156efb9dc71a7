package io.github.kafkak3s.manifests.nodes;

/**
 * The switch for the elections and restarts that the agent in {@code node.jar} starts by itself.
 */
public final class AutomaticRecovery {
  private static final String OPTION_PREFIX = "-Dkafka-k3s.automaticRecovery=";

  public static final String DISABLING_OPTION = OPTION_PREFIX + "false";

  private AutomaticRecovery() {}
}
