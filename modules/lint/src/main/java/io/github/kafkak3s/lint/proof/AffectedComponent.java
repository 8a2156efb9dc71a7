package io.github.kafkak3s.lint.proof;

/**
 * The part of a cluster that a failure breaks: either the controller quorum, or the topics that
 * share certain replication settings.
 *
 * @param description a description, such as {@code the quorum} or {@code __consumer_offsets}
 * @param replicas the replication factor of the topics, or 0 for the quorum
 * @param minIsr the {@code min.insync.replicas} of the topics, or 0 for the quorum
 */
public record AffectedComponent(String description, int replicas, int minIsr) {
  public static final AffectedComponent QUORUM = new AffectedComponent("the quorum", 0, 0);

  public boolean isQuorum() {
    return replicas == 0;
  }
}
