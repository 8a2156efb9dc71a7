package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Fetches and caches container logs. */
final class ContainerLogCache {
  private final ClusterQueries queries;
  private final Map<String, CompletableFuture<FailureLog>> logs = new ConcurrentHashMap<>();

  private final Map<String, String> kubeletErrors = new ConcurrentHashMap<>();
  private final Set<String> timedOutPods = new ConcurrentSkipListSet<>();

  ContainerLogCache(ClusterQueries queries) {
    this.queries = queries;
  }

  /**
   * Starts fetching the logs that the diagnosis of a pod needs.
   *
   * @param isKafka whether the pod runs Kafka, whose log is also needed while the pod is ready
   */
  void prefetch(PodState pod, boolean isKafka) {
    for (ContainerState container : pod.containers()) {
      if (!container.isReadyOrCompleted() || isKafka && !container.isInit()) {
        fetch(pod.name(), container.name(), false);
        container.lastTermination().ifPresent(end -> fetch(pod.name(), container.name(), true));
      }
    }
  }

  FailureLog get(PodState pod, ContainerState container, boolean isPrevious) {
    return fetch(pod.name(), container.name(), isPrevious).join();
  }

  private CompletableFuture<FailureLog> fetch(String pod, String container, boolean isPrevious) {
    return logs.computeIfAbsent(
        pod + "/" + container + "/" + isPrevious,
        key -> Background.run(() -> {
          QueryResult log = queries.log(pod, container, isPrevious);
          if (log.isTimeout()) {
            timedOutPods.add(pod);
          } else if (KafkaTools.isKubeletUnreachable(log)) {
            kubeletErrors.put(pod, log.lastError());
          }
          return new FailureLog(log.text());
        }));
  }

  /** Returns the pods for which a log query timed out. */
  List<String> timedOutPods() {
    return List.copyOf(timedOutPods);
  }

  /**
   * Returns the error of a completed log query for which the pod's Kubernetes node did not respond.
   */
  Optional<String> kubeletError(String pod) {
    return Optional.ofNullable(kubeletErrors.get(pod));
  }
}
