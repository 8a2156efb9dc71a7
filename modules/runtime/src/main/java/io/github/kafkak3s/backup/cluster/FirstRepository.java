package io.github.kafkak3s.backup.cluster;

import io.github.kafkak3s.backup.job.Failure;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Restic;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Lets pruning and verification run before any other Job of a new cluster. They create the
 * repository instead of skipping their work, because a wrong address is also "not found".
 */
public final class FirstRepository {
  private FirstRepository() {}

  /**
   * Creates the repository if it is not found and the cluster has never used a repository. Connects
   * to Kafka only if the repository is not found.
   *
   * @param connectTimeout how long to wait for a broker to have an address
   */
  public static void createIfNeeded(
      Settings settings, Restic restic, Report report, Duration connectTimeout)
      throws IOException, InterruptedException {
    if (restic.repositoryId().isPresent()) {
      return;
    }
    try {
      Admin admin = Requests.connect(settings, connectTimeout);
      try {
        History history = new History(
            admin, settings, Requests.openLedger(admin, settings, report), restic, report);
        if (!history.hasUsedRepository()) {
          history.openRepository();
        }
      } finally {
        admin.close(Duration.ZERO);
      }
    } catch (InterruptException stopped) {
      throw stopped;
    } catch (ExecutionException | KafkaException e) {
      throw new RepositoryException(
          FailureKind.REPOSITORY,
          "There is no repository at " + settings.repositoryName()
              + ", and it is unknown whether the cluster had one. " + Failure.of(e).message);
    }
  }
}
