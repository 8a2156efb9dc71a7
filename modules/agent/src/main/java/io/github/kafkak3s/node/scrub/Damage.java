package io.github.kafkak3s.node.scrub;

import java.util.Objects;

/** The first damage in a replica. Its text, such as {@code BATCH 96}, is a stored format. */
final class Damage {

  /** The names are also part of the usage report, which the status goal reads. */
  enum Kind {
    /** A batch has a wrong checksum, length or offset. */
    BATCH,
    /** The replica lacks offsets that another replica has. */
    GAP,
    /** A time index makes its segment look older than its records, so it would expire early. */
    TIME_INDEX,
    /** The newest metadata snapshot is invalid. */
    SNAPSHOT,
    /** Reading a file has failed. */
    UNREADABLE
  }

  private final Kind kind;
  private final long offset;

  Damage(Kind kind, long offset) {
    this.kind = kind;
    this.offset = offset;
  }

  /** Parses the text of a damage. Any other text stands for an unreadable replica. */
  static Damage parse(String text) {
    for (Kind kind : Kind.values()) {
      if (text.matches(kind + " [0-9]{1,18}")) {
        return new Damage(kind, Long.parseLong(text.substring(text.indexOf(' ') + 1)));
      }
    }
    return new Damage(Kind.UNREADABLE, 0);
  }

  Kind kind() {
    return kind;
  }

  long offset() {
    return offset;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Damage
        && ((Damage) other).kind == kind
        && ((Damage) other).offset == offset;
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, offset);
  }

  @Override
  public String toString() {
    return kind + " " + offset;
  }
}
