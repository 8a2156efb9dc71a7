package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.ClusterCollector;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.collect.KafkaTools;
import io.github.kafkak3s.operations.status.collect.KubectlOutput;
import io.github.kafkak3s.operations.status.model.BrokerRegistration;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Waits for the rollout of the committed manifests, and for the partition moves that follow. */
public final class RolloutWatcher {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /**
   * The polling interval while partitions move. It is long because each Kafka query starts a JVM in
   * a broker pod, and a move can take hours.
   */
  private static final Duration MOVE_POLL_INTERVAL = Duration.ofSeconds(15);

  /**
   * The source of time for the rollout timeout, which tests can replace. The timeout includes the
   * time spent querying the cluster.
   */
  interface Clock {
    Instant now();

    void sleep(Duration duration) throws InterruptedException;
  }

  private static final Clock SYSTEM = new Clock() {
    @Override
    public Instant now() {
      return Instant.now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      Thread.sleep(duration.toMillis());
    }
  };

  private final CommittedManifests committed;
  private final Supplier<QueryResult> objects;
  private final Supplier<KafkaState> kafka;
  private final Function<LiveObjects, Optional<ProvisionerReport>> report;
  private final Consumer<String> progress;
  private final Clock clock;

  public RolloutWatcher(
      CommittedManifests committed,
      Supplier<QueryResult> objects,
      Supplier<KafkaState> kafka,
      Function<LiveObjects, Optional<ProvisionerReport>> report,
      Consumer<String> progress,
      Clock clock) {
    this.committed = committed;
    this.objects = objects;
    this.kafka = kafka;
    this.report = report;
    this.progress = progress;
    this.clock = clock;
  }

  /** Creates a rollout watcher that reports each state change to {@code progress}. */
  public RolloutWatcher(
      CommittedManifests committed, ClusterQueries queries, Consumer<String> progress) {
    this(
        committed,
        queries::namespaceObjects,
        new KafkaTools(committed, queries)::queryKafkaState,
        live -> ClusterCollector.queryProvisionerReport(committed, queries, live),
        progress,
        SYSTEM);
  }

  /**
   * Waits for the rollout and returns whether it completed in time. Use {@link Status} to diagnose
   * a timeout.
   *
   * @throws ClusterUnreachableException if the first query fails
   */
  public boolean awaitCompletion(Duration timeout) throws ClusterUnreachableException {
    Instant end = clock.now().plus(timeout);
    String before = "";
    while (true) {
      List<String> missing = listPendingResources(before.isEmpty());
      Duration pause = missing.isEmpty() ? MOVE_POLL_INTERVAL : POLL_INTERVAL;
      if (missing.isEmpty()) {
        missing = describePendingMoves().stream().toList();
      }
      String now = missing.isEmpty()
          ? "The rollout of " + committed.name() + " is complete"
          : "Waiting for " + NameLists.joinNames(missing);
      if (!now.equals(before)) {
        progress.accept(now);
      }
      before = now;
      if (missing.isEmpty() || !clock.now().plus(pause).isBefore(end)) {
        return missing.isEmpty();
      }
      try {
        clock.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  /**
   * Returns the pods and workloads that are not rolled out yet. Tolerates failures after the first
   * query, because the API server may be restarting.
   */
  private List<String> listPendingResources(boolean isFirst) throws ClusterUnreachableException {
    try {
      return listPendingResources(KubectlOutput.parseNamespaceObjects(objects.get()));
    } catch (ClusterUnreachableException e) {
      if (isFirst) {
        throw e;
      }
      return List.of("the API server");
    }
  }

  /**
   * Returns the pods and workloads that are not rolled out yet. Provisioners are checked only after
   * Kafka is ready.
   */
  private List<String> listPendingResources(LiveObjects live) {
    List<String> missing = new ArrayList<>();
    for (Workload workload : committed.kafkaWorkloads()) {
      K8sObject object = workload.object();
      Optional<K8sObject> found = live.find(object);
      if (found.isEmpty()) {
        missing.add(object.displayName() + " (does not exist)");
      } else if (object.hasKind("StatefulSet") || object.hasKind("Deployment")) {
        addPendingPods(live, workload, found.get(), missing);
      }
    }
    if (missing.isEmpty()) {
      committed.provisioners().stream()
          .filter(each -> !live.isProvisionerDone(each) && !hasOnlyMovesLeft(live))
          .map(K8sObject::displayName)
          .forEach(missing::add);
    }
    return missing;
  }

  /**
   * Describes the partition moves that are still pending. Excludes moves that are blocked until the
   * user acts, which {@link Status} reports.
   */
  private Optional<String> describePendingMoves() {
    if (committed.kafkaWorkloads().stream().allMatch(each -> Workload.isStopped(each.object()))) {
      return Optional.empty();
    }
    KafkaState state = kafka.get();
    PendingMoves moves = new PendingMoves(committed, state);
    if (!state.topics().isKnown()) {
      // Keep waiting if Kafka is slow or has no leader. Other query failures, such as a missing
      // pods/exec permission, may be permanent, so in those cases wait only if a broker is
      // draining.
      boolean isNeeded = state.query().isSlow()
          || state.isLeaderless()
          || !moves.declaredState().drainingBrokers().isEmpty();
      return isNeeded ? Optional.of("Kafka to list its partitions") : Optional.empty();
    }
    if (moves.isPending()) {
      return Optional.of("partitions to move (" + moves.describeProgress() + ")");
    }
    return state.brokers().registered().stream()
        .map(BrokerRegistration::id)
        .filter(id -> moves.declaredState().removedBrokers().contains(id)
            && state.topics().replicasOn(id) == 0)
        .findFirst()
        .map(id -> "broker " + id + " to be unregistered");
  }

  private void addPendingPods(
      LiveObjects live, Workload workload, K8sObject liveWorkload, List<String> missing) {
    int replicas = committed.replicas(workload, liveWorkload);
    List<PodState> pods = live.podsOf(liveWorkload);
    pods.stream()
        .filter(pod -> !pod.isReady() || pod.hasOldRevision(liveWorkload))
        .forEach(pod -> missing.add(pod.name() + (pod.isReady() ? " (old revision)" : "")));
    if (missing.isEmpty()
        && (pods.size() < replicas || !LiveObjects.isLatestGenerationObserved(liveWorkload))) {
      missing.add(liveWorkload.displayName() + " (" + pods.size() + " of " + replicas + " pods)");
    }
  }

  /**
   * Returns whether the provisioner is unready only because of partition moves, which may be stuck.
   */
  private boolean hasOnlyMovesLeft(LiveObjects live) {
    return report
        .apply(live)
        .filter(each -> !each.isStaleAt(clock.now()) && !each.items().isEmpty())
        .filter(each -> each.items().stream().allMatch(ProvisionerReport.Item::isMove))
        .isPresent();
  }
}
