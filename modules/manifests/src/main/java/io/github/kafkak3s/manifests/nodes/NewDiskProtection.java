package io.github.kafkak3s.manifests.nodes;

/** The files and policy lines of {@link AgentPart#LOG_GUARD}. */
public final class NewDiskProtection {
  /** The start of a policy line such as {@code broker.0=host:9094}. */
  public static final String BROKER_KEY_PREFIX = "broker.";

  /** The file in a broker's first log directory that holds the broker back. */
  public static final String MARKER_FILE = "new-disk";

  /** The file beside the readiness status with which an administrator requests elections. */
  public static final String ELECTION_REQUEST_FILE = "elect-leaders";

  /**
   * The file beside the readiness status that reassigns rejected partitions to running replicas.
   */
  public static final String RUNNING_REPLICAS_FILE = "running-replicas.json";

  private NewDiskProtection() {}
}
