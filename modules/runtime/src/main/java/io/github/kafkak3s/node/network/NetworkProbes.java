package io.github.kafkak3s.node.network;

import io.github.kafkak3s.node.common.AgentContext;

/** Measures the pod network between the Kafka nodes. */
public final class NetworkProbes {

  private NetworkProbes() {}

  public static void start(AgentContext context) {}
}
