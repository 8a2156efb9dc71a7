package io.github.kafkak3s;

import java.util.List;

/**
 * Turns bytes from a fuzzer or random generator into a deterministic sequence of choices. Once the
 * bytes run out, the first option is always chosen.
 */
public final class Choices {
  private final byte[] bytes;
  private int at;

  public Choices(byte[] bytes) {
    this.bytes = bytes.clone();
  }

  /**
   * Returns a number from 0 to {@code bound - 1}. Consumes one byte, or two if the bound exceeds
   * 256.
   */
  public int nextIntBelow(int bound) {
    int number = nextByte();
    if (bound > 256) {
      number = number << 8 | nextByte();
    }
    return number % bound;
  }

  /** Picks an item from a non-empty list of at most 65,536 items. */
  public <T> T pick(List<T> list) {
    return list.get(nextIntBelow(list.size()));
  }

  private int nextByte() {
    return at < bytes.length ? bytes[at++] & 0xff : 0;
  }
}
