package io.github.kafkak3s.compiler.cluster;

import java.util.List;
import java.util.Set;

/**
 * The state of the running cluster, as its previous bundle records it.
 *
 * @param agentConfigMaps the names of the ConfigMaps for {@code node.jar}, which pods may mount
 * @param mayBeUnformed whether no bundle has allowed the cluster to form yet
 * @param cipherSuites the values of {@code ssl.cipher.suites}, also those of single listeners
 */
public record PreviousState(
    CommittedQuorumState quorum,
    CommittedPlacement placement,
    TopicHistory topics,
    List<String> agentConfigMaps,
    AgentUse agentUse,
    boolean mayBeUnformed,
    Set<String> cipherSuites) {
  /** The state of a cluster that has no bundle yet. */
  public static final PreviousState NONE = new PreviousState(
      CommittedQuorumState.NONE,
      CommittedPlacement.NONE,
      TopicHistory.NONE,
      List.of(),
      AgentUse.NEVER,
      true,
      Set.of());

  public PreviousState withAgentUse(AgentUse use) {
    return new PreviousState(
        quorum, placement, topics, agentConfigMaps, use, mayBeUnformed, cipherSuites);
  }
}
