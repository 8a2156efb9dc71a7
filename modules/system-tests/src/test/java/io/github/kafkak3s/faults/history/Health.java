package io.github.kafkak3s.faults.history;

/** The overall result of the status goal. */
public enum Health {
  HEALTHY,
  /** There is no error, but a warning, a temporary condition, or a subject that was not checked. */
  IMPAIRED,
  /** There is an error, or the API server cannot be reached. */
  ERROR;

  /** Converts the field {@code result} of the JSON report. */
  public static Health ofResult(String result) {
    return switch (result) {
      case "healthy" -> HEALTHY;
      case "error", "unreachable" -> ERROR;
      default -> IMPAIRED;
    };
  }
}
