package io.github.kafkak3s.backup.job;

import java.io.IOException;

/** The repository is unreachable or locked. A later run may succeed. */
public final class RepositoryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;

  public RepositoryException(FailureKind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public FailureKind kind() {
    return kind;
  }
}
