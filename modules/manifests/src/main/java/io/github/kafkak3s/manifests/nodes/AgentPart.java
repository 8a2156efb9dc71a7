package io.github.kafkak3s.manifests.nodes;

import java.util.Optional;

/**
 * The parts of {@code node.jar} that a Kafka pod enables separately. {@link Agent} reads which of
 * them are active.
 */
public enum AgentPart {
  /** Writes the file that {@link InSyncProbe} reads. It runs whenever the JVM loads the agent. */
  READINESS,
  /** Reports usage, and answers the other agents, on the port in {@code USAGE_PORT}. */
  PORT,
  /** Allows the other parts to start elections and restarts. It is on by default. */
  AUTOMATIC_RECOVERY("automaticRecovery"),
  /** Repairs the quorum state of a new node, and halts a JVM whose heap stays full. */
  JVM_RECOVERY("recovery"),
  DISK_WATCHDOG("diskWatchdog"),
  PRODUCER_ID_LIMIT("producerIdLimit"),
  /** Maintains the {@link PeerHostsFile}. */
  PEER_ADDRESSES("hostsFile", PeerHostsFile.WRITABLE_PATH),
  /** Verifies and repairs the disks, and checks their lineage, the clocks and the pod network. */
  PEER_CHECKS("peerChecks"),
  /** Writes the progress that the startup probe follows. */
  START_PROGRESS("startProgress"),
  /** Rejects writes on full disks. It also needs the authorizer of {@link SpaceGuard}. */
  SPACE_GUARD("spaceGuard"),
  /**
   * Holds back brokers that lack records, elects leaders and keeps transaction markers. It runs if
   * the format policy lists the brokers.
   */
  LOG_GUARD,
  /** The SSL engine factory. It needs only the jar on the class path. */
  CERTIFICATE_RELOAD,
  /** The OAuth validator that rejects reserved names. It needs only the jar on the class path. */
  TOKEN_VALIDATOR,
  /** Queries the other controllers before a disk is formatted. It runs in the init container. */
  FORMAT_GUARD;

  /** The system property that switches this part, or null. */
  private final String property;

  private final String enablingValue;

  AgentPart() {
    property = null;
    enablingValue = "";
  }

  AgentPart(String name) {
    this(name, "true");
  }

  AgentPart(String name, String enablingValue) {
    this.property = "kafka-k3s." + name;
    this.enablingValue = enablingValue;
  }

  /** Returns the JVM option that turns this part on. The part must have a system property. */
  public String enablingOption() {
    return "-D" + property().orElseThrow() + "=" + enablingValue;
  }

  /** Returns the JVM option that turns this part off. The part must have a boolean property. */
  public String disablingOption() {
    return "-D" + property().orElseThrow() + "=false";
  }

  Optional<String> property() {
    return Optional.ofNullable(property);
  }

  /** Interprets the system property as the agent does. An unset property has the empty value. */
  boolean isEnabledBy(String value) {
    return switch (this) {
      case AUTOMATIC_RECOVERY -> !value.equals("false");
      case PEER_ADDRESSES -> value.equals(enablingValue);
      default -> Boolean.parseBoolean(value);
    };
  }
}
