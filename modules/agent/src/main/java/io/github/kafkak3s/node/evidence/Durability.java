package io.github.kafkak3s.node.evidence;

import java.util.Objects;

/** A broker's defaults for the two settings that decide how many disks hold a record. */
public final class Durability {
  public static final String FLUSH_PROPERTY = "log.flush.interval.messages";

  private final boolean syncsEveryAppend;
  private final int minIsr;

  public Durability(boolean syncsEveryAppend, int minIsr) {
    this.syncsEveryAppend = syncsEveryAppend;
    this.minIsr = minIsr;
  }

  public boolean syncsEveryAppend() {
    return syncsEveryAppend;
  }

  public int minIsr() {
    return minIsr;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Durability
        && ((Durability) other).syncsEveryAppend == syncsEveryAppend
        && ((Durability) other).minIsr == minIsr;
  }

  @Override
  public int hashCode() {
    return Objects.hash(syncsEveryAppend, minIsr);
  }
}
