package io.github.kafkak3s.tasks;

/** A failure that is caused by the user's input or cluster. The message is ready to print. */
public final class TaskFailureException extends Exception {
  private static final long serialVersionUID = 1L;

  public TaskFailureException(String message) {
    super(message);
  }

  public TaskFailureException(String message, Throwable cause) {
    super(message, cause);
  }
}
