package io.github.kafkak3s.compiler.cluster;

/** Whether a committed bundle runs the agent, or records that an earlier bundle did. */
public enum AgentUse {
  NEVER,
  /** The cluster is older than the record, so its disks may have files of the agent. */
  UNKNOWN,
  FORMER,
  CURRENT;

  /** The line of {@code format.policy} that records {@link #FORMER}. */
  public static final String POLICY_LINE = "# This cluster has run the agent.";

  /** Returns whether the cluster is known to have run the agent. */
  public boolean isKnown() {
    return this == FORMER || this == CURRENT;
  }
}
