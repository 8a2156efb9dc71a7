package io.github.kafkak3s.brokers.rehearse;

/** Thrown when the rehearsal's timeout expires. */
final class RehearsalTimeoutException extends Exception {
  private static final long serialVersionUID = 1;
}
