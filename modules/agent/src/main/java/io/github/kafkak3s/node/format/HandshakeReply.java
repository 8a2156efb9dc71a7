package io.github.kafkak3s.node.format;

/** The state of another controller's disk, as reported on its controller port. */
final class HandshakeReply {
  /** The states of a controller's disk. The names are part of the handshake and must not change. */
  enum DiskState {
    /** The disk holds neither metadata nor records. */
    EMPTY("has an empty disk"),

    /** The metadata is lost, but another disk of the same Kafka node still holds records. */
    LOST("has lost its metadata"),

    /** The disk is empty, and its controller has permission to format it. */
    PERMITTED("may format its disk"),

    /** The disk is formatted and Kafka is running. */
    RUNNING("runs"),

    UNKNOWN("does not answer");

    private final String description;

    DiskState(String description) {
      this.description = description;
    }
  }

  private final DiskState disk;
  private final String detail;

  /**
   * Creates an answer.
   *
   * @param detail the id of the process that answered or, for {@link DiskState#UNKNOWN}, the
   *     connection error
   */
  HandshakeReply(DiskState disk, String detail) {
    this.disk = disk;
    this.detail = detail;
  }

  DiskState disk() {
    return disk;
  }

  /** Returns whether the controller is still waiting to format its disk. */
  boolean isUnformatted() {
    return disk != DiskState.RUNNING && disk != DiskState.UNKNOWN;
  }

  /**
   * Returns whether both answers report an unformatted disk and come from the same process. If so,
   * that controller's disk was unformatted for the whole time between the answers.
   */
  boolean isFromSameProcess(HandshakeReply other) {
    return other != null && isUnformatted() && other.isUnformatted() && detail.equals(other.detail);
  }

  @Override
  public String toString() {
    return disk == DiskState.UNKNOWN ? disk.description + " (" + detail + ")" : disk.description;
  }
}
