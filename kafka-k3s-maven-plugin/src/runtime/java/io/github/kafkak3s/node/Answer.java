package io.github.kafkak3s.node;

/** What another controller says of its disk. */
final class Answer {
  /** What is known of the disk. */
  enum Disk {
    /** It holds neither metadata nor records. */
    EMPTY("has an empty disk"),

    /** Its metadata are lost; other disks of the same node still hold records. */
    LOST("has lost its metadata"),

    /** It is about to be formatted. */
    PERMITTED("may format its disk"),

    /** Kafka runs on it. */
    RUNNING("runs"),

    UNKNOWN("does not answer");

    private final String words;

    Disk(String words) {
      this.words = words;
    }
  }

  private final Disk disk;
  private final String detail;

  /**
   * Makes one.
   *
   * @param detail the process that waits with an unformatted disk, or why there is no answer
   */
  Answer(Disk disk, String detail) {
    this.disk = disk;
    this.detail = detail;
  }

  Disk disk() {
    return disk;
  }

  /** Returns whether the process that answered has had an unformatted disk since it began. */
  boolean isUnformatted() {
    return disk != Disk.RUNNING && disk != Disk.UNKNOWN;
  }

  /** Returns whether the same process said so, with whatever disk. */
  boolean isOfSameProcess(Answer other) {
    return other != null && isUnformatted() && other.isUnformatted() && detail.equals(other.detail);
  }

  @Override
  public String toString() {
    return disk == Disk.UNKNOWN ? disk.words + " (" + detail + ")" : disk.words;
  }
}
