package io.github.kafkak3s.manifests.nodes;

/** The conditions under which a broker's pod is ready, weakest first. */
public enum Readiness {
  /** The probe is not known to check any replica. */
  UNKNOWN,
  /** The replicas have been in sync once since the start. */
  IN_SYNC_ONCE,
  /** The replicas have been in sync once, and the broker still stores metadata. */
  WHILE_CONNECTED,
  WHILE_IN_SYNC
}
