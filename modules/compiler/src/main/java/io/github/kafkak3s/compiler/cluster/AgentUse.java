package io.github.kafkak3s.compiler.cluster;

/** Whether a committed bundle runs the agent, or records that an earlier bundle did. */
public enum AgentUse {
  NOT_RECORDED,
  FORMER,
  CURRENT;

  /** The line of {@code format.policy} that records {@link #FORMER}. */
  public static final String POLICY_LINE = "# This cluster has run the agent.";
}
