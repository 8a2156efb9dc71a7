package io.github.kafkak3s.backup.job;

import java.io.IOException;

/** A failure that persists until the user acts. The message names the cause and the remedy. */
public final class BackupException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;

  public BackupException(String message) {
    this(FailureKind.OTHER, message);
  }

  public BackupException(FailureKind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public FailureKind kind() {
    return kind;
  }
}
