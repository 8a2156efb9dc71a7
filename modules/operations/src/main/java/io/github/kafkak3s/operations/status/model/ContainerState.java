package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of a container.
 *
 * @param isSidecar whether the container is an init container that keeps running
 * @param node the entry in {@code containerStatuses} or {@code initContainerStatuses}
 */
public record ContainerState(String name, boolean isInit, boolean isSidecar, YamlMap node) {
  /** The restart count at which a failure is considered persistent. */
  public static final int PERSISTENT_FAILURE_RESTARTS = 3;

  /** The {@code terminated} state of a container, including when it started and finished. */
  public record Termination(
      String reason,
      int exitCode,
      String message,
      Optional<Instant> startedAt,
      Optional<Instant> finishedAt) {
    public static Optional<Termination> of(YamlNode terminated) {
      return terminated instanceof YamlMap map
          ? Optional.of(new Termination(
              map.textAt("reason"),
              Digits.parseOrMinusOne(map.textAt("exitCode"), 4),
              map.textAt("message"),
              Timestamps.parse(map.textAt("startedAt")),
              Timestamps.parse(map.textAt("finishedAt"))))
          : Optional.empty();
    }

    /**
     * Returns whether the process failed. Exit code 255 with reason Unknown does not count, because
     * it means that the Kubernetes node went down.
     */
    public boolean isFailure() {
      return exitCode != 0 && !(exitCode == 255 && reason.equals("Unknown"));
    }

    /** Returns whether the process got SIGKILL, and the status does not name the reason. */
    public boolean isUnexplainedKill() {
      return exitCode == 137 && !reason.equals("OOMKilled");
    }
  }

  /**
   * Returns whether the container no longer blocks pod readiness: it is ready, has completed, or is
   * a started sidecar.
   */
  public boolean isReadyOrCompleted() {
    return isInit
        ? currentTermination().map(end -> end.exitCode() == 0).orElse(isSidecar && hasStarted())
        : node.textAt("ready").equals("true");
  }

  /** Returns whether the container is running and its startup probe has succeeded. */
  public boolean hasStarted() {
    return runningSince().isPresent() && node.textAt("started").equals("true");
  }

  /** Returns whether the container is waiting for its first start without any failure so far. */
  public boolean isAwaitingFirstStart() {
    return waitingReason().equals("PodInitializing") || waitingReason().equals("ContainerCreating");
  }

  /**
   * Returns whether the container cannot be created, has exited with an error, or is crash-looping.
   */
  public boolean isFailing() {
    return !isReadyOrCompleted()
        && (failure().isPresent()
            ? runningSince().isEmpty() || restarts() >= PERSISTENT_FAILURE_RESTARTS
            : !waitingReason().isEmpty() && !isAwaitingFirstStart());
  }

  public int restarts() {
    return Math.max(0, Digits.parseOrMinusOne(node.textAt("restartCount"), 9));
  }

  /** Returns the reason of the {@code waiting} state, or an empty string in any other state. */
  public String waitingReason() {
    return node.textAt("state", "waiting", "reason");
  }

  public String waitingMessage() {
    return node.textAt("state", "waiting", "message");
  }

  public Optional<Instant> runningSince() {
    return Timestamps.parse(node.textAt("state", "running", "startedAt"));
  }

  public Optional<Termination> currentTermination() {
    return Termination.of(node.at("state", "terminated"));
  }

  public Optional<Termination> lastTermination() {
    return Termination.of(node.at("lastState", "terminated"));
  }

  /**
   * Returns whether the current process has run 1.5 times as long as the previous, failed process,
   * which suggests that the error is resolved. Returns false if a signal killed the previous
   * process, because a probe or the OOM killer can do that at any time.
   */
  public boolean hasOutlivedFailure(Instant now) {
    return lastTermination()
        .filter(end -> end.exitCode() < 128 && end.startedAt().isPresent())
        .flatMap(
            end -> end.finishedAt().map(time -> Duration.between(end.startedAt().get(), time)))
        .flatMap(life -> runningSince().map(since -> since.plus(life).plus(life.dividedBy(2))))
        .filter(now::isAfter)
        .isPresent();
  }

  /** Returns the current or last failure. */
  public Optional<Termination> failure() {
    return currentTermination().or(this::lastTermination).filter(Termination::isFailure);
  }
}
