package io.github.kafkak3s.lint.proof;

/**
 * The part of a cluster that a failure breaks: either the controller quorum, or the topics that
 * share certain replication settings.
 *
 * @param description a description, such as {@code the quorum} or {@code __consumer_offsets}
 * @param replicas the replication factor of the topics, or 0 for the quorum
 * @param minIsr the {@code min.insync.replicas} of the topics, or 0 for the quorum
 * @param electsUncleanly whether a replica that lacks acknowledged records can become the leader
 */
public record AffectedComponent(
    String description, int replicas, int minIsr, boolean electsUncleanly) {
  public static final AffectedComponent QUORUM = new AffectedComponent("the quorum", 0, 0, false);

  public boolean isQuorum() {
    return replicas == 0;
  }
}
