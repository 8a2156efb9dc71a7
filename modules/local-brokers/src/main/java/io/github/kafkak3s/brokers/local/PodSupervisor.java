package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.PodHandle.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Emulates the kubelet: starts and stops pods, and restarts pods that exit unexpectedly. A pod that
 * had been ready restarts immediately; other pods restart with the kubelet's exponential backoff
 * (see "Pod Lifecycle" in the Kubernetes documentation).
 *
 * <p>The supervisor has no background thread, so callers must poll it. It is not thread-safe.
 */
public final class PodSupervisor {
  private static final long INITIAL_BACKOFF_MILLIS = 10_000;
  private static final long MAX_BACKOFF_MILLIS = 300_000;

  private final LongSupplier clock;
  private final Observer observer;
  private final Map<PodHandle, PodStatus> pods = new LinkedHashMap<>();

  /** Receives the state of each pod on every poll. */
  public interface Observer {
    /**
     * Receives the state of a pod.
     *
     * @param state {@code down}, {@code starting}, {@code ready} or {@code stopping}
     * @param time the time of the observation, in ms
     */
    void onStateObserved(PodHandle pod, String state, long time);
  }

  private static final class PodStatus {
    private boolean isWanted;
    private boolean isStopping;
    private boolean isReady;
    private boolean wasReady;
    private boolean hasExited;
    private long restartAt;
    private long delay = INITIAL_BACKOFF_MILLIS;
    private int failures;
    private Optional<String> refusal = Optional.empty();
    private final List<Integer> exitCodes = new ArrayList<>();
  }

  /**
   * Creates a supervisor for pods that are not running yet.
   *
   * @param clock supplies the current time in ms
   */
  public PodSupervisor(List<? extends PodHandle> pods, LongSupplier clock, Observer observer) {
    this.clock = clock;
    this.observer = observer;
    pods.forEach(pod -> this.pods.put(pod, new PodStatus()));
  }

  /** Starts pods in parallel, without waiting for them to become ready. */
  public void start(List<? extends PodHandle> podsToStart)
      throws LocalException, InterruptedException {
    for (PodHandle pod : podsToStart) {
      PodStatus each = pods.get(pod);
      each.isWanted = true;
      each.isStopping = false;
      each.wasReady = false;
      each.hasExited = false;
      each.refusal = Optional.empty();
    }
    ParallelStart.start(List.<PodHandle>copyOf(podsToStart), PodHandle::start)
        .forEach((pod, refusal) -> pods.get(pod).refusal = refusal);
    poll();
  }

  /** Sends SIGTERM to a pod without waiting for it to exit. */
  public void terminate(PodHandle pod) {
    PodStatus terminated = pods.get(pod);
    terminated.isWanted = false;
    terminated.isStopping = true;
    pod.terminate();
    poll();
  }

  /** Kills the given pods with SIGKILL. */
  public void kill(List<PodHandle> podsToKill) {
    for (PodHandle pod : podsToKill) {
      pods.get(pod).isWanted = false;
      pod.kill();
    }
    poll();
  }

  /**
   * Restarts the pods whose backoff has expired, then polls all pods.
   *
   * @return the pods that have failed since the last poll
   */
  public List<PodHandle> restartAndPoll() throws LocalException, InterruptedException {
    List<PodHandle> due = failedPods().stream()
        .filter(pod -> clock.getAsLong() >= pods.get(pod).restartAt)
        .toList();
    if (!due.isEmpty()) {
      start(due);
    }
    return poll();
  }

  /**
   * Polls the state of all pods.
   *
   * @return the pods that exited unexpectedly or whose format step failed since the last poll
   */
  public List<PodHandle> poll() {
    long now = clock.getAsLong();
    List<PodHandle> failed = new ArrayList<>();
    pods.forEach((pod, each) -> {
      State state = pod.state();
      each.isReady = state == State.READY;
      each.wasReady |= each.isReady;
      String word = switch (state) {
        case DOWN -> "down";
        case STARTING -> each.isStopping ? "stopping" : "starting";
        case READY -> each.isStopping ? "stopping" : "ready";
      };
      observer.onStateObserved(pod, word, now);
      if (each.isWanted && state == State.DOWN && !each.hasExited) {
        recordFailure(pod, each, now);
        failed.add(pod);
      }
    });
    return failed;
  }

  private static void recordFailure(PodHandle pod, PodStatus status, long now) {
    status.hasExited = true;
    status.failures++;
    if (status.refusal.isEmpty()) {
      pod.exitCode().ifPresent(status.exitCodes::add);
    }
    if (status.wasReady) {
      status.delay = INITIAL_BACKOFF_MILLIS;
      status.restartAt = now;
    } else {
      status.restartAt = now + status.delay;
      status.delay = Math.min(MAX_BACKOFF_MILLIS, 2 * status.delay);
    }
  }

  /** Returns whether a pod was ready at the last poll. */
  public boolean isReady(PodHandle pod) {
    return pods.get(pod).isReady;
  }

  /** Returns whether all the given pods were ready at the last poll. */
  public boolean areReady(List<? extends PodHandle> podsToCheck) {
    return podsToCheck.stream().allMatch(this::isReady);
  }

  /** Returns the format step's error from the pod's last start, if any. */
  public Optional<String> formatError(PodHandle pod) {
    return pods.get(pod).refusal;
  }

  /** Returns how many times a pod exited unexpectedly or failed its format step. */
  public int failureCount(PodHandle pod) {
    return pods.get(pod).failures;
  }

  /** Returns the exit codes of a pod's unexpected exits, oldest first. */
  public List<Integer> exitCodes(PodHandle pod) {
    return List.copyOf(pods.get(pod).exitCodes);
  }

  /** Returns the pods that have failed and have not been restarted yet. */
  public List<PodHandle> failedPods() {
    return pods.keySet().stream()
        .filter(pod -> pods.get(pod).isWanted && pods.get(pod).hasExited)
        .toList();
  }

  /** Returns the pods that should be running. */
  public List<PodHandle> podsThatShouldRun() {
    return pods.keySet().stream().filter(pod -> pods.get(pod).isWanted).toList();
  }

  /** Returns the pods that were stopped, or never started. */
  public List<PodHandle> stoppedPods() {
    return pods.keySet().stream().filter(pod -> !pods.get(pod).isWanted).toList();
  }
}
