package io.github.kafkak3s.backup;

import java.io.IOException;

/** A failure that persists until the user acts. The message names the cause and the remedy. */
final class BackupException extends IOException {
  private static final long serialVersionUID = 1L;

  BackupException(String message) {
    super(message);
  }
}
