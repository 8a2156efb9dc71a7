package io.github.kafkak3s.core.diagnostics;

/**
 * The effect of violating a rule. Constants are ordered from most to least severe, as on the
 * console.
 */
public enum Impact {
  /** Kustomize rejects the directory, so nothing in it is applied until this is fixed. */
  NOT_APPLIED,
  /** Pods cannot start or cannot form a quorum. */
  CANNOT_RUN,
  /** An ordinary event, such as a restart, loses records. */
  RECORDS_LOST,
  /** Kafka starts, but followers cannot fetch from their leaders. */
  CANNOT_REPLICATE,
  /** Kafka starts, but its pods never become ready. */
  NEVER_READY,
  /** Kafka starts, but clients fail. */
  CANNOT_SERVE,
  /** Kafka serves its clients, but fails under load or for some topics. */
  DEGRADED,
  /** Kafka works, but not for clients outside of the Kubernetes cluster. */
  NO_EXTERNAL_ACCESS,
  /** The API server rejects an object. */
  REJECTED,
  /**
   * A single failure, restart or update makes the cluster unavailable, or a lost disk loses
   * records.
   */
  UNAVAILABLE,
  /** Any other impact. */
  OTHER,
  /**
   * The problem is harmless in a test cluster, but risky in production during an attack, a node
   * failure or high load. The console summarizes these warnings in one line.
   */
  IN_PRODUCTION,
  /** The manifests of another program cannot be applied. */
  OTHER_PROGRAM,
  /** Information that needs no action. Reports list it, but the console does not count it. */
  NONE
}
