package io.github.kafkak3s.node.format;

/** The arguments for formatting a disk as an existing voter of a dynamic quorum. */
public final class VoterIdentity {
  private final String clusterId;
  private final String voters;

  /**
   * Creates a voter identity.
   *
   * @param voters the value for {@code kafka-storage format --initial-controllers}
   */
  public VoterIdentity(String clusterId, String voters) {
    this.clusterId = clusterId;
    this.voters = voters;
  }

  public String clusterId() {
    return clusterId;
  }

  public String voters() {
    return voters;
  }
}
