package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Assertions about reports and logs. */
public final class TextAssertions {
  private static final int MAX_REPORTED_CHARACTERS = 20_000;

  private TextAssertions() {}

  /** Asserts that the text contains the expected part. A failure shows the end of the text. */
  public static void assertContains(String expected, String text) {
    int start = Math.max(0, text.length() - MAX_REPORTED_CHARACTERS);
    assertTrue(text.contains(expected), () -> expected + "\nis not in\n" + text.substring(start));
  }

  public static void assertContainsAll(String text, String... parts) {
    for (String part : parts) {
      assertContains(part, text);
    }
  }
}
