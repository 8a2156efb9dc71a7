package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Unchecked;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Fetches and caches container logs. */
final class ContainerLogCache {
  private final ClusterQueries queries;
  private final FailedQueries failures;
  private final Map<String, CompletableFuture<FailureLog>> logs = new ConcurrentHashMap<>();

  private final Map<String, String> kubeletErrors = new ConcurrentHashMap<>();

  private final Map<String, Optional<String>> returnedKubeletErrors = new ConcurrentHashMap<>();

  ContainerLogCache(ClusterQueries queries, FailedQueries failures) {
    this.queries = queries;
    this.failures = failures;
  }

  /**
   * Starts fetching the logs that the diagnosis of a pod needs.
   *
   * @param isKafka whether the pod runs Kafka, whose log is also needed while the pod is ready
   */
  void prefetch(PodState pod, boolean isKafka) {
    for (ContainerState container : pod.containers()) {
      if (!container.isReadyOrCompleted() || isKafka && !container.isInit()) {
        fetch(pod.name(), container, false);
        container.lastTermination().ifPresent(end -> fetch(pod.name(), container, true));
      }
    }
  }

  FailureLog get(PodState pod, ContainerState container, boolean isPrevious) {
    return fetch(pod.name(), container, isPrevious).join();
  }

  private CompletableFuture<FailureLog> fetch(
      String pod, ContainerState container, boolean isPrevious) {
    return logs.computeIfAbsent(
        pod + "/" + container.name() + "/" + isPrevious,
        key -> Background.run(() -> {
          QueryResult log = queries.log(pod, container.name(), isPrevious);
          // Only a running container is certain to have a log.
          if (log.isTimeout() || (!isPrevious && container.runningSince().isPresent())) {
            failures.track(Unchecked.LOGS, log);
          }
          if (KafkaTools.isKubeletUnreachable(log)) {
            kubeletErrors.put(pod, log.lastError());
          }
          return new FailureLog(log.text());
        }));
  }

  /**
   * Returns the error of a completed log query for which the pod's Kubernetes node did not respond.
   * The first result for a pod is kept, so that a late query cannot change it during a diagnosis.
   */
  Optional<String> kubeletError(String pod) {
    return returnedKubeletErrors.computeIfAbsent(
        pod, name -> Optional.ofNullable(kubeletErrors.get(name)));
  }
}
