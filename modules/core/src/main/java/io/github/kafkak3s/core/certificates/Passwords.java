package io.github.kafkak3s.core.certificates;

import java.security.SecureRandom;
import java.util.stream.Collectors;

/** Generates random passwords. */
public final class Passwords {
  /**
   * The characters used in passwords. Characters that are easily confused, such as O and 0, are
   * omitted.
   */
  private static final String LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789";

  private static final int LENGTH = 32;

  private Passwords() {}

  /** Returns a new password of letters and digits. */
  public static String random() {
    return new SecureRandom()
        .ints(LENGTH, 0, LETTERS.length())
        .mapToObj(i -> LETTERS.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
