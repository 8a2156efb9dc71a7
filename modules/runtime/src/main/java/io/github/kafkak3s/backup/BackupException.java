package io.github.kafkak3s.backup;

import java.io.IOException;

/** A failure that persists until the user acts. The message names the cause and the remedy. */
final class BackupException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;

  BackupException(String message) {
    this(FailureKind.OTHER, message);
  }

  BackupException(FailureKind kind, String message) {
    super(message);
    this.kind = kind;
  }

  FailureKind kind() {
    return kind;
  }
}
