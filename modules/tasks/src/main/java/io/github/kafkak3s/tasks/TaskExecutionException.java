package io.github.kafkak3s.tasks;

/** A failure that is caused by the environment, such as an I/O error, or by a bug. */
public final class TaskExecutionException extends Exception {
  private static final long serialVersionUID = 1L;

  public TaskExecutionException(String message) {
    super(message);
  }

  public TaskExecutionException(String message, Throwable cause) {
    super(message, cause);
  }
}
