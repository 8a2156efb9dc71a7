package io.github.kafkak3s.brokers.local;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Starts pods in parallel, because each pod's format step launches a separate JVM. */
final class ParallelStart {
  private ParallelStart() {}

  /**
   * An action that starts a single pod.
   *
   * @param <P> the pod type
   */
  interface PodStarter<P> {
    /** Starts the pod and returns the format step's error, if any, like {@link LocalPod#start}. */
    Optional<String> start(P pod) throws LocalException, InterruptedException;
  }

  /**
   * Starts pods in reverse order, one per CPU at a time.
   *
   * <p>The last pods start first so that one of them tends to become the quorum leader. A rolling
   * update replaces the last pods first, and a restarted quorum leader rejoins faster than other
   * Kafka nodes, because the new leader does not have to wait for the old leader's broker session
   * to expire.
   *
   * @return the format step's error for each pod, in pod order
   */
  static <P> Map<P, Optional<String>> start(List<P> pods, PodStarter<P> start)
      throws LocalException, InterruptedException {
    List<Callable<Optional<String>>> starts = new ArrayList<>();
    pods.forEach(pod -> starts.add(() -> start.start(pod)));
    Collections.reverse(starts);
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Future<Optional<String>>> refusals = threads.invokeAll(starts);
      Collections.reverse(refusals);
      Map<P, Optional<String>> byPod = new LinkedHashMap<>();
      for (P pod : pods) {
        byPod.put(pod, refusals.get(byPod.size()).get());
      }
      return byPod;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LocalException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }
}
