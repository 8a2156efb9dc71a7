package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for the rollout of the committed manifests. */
public record Rollout(
    CommittedManifests committed,
    Supplier<QueryResult> objects,
    Consumer<String> progress,
    Clock clock) {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** A clock that tests can replace. The timeout includes the time spent querying the cluster. */
  public interface Clock {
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

  /** Creates a rollout watcher that reports each state change to {@code progress}. */
  public Rollout(CommittedManifests committed, ClusterQueries queries, Consumer<String> progress) {
    this(committed, queries::objects, progress, SYSTEM);
  }

  /**
   * Waits for the rollout and returns whether it completed in time. Use {@link Status} to diagnose
   * a timeout.
   *
   * @throws ClusterUnreachableException if the first query fails
   */
  public boolean await(Duration timeout) throws ClusterUnreachableException {
    Instant end = clock.now().plus(timeout);
    String before = "";
    while (true) {
      List<String> missing = missing(before.isEmpty());
      String now = missing.isEmpty()
          ? committed.name() + ": rolled out"
          : "Waiting for " + Phrase.of(missing);
      if (!now.equals(before)) {
        progress.accept(now);
      }
      before = now;
      if (missing.isEmpty() || !clock.now().plus(PAUSE).isBefore(end)) {
        return missing.isEmpty();
      }
      try {
        clock.sleep(PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  /**
   * Queries the rollout state. Tolerates failures after the first query, because the API server may
   * be restarting.
   */
  private List<String> missing(boolean isFirst) throws ClusterUnreachableException {
    try {
      return missing(StatusContext.read(objects.get()));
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
  private List<String> missing(LiveObjects live) {
    List<String> missing = new ArrayList<>();
    for (Workload workload : committed.kafka()) {
      K8sObject object = workload.object();
      Optional<K8sObject> found = live.find(object);
      if (found.isEmpty()) {
        missing.add(object.displayName() + " (does not exist)");
      } else if (object.is("StatefulSet") || object.is("Deployment")) {
        addPods(live, workload, found.get(), missing);
      }
    }
    if (missing.isEmpty()) {
      committed.provisioners().stream()
          .filter(each -> !(each.is("Job") ? isFinished(live, each) : isRolledOut(live, each)))
          .map(K8sObject::displayName)
          .forEach(missing::add);
    }
    return missing;
  }

  /** Returns whether a Job has finished. A failed Job counts, because it does not run again. */
  private static boolean isFinished(LiveObjects live, K8sObject job) {
    return live.find("Job", job.name())
        .map(each -> PodState.is(each, "Complete") || PodState.is(each, "Failed"))
        .orElse(!job.node().textAt("spec", "ttlSecondsAfterFinished").isEmpty());
  }

  private static boolean isRolledOut(LiveObjects live, K8sObject deployment) {
    return live.find(deployment)
        .map(each -> isObserved(each)
            && number(each, "status", "updatedReplicas") == number(each, "status", "replicas")
            && number(each, "status", "readyReplicas") == LiveObjects.replicas(each))
        .orElse(false);
  }

  private static boolean isObserved(K8sObject workload) {
    return number(workload, "status", "observedGeneration")
        >= number(workload, "metadata", "generation");
  }

  private void addPods(LiveObjects live, Workload workload, K8sObject found, List<String> missing) {
    int replicas = committed.replicas(workload, found);
    List<PodState> pods = live.podsOf(found);
    pods.stream()
        .filter(pod -> !pod.isReady() || pod.hasOldRevision(found))
        .forEach(pod -> missing.add(pod.name() + (pod.isReady() ? " (old revision)" : "")));
    if (missing.isEmpty() && (pods.size() < replicas || !isObserved(found))) {
      missing.add(found.displayName() + " (" + pods.size() + " of " + replicas + " pods)");
    }
  }

  private static int number(K8sObject object, String... path) {
    return Math.max(0, Digits.number(object.node().textAt(path), 9));
  }
}
