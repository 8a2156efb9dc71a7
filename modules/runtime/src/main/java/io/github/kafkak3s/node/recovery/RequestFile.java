package io.github.kafkak3s.node.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A file that an administrator creates to allow a step that may discard records. The request works
 * once, and expires so that it cannot apply to a later outage.
 */
final class RequestFile {
  private static final Duration LIFETIME = Duration.ofMinutes(2);

  private final Path file;

  /** Deletes a request that a crash has interrupted, because it may be about another outage. */
  RequestFile(Path file) throws IOException {
    this.file = file;
    delete();
  }

  boolean isPending() throws IOException {
    return Files.exists(file)
        && Files.getLastModifiedTime(file).toInstant().plus(LIFETIME).isAfter(Instant.now());
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
