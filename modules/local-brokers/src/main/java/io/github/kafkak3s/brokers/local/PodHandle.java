package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The pod operations that {@link PodSupervisor} needs. */
public interface PodHandle {
  /** The lifecycle state of a pod. */
  enum State {
    /** No process is running: the pod has not started, or was stopped, killed or has exited. */
    DOWN,
    /** The process is running but not ready yet. */
    STARTING,
    /** The readiness probe passes. */
    READY
  }

  KafkaNode node();

  /** Returns the pod name, such as {@code kafka-0}. */
  default String name() {
    return node().podName();
  }

  /** Returns the Kafka {@code node.id}. */
  default int id() {
    return node().nodeId().orElseThrow();
  }

  /**
   * Formats empty disks as the bundle's format step would, then starts Kafka without waiting for
   * it. If formatting fails or is refused, Kafka is not started and the error output is returned.
   *
   * <p>The format step is skipped if it succeeded earlier and its disks and input files are
   * unchanged.
   *
   * <p>The bundle's {@code bootstrap: false} is ignored on the first start, because all disks are
   * new and the cluster could never form. It applies to all later starts.
   *
   * @throws LocalException if the pod is already running or a process cannot be launched
   */
  Optional<String> start() throws LocalException, InterruptedException;

  State state();

  /** Returns the exit code of the last process; empty if it is still running or never started. */
  Optional<Integer> exitCode();

  /** Sends SIGTERM, like the kubelet, without waiting for the process to exit. */
  void terminate();

  /** Sends SIGKILL and waits until the process has exited. */
  void kill();

  /** Empties the disks to simulate new volumes. The pod must be down. */
  void wipeDisks() throws LocalException;

  /**
   * Allows the next start to format empty disks even if the bundle's format script would refuse.
   * This simulates listing the pod under {@code reformat} in kafka.yaml.
   */
  void allowFormat();

  /** Detaches the pod's disks. The pod must be down. */
  void detachDisks() throws LocalException;

  /** Reattaches the detached disks, replacing the current disks. The pod must be down. */
  void attachDisks() throws LocalException;

  /** Returns the pod's log file, which accumulates the output of all restarts. */
  Path log();

  /**
   * Returns the last few errors from the log with their exceptions, oldest first, preceded by the
   * message of a failing readiness probe. If the process failed without logging an error, returns
   * its last output lines, because JVM startup failures have no log level.
   */
  List<String> lastErrors();
}
