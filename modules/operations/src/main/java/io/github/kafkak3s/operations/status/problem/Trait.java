package io.github.kafkak3s.operations.status.problem;

/** A property of a problem that other parts of the diagnosis depend on. */
public enum Trait {
  /** The suggested fix changes the manifests, which starts a rolling update. */
  EDITS_MANIFESTS,

  /** A Kafka setting has a wrong value. */
  WRONG_SETTING,

  /** The cause is in the pod template or its configuration, so a new revision may have fixed it. */
  OF_POD_TEMPLATE,

  /** The help already has the command that deletes the pod, or the reason to wait. */
  DELETES_POD,

  /** Kafka responds too late to a probe. */
  PROBE_TIMEOUT,

  /** The suggested fix can lead to the deletion of the pods' PVCs. */
  REPLACES_DISK,
  /** A shortage of CPU time can cause the problem. */
  FOLLOWS_CPU_SHORTAGE,
  /** Almost any other problem can cause this one, even a problem that is only information. */
  MAY_BE_CONSEQUENCE,
  /** The problem reports the drift from the committed manifests as the reason why pods fail. */
  REPORTS_DRIFT,
  /** The problem is only information, and the cluster is healthy in spite of it. */
  NOTICE
}
