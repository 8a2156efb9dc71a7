package io.github.kafkak3s.node;

/** The arguments for formatting a disk as an existing voter of a dynamic quorum. */
final class VoterIdentity {
  private final String clusterId;
  private final String voters;

  /**
   * Creates a voter identity.
   *
   * @param voters the value for {@code kafka-storage format --initial-controllers}
   */
  VoterIdentity(String clusterId, String voters) {
    this.clusterId = clusterId;
    this.voters = voters;
  }

  String clusterId() {
    return clusterId;
  }

  String voters() {
    return voters;
  }
}
