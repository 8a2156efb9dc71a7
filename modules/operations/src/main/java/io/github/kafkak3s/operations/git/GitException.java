package io.github.kafkak3s.operations.git;

/**
 * Reports that Git cannot provide a commit or a file. The message gives the reason, starting in
 * lower case, and how to fix it.
 */
public final class GitException extends Exception {
  private static final long serialVersionUID = 1L;

  public GitException(String reason) {
    super(reason);
  }

  public GitException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
