package io.github.kafkak3s.manifests.shell;

/**
 * Limits the work spent on simulating one script. If a limit is exceeded, all results are unknown.
 */
final class RunBudget {
  static final int MAX_TEXT_LENGTH = 1 << 20;

  private static final int MAX_STEPS = 100_000;
  private static final int MAX_DEPTH = 300;

  /**
   * The maximum number of characters that may be copied or compared. This limits the cost of short
   * scripts that process long texts.
   */
  private static final long MAX_PROCESSED_CHARACTERS = 20_000_000;

  private int steps;
  private int depth;
  private long work;

  /** Thrown when a limit is exceeded. */
  static final class LimitExceededException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LimitExceededException(String bound) {
      super(bound, null, false, false);
    }
  }

  void countStep() {
    if (++steps > MAX_STEPS) {
      throw new LimitExceededException("more than " + MAX_STEPS + " steps");
    }
  }

  void chargeForCharacters(long characters) {
    work += characters;
    if (work > MAX_PROCESSED_CHARACTERS) {
      throw new LimitExceededException("too much text");
    }
  }

  /** Subtracts the length of a newly built string from the work budget and returns the string. */
  String chargeForText(String text) {
    if (text.length() > MAX_TEXT_LENGTH) {
      throw new LimitExceededException("a text of more than " + MAX_TEXT_LENGTH + " characters");
    }
    chargeForCharacters(text.length());
    return text;
  }

  void enterNestedCommand() {
    if (++depth > MAX_DEPTH) {
      throw new LimitExceededException("commands nested too deep");
    }
  }

  void leaveNestedCommand() {
    depth--;
  }
}
