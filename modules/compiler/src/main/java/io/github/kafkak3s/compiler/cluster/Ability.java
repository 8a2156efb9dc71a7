package io.github.kafkak3s.compiler.cluster;

/**
 * The tasks that a bundle may leave to its programs and scripts. They decide which objects and
 * voters a cluster has, so they cannot be undone after rendering.
 */
public enum Ability {
  /** The provisioner adds controllers to the quorum of a running cluster. */
  ADD_CONTROLLERS,
  /** The provisioner applies a higher default replication factor to existing topics. */
  ADD_REPLICAS,
  /** The provisioner resumes the retention that a restore has suspended. */
  RESUME_RETENTION,
  /** The provisioner reports whether all revocations are applied. */
  REPORT_ACCESS,
  /** The restarter deletes backup Jobs that cannot start. */
  DELETE_STUCK_JOBS,
  /** The restarter restarts unmodified Kafka after a certificate is renewed. */
  RESTART_AFTER_RENEWAL,
  /** The first controller of a scaled-up quorum rejoins with an empty disk, without the agent. */
  REFORMAT_FIRST_CONTROLLER
}
