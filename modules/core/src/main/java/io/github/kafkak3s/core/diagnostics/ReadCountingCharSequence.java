package io.github.kafkak3s.core.diagnostics;

/**
 * A string that counts character reads, to abort user-supplied regular expressions that backtrack
 * excessively.
 *
 * @param onRead called for each character read; throws to abort the match
 */
public record ReadCountingCharSequence(String text, Runnable onRead) implements CharSequence {
  /** Returns a string that throws {@link IllegalArgumentException} after {@code maxSteps} reads. */
  public static ReadCountingCharSequence withReadLimit(String text, int maxSteps) {
    int[] steps = {0};
    return new ReadCountingCharSequence(text, () -> {
      if (++steps[0] > maxSteps) {
        throw new IllegalArgumentException("too many steps");
      }
    });
  }

  @Override
  public char charAt(int index) {
    onRead.run();
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
