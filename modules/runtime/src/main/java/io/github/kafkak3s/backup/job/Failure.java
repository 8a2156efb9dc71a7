package io.github.kafkak3s.backup.job;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.FileSystemException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** The cause of a failed run, as the report and the exit code state it. */
public final class Failure {
  static final int EXIT_RETRIABLE = 1;
  static final int EXIT_PERMANENT = 2;
  public static final String OUT_OF_MEMORY =
      "The program ran out of memory. Increase backup.resources.limits.memory.";

  final FailureKind kind;
  public final String message;
  public final int exitCode;

  /** Whether the error is a bug, so that its stack trace belongs in the log. */
  final boolean isUnexpected;

  private Failure(FailureKind kind, String message, int exitCode, boolean isUnexpected) {
    this.kind = kind;
    this.message = message;
    this.exitCode = exitCode;
    this.isUnexpected = isUnexpected;
  }

  public static Failure of(Throwable error) {
    if (error instanceof BackupException) {
      return new Failure(
          ((BackupException) error).kind(), error.getMessage(), EXIT_PERMANENT, false);
    }
    if (error instanceof RepositoryException) {
      return retriable(((RepositoryException) error).kind(), error.getMessage());
    }
    if (error instanceof OutOfMemoryError || error.getCause() instanceof OutOfMemoryError) {
      return new Failure(FailureKind.MEMORY, OUT_OF_MEMORY, EXIT_PERMANENT, false);
    }
    if (error instanceof InterruptedException
        || error instanceof InterruptException
        || error instanceof ClosedByInterruptException
        || error instanceof FileLockInterruptionException) {
      return retriable(FailureKind.STOPPED, "The pod was stopped before it finished.");
    }
    if (error instanceof ExecutionException || error instanceof KafkaException) {
      return retriable(
          FailureKind.OTHER,
          "A request to Kafka failed: " + (error.getCause() == null ? error : error.getCause()));
    }
    if (error instanceof IOException) {
      // Include the class name of a file system exception, because its message is often just a
      // path.
      boolean needsClassName = error instanceof FileSystemException || error.getMessage() == null;
      return retriable(FailureKind.OTHER, needsClassName ? error.toString() : error.getMessage());
    }
    return new Failure(FailureKind.OTHER, "Unexpected error: " + error, EXIT_RETRIABLE, true);
  }

  private static Failure retriable(FailureKind kind, String message) {
    return new Failure(kind, message, EXIT_RETRIABLE, false);
  }

  /**
   * Returns whether an immediate retry may succeed. restic has already retried its own requests.
   */
  public boolean isTransient() {
    return exitCode == EXIT_RETRIABLE && kind == FailureKind.OTHER && !isUnexpected;
  }
}
