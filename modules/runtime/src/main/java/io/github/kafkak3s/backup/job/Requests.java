package io.github.kafkak3s.backup.job;

import io.github.kafkak3s.program.FatalErrors;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** The Admin API requests that backups and restores share. */
public final class Requests {
  public static final long POLL_MILLIS = 500;
  public static final Duration BROKER_TIMEOUT = Duration.ofMinutes(5);

  private static final int MAX_ATTEMPTS = 120;

  /** Idempotent requests to Kafka, which can be retried. */
  public interface Retriable<T> {
    T send() throws ExecutionException, InterruptedException;
  }

  private Requests() {}

  /**
   * Creates an admin client. Kafka rejects the config while no bootstrap server resolves, which is
   * the case on a new cluster until a broker's pod has an address.
   *
   * @param timeout how long to retry while Kafka rejects the config
   */
  public static Admin connect(Settings settings, Duration timeout) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    while (true) {
      try {
        Admin admin = Admin.create(settings.clientConfig());
        FatalErrors.watchClientThreads();
        return admin;
      } catch (KafkaException e) {
        if (!(e.getCause() instanceof ConfigException) || !Instant.now().isBefore(deadline)) {
          throw e;
        }
        Thread.sleep(4 * POLL_MILLIS);
      }
    }
  }

  /**
   * Sends requests and repeats them on retriable errors, because brokers reject requests about a
   * new topic until they have received its metadata. The client has already retried a request that
   * timed out.
   */
  public static <T> T retry(Retriable<T> requests) throws ExecutionException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return requests.send();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof RetriableException)
            || e.getCause() instanceof TimeoutException
            || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /** Returns the ids of the running brokers, or an empty set if no broker answers. */
  public static Set<Integer> runningBrokers(Admin admin)
      throws ExecutionException, InterruptedException {
    try {
      return admin.describeCluster().nodes().get().stream()
          .map(Node::id)
          .collect(Collectors.toSet());
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RetriableException) {
        return Set.of();
      }
      throw e;
    }
  }

  /**
   * Waits for the brokers that are not being drained. The wait is limited, because the pod blocks
   * the deletion of the first broker's PVC, which a repair may need.
   */
  public static void awaitBrokers(Admin admin, Settings settings, Duration timeout, Report report)
      throws BackupException, ExecutionException, InterruptedException {
    Set<Integer> draining = settings.drainingBrokers();
    int count = Math.max(1, settings.brokerCount() - draining.size());
    Instant deadline = Instant.now().plus(timeout);
    while (runningBrokers(admin).stream().filter(id -> !draining.contains(id)).count() < count) {
      if (Instant.now().isAfter(deadline)) {
        throw new BackupException(
            "Not all brokers are running. Repair the missing brokers, and run this Job again.");
      }
      report.markWaiting(
          count == 1
              ? "Waiting until a broker is running."
              : "Waiting until all " + count + " brokers are running.");
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Reads the ledger. On a new cluster, first waits for the brokers and creates its topic. */
  public static BackupLedger openLedger(Admin admin, Settings settings, Report report)
      throws BackupException, ExecutionException, InterruptedException {
    if (runningBrokers(admin).isEmpty()
        || !admin.listTopics().names().get().contains(BackupLedger.TOPIC)) {
      awaitBrokers(admin, settings, BROKER_TIMEOUT, report);
      BackupLedger.createTopic(admin);
    }
    BackupLedger ledger = new BackupLedger(settings.clientConfig());
    return retry(() -> {
      ledger.refresh(admin);
      return ledger;
    });
  }

  public static Map<String, TopicDescription> describeAllTopics(Admin admin)
      throws ExecutionException, InterruptedException {
    return retry(() -> describeTopics(admin, admin.listTopics().names().get()));
  }

  public static Map<String, TopicDescription> describeTopics(Admin admin, Collection<String> topics)
      throws ExecutionException, InterruptedException {
    return admin.describeTopics(topics).allTopicNames().get();
  }

  public static Map<TopicPartition, Long> startOffsets(
      Admin admin, Collection<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    return offsets(
        admin, partitions, each -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
  }

  /** Returns the high watermarks. */
  public static Map<TopicPartition, Long> endOffsets(
      Admin admin, Collection<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    return offsets(admin, partitions, each -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
  }

  public static Map<TopicPartition, Long> offsets(
      Admin admin,
      Collection<TopicPartition> partitions,
      Function<TopicPartition, OffsetSpec> spec,
      IsolationLevel isolation)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    partitions.forEach(partition -> request.put(partition, spec.apply(partition)));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    if (!request.isEmpty()) {
      admin
          .listOffsets(request, new ListOffsetsOptions(isolation))
          .all()
          .get()
          .forEach((key, info) -> offsets.put(key, info.offset()));
    }
    return offsets;
  }

  public static boolean hasLeader(TopicPartitionInfo info) {
    return info.leader() != null && !info.leader().isEmpty();
  }
}
