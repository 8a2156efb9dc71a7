package io.github.kafkak3s.brokers.local;

/**
 * Thrown when brokers cannot run locally as configured. The message describes the problem and a
 * fix.
 */
public class LocalException extends Exception {
  private static final long serialVersionUID = 1;

  public LocalException(String message) {
    super(message);
  }

  public LocalException(String message, Throwable cause) {
    super(message, cause);
  }
}
