package io.github.kafkak3s.compiler.version;

/**
 * The versions of the bundled programs, oldest first. The programs are released together, and each
 * version is named after its provisioner.
 */
public enum ProgramVersion implements Version {
  /** The provisioner runs as a Job, as in defaults versions 1 to 3. */
  JOB,

  /**
   * The provisioner applies the declared state in an init container, as in defaults versions 4 to
   * 7.
   */
  INIT_CONTAINER,

  /** Adds the {@code mover} container and backups, as in defaults version 8. */
  FIRST_MOVER,

  /** Adds the restarter. The provisioner still applies the declared state only once per commit. */
  ONE_PASS,

  /** The provisioner keeps running, and the restarter deletes stuck backup Jobs. */
  FIRST_WATCHER,

  /** The provisioner keeps a memory in Kafka, and large programs are split into several jars. */
  MEMORY,

  /**
   * The provisioner lifts only the restrictions that Git declared, and the agent watches the heap.
   */
  DECLARED_RESTRICTIONS,

  /** The agent guards new disks and elects leaders, and a restore syncs what it writes. */
  SYNCED_WRITES,

  /** The agent remembers the addresses of its peers, and elects leaders only with evidence. */
  REMEMBERED_PEERS,

  /** The agents compare their logs and clocks, and backups survive a wrong clock. */
  PEER_CHECKS,

  /** The agent reports its own failures, and pruning can run before the first backup. */
  AGENT_HEALTH,
  /** The provisioner sends its changes in batches, and a backup never causes rejected writes. */
  BATCHED_CHANGES,

  /** The provisioner gives existing topics the replicas and zones that kafka.yaml declares. */
  MATCHED_REPLICAS,

  /** The restarter loads a renewed certificate in time, even if another Secret is wrong. */
  INDEPENDENT_RENEWALS;

  public static ProgramVersion ofNumber(String number) {
    return values()[Integer.parseInt(number) - 1];
  }

  public boolean isBefore(ProgramVersion other) {
    return compareTo(other) < 0;
  }
}
