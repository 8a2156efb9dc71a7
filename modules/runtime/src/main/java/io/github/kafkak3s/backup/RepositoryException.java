package io.github.kafkak3s.backup;

import java.io.IOException;

/** The repository is unreachable or locked. A later run may succeed. */
final class RepositoryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;

  RepositoryException(FailureKind kind, String message) {
    super(message);
    this.kind = kind;
  }

  FailureKind kind() {
    return kind;
  }
}
