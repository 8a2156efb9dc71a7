package io.github.kafkak3s.core.diagnostics;

import java.util.Locale;

/** The severity of a finding, ordered from highest to lowest. */
public enum Severity {
  /**
   * A problem that occurs without any triggering event: compilation fails, the API server rejects
   * an object, Kafka does not start or is unreachable, a normal restart loses records, or access is
   * unprotected.
   */
  ERROR,
  /**
   * A problem that occurs only after a triggering event, such as a node drain, a node failure or a
   * full heap.
   */
  WARNING,
  /** Information that needs no action. */
  INFO;

  /** Returns the display label: {@code error}, {@code warning} or {@code info}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
