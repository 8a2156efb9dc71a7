package io.github.kafkak3s.brokers.local.child;

import java.util.Arrays;

/** Runs Kafka together with the readiness agent, without needing {@code -javaagent}. */
public final class ObservedKafka {
  private static final String AGENT_CLASS = "io.github.kafkak3s.node.ReadinessAgent";

  private ObservedKafka() {}

  /**
   * Starts the agent, then Kafka.
   *
   * @param args the agent's argument, followed by Kafka's main class and its arguments
   */
  public static void main(String[] args) throws Exception {
    Class.forName(AGENT_CLASS).getMethod("premain", String.class).invoke(null, args[0]);
    Class.forName(args[1]).getMethod("main", String[].class).invoke(null, (Object)
        Arrays.copyOfRange(args, 2, args.length));
  }
}
