package io.github.kafkak3s.node.format;

import io.github.kafkak3s.node.format.HandshakeReply.DiskState;
import java.util.Map;

/**
 * The result of checking whether controllers with empty disks may form a new cluster. Only
 * {@link #SAFE} allows a new cluster.
 */
enum NewClusterCheck {
  /** All disks were empty at the same moment. */
  SAFE,

  /** A controller is running or unreachable, so it may hold the cluster's metadata. */
  CONTROLLER_MAY_HAVE_METADATA,

  /** A disk holds records that a new cluster would abandon. */
  RECORDS_EXIST,

  /** kafka.yaml has {@code bootstrap: false}. */
  BOOTSTRAP_DISABLED,

  /** Another round of handshakes is needed, because a controller has only just started. */
  UNCONFIRMED;

  /**
   * Decides whether a new cluster may form, based on two consecutive rounds of handshakes. If the
   * same processes report unformatted disks in both rounds, all disks were unformatted at the same
   * moment between the rounds.
   *
   * @param localDisk the state of this controller's disks
   * @param previous the other controllers' answers in the first round, keyed by pod name
   * @param current their answers in the second round
   */
  static NewClusterCheck evaluate(
      DiskState localDisk,
      boolean mayBootstrap,
      Map<String, HandshakeReply> previous,
      Map<String, HandshakeReply> current) {
    if (!current.values().stream().allMatch(HandshakeReply::isUnformatted)) {
      return CONTROLLER_MAY_HAVE_METADATA;
    }
    if (localDisk == DiskState.LOST
        || current.values().stream().anyMatch(answer -> answer.disk() == DiskState.LOST)) {
      return RECORDS_EXIST;
    }
    if (!mayBootstrap) {
      return BOOTSTRAP_DISABLED;
    }
    boolean isConfirmed = current.entrySet().stream()
        .allMatch(pod -> pod.getValue().isFromSameProcess(previous.get(pod.getKey())));
    return isConfirmed ? SAFE : UNCONFIRMED;
  }
}
