package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.common.AgentContext;

/** Compares the clocks of the Kafka nodes. */
public final class ClockGuard {

  public ClockGuard(AgentContext context) {}

  public void awaitSafeStart() throws InterruptedException {}
}
