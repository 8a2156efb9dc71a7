package io.github.kafkak3s.compiler.cluster;

import java.util.Map;
import java.util.Set;

/**
 * The quorum and replication factor of the running cluster, as recorded in its committed bundle.
 *
 * @param voters the value of {@code controller.quorum.voters} for each pod; empty if no bundle is
 *     committed
 * @param isDynamic whether controllers can join and leave the running quorum (KIP-853)
 * @param images the images of the cluster's pods
 * @param defaultReplicationFactor the committed default replication factor;
 *     {@code Integer.MAX_VALUE} if unknown
 * @param addsReplicasToExistingTopics whether the provisioner adds replicas to existing topics
 */
public record CommittedQuorumState(
    Map<String, String> voters,
    boolean isDynamic,
    Set<String> images,
    int defaultReplicationFactor,
    boolean addsReplicasToExistingTopics) {
  /** The empty quorum, for a cluster that has no committed bundle. */
  public static final CommittedQuorumState NONE =
      new CommittedQuorumState(Map.of(), false, Set.of(), Integer.MAX_VALUE, false);

  public CommittedQuorumState {
    voters = Map.copyOf(voters);
    images = Set.copyOf(images);
  }

  CommittedQuorumState withVoters(Map<String, String> lists) {
    return new CommittedQuorumState(
        lists, isDynamic, images, defaultReplicationFactor, addsReplicasToExistingTopics);
  }

  /**
   * Returns whether the running cluster has got more controllers or a higher default replication
   * factor.
   */
  public boolean isScaledUp() {
    return isDynamic || addsReplicasToExistingTopics;
  }
}
