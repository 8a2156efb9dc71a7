package io.github.kafkak3s.operations.status;

/**
 * A condition under which an entry of {@code errors.yaml} applies. The same error message can call
 * for opposite advice, depending on where the cluster's data is.
 */
enum ErrorCondition {
  /**
   * The message names a log directory that the manifests do not put on a writable, persistent
   * volume.
   */
  DATA_NOT_ON_WRITABLE_VOLUME,
  /** The message names a path in a log directory or on a persistent volume. */
  PATH_HOLDS_DATA,
  /** The file that could not be written is in a directory that a new volume can safely cover. */
  DIRECTORY_HOLDS_NO_DATA,
  /** Another Kafka pod runs with the current manifests, so their cluster id matches its disk. */
  PEERS_USE_COMMITTED_CLUSTER_ID,
  /**
   * Another pod of the same workload runs with the current manifests, so its node id matches its
   * disk.
   */
  POOL_USES_COMMITTED_NODE_IDS
}
