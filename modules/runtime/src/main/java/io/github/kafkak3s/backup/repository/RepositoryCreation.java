package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.admin.Admin;

/**
 * Creates the restic repository. Concurrent runs of {@code restic init} can corrupt it, so a Job
 * proceeds only while the ledger has no lease of another Job.
 */
public final class RepositoryCreation {
  private static final String LEASE_PREFIX = "v1/init/";

  /** Longer than the two restic commands can take, and short enough to outwait a killed Job. */
  private static final Duration LEASE = Duration.ofSeconds(150);

  private RepositoryCreation() {}

  /** Creates the repository unless another Job does, and returns its id. */
  public static String run(Admin admin, BackupLedger ledger, Restic restic)
      throws IOException, ExecutionException, InterruptedException {
    String key = LEASE_PREFIX + UUID.randomUUID();
    Instant deadline = Instant.now().plus(LEASE.multipliedBy(2));
    while (Instant.now().isBefore(deadline)) {
      ledger.write(key, Instant.now().plus(LEASE).toString());
      try {
        ledger.refresh(admin);
        if (countLeases(ledger) == 1) {
          Optional<String> id = restic.repositoryId();
          return id.isPresent() ? id.get() : restic.createRepository();
        }
      } finally {
        ledger.write(key, null);
      }
      Thread.sleep(ThreadLocalRandom.current().nextLong(500, 5_000));
    }
    throw new RepositoryException(
        FailureKind.LOCKED, "Another Job is still creating the repository.");
  }

  private static long countLeases(BackupLedger ledger) {
    return ledger.entriesBelow(LEASE_PREFIX).values().stream()
        .map(Instant::parse)
        .filter(Instant.now()::isBefore)
        .count();
  }
}
