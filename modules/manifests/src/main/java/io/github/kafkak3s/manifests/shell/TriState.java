package io.github.kafkak3s.manifests.shell;

/** A boolean that may be unknown. */
enum TriState {
  YES,
  NO,
  UNKNOWN;

  static TriState of(boolean value) {
    return value ? YES : NO;
  }

  TriState not() {
    return switch (this) {
      case YES -> NO;
      case NO -> YES;
      case UNKNOWN -> UNKNOWN;
    };
  }

  int toExitStatus() {
    return switch (this) {
      case YES -> 0;
      case NO -> 1;
      case UNKNOWN -> ShellState.UNKNOWN_STATUS;
    };
  }

  /** Returns whether two raw texts are equal; unknown if either has an unknown part. */
  static TriState areEqual(String one, String other) {
    return ShellText.isKnown(one) && ShellText.isKnown(other) ? of(one.equals(other)) : UNKNOWN;
  }

  static TriState isEmptyText(String raw) {
    return raw.isEmpty() ? YES : raw.equals(ShellText.RAW_UNKNOWN) ? UNKNOWN : NO;
  }
}
