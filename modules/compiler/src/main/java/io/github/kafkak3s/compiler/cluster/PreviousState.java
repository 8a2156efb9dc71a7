package io.github.kafkak3s.compiler.cluster;

/** The state of the running cluster, as its previous bundle records it. */
public record PreviousState(
    CommittedQuorumState quorum, CommittedPlacement placement, TopicHistory topics) {
  /** The state of a cluster that has no bundle yet. */
  public static final PreviousState NONE =
      new PreviousState(CommittedQuorumState.NONE, CommittedPlacement.NONE, TopicHistory.NONE);
}
