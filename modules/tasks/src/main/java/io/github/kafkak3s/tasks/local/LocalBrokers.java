package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.InBrokerProvisioner;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodSupervisor;
import io.github.kafkak3s.brokers.local.RejectedStateException;
import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.tasks.TaskLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Local brokers that run until closed. Pods that exit or are killed by a test are restarted. */
final class LocalBrokers implements AutoCloseable {
  private static final long START_POLL_MILLIS = 25;
  private static final long POLL_MILLIS = 200;

  private final LocalCluster cluster;
  private final ClientFiles files;
  private final InBrokerProvisioner provisioner;
  private final boolean restarts;
  private final TaskLog log;
  private final PodSupervisor supervisor;
  private final Thread thread = new Thread(this::supervisePods, "kafka-k3s-pods");

  private LocalBrokers(LocalCluster cluster, Path directory, boolean shouldRestart, TaskLog log) {
    this.cluster = cluster;
    this.files = new ClientFiles(cluster, directory);
    this.provisioner = new InBrokerProvisioner(cluster);
    this.restarts = shouldRestart;
    this.log = log;
    this.supervisor = new PodSupervisor(
        cluster.pods(),
        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
        (pod, state, time) -> {});
    thread.setDaemon(true);
  }

  /**
   * Starts the pods of a prepared cluster, waits until all are ready, and creates the declared
   * topics and users. Stops all pods if any step fails.
   *
   * @param bundle the cluster's manifests
   * @param settings the settings that the cluster was prepared with
   * @param timeout the maximum time to wait
   * @param shouldRestart whether to restart pods that exit, as the kubelet does
   * @throws LocalException if a pod exits or is not ready in time; the message includes errors from
   *     its log
   */
  static LocalBrokers start(
      ManifestModel bundle,
      LocalCluster cluster,
      LocalSettings settings,
      Duration timeout,
      boolean shouldRestart,
      TaskLog log)
      throws LocalException, InterruptedException {
    LocalBrokers brokers = new LocalBrokers(cluster, settings.directory(), shouldRestart, log);
    cluster.setCloseAction(brokers.files::deletePodList);
    boolean isServing = false;
    try {
      brokers.startPods(timeout);
      brokers.provision(bundle, settings.saved(), timeout);
      brokers.files.write();
      brokers.thread.start();
      cluster.markServing();
      isServing = true;
      return brokers;
    } finally {
      if (!isServing) {
        brokers.close();
      }
    }
  }

  private void startPods(Duration timeout) throws LocalException, InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    supervisor.start(cluster.pods());
    while (!supervisor.areReady(cluster.pods())) {
      List<PodHandle> failed = supervisor.failedPods();
      if (!failed.isEmpty()) {
        throw new LocalException(describePodFailure(failed.get(0)) + describePodLog(failed.get(0)));
      }
      if (System.nanoTime() > end) {
        List<LocalPod> waiting = cluster.pods().stream()
            .filter(pod -> !supervisor.areReady(List.of(pod)))
            .toList();
        throw new LocalException(
            waiting.stream().map(LocalPod::name).collect(Collectors.joining(", "))
                + (waiting.size() == 1 ? " is" : " are") + " not ready after "
                + timeout.toSeconds() + " s. To allow more time, raise kafka-k3s.local.timeout"
                + describePodLog(waiting.get(0)));
      }
      Thread.sleep(START_POLL_MILLIS);
      supervisor.poll();
    }
  }

  /**
   * The disks of an earlier run may prevent a change, which is no reason to delete their records.
   */
  private void provision(ManifestModel bundle, SavedState saved, Duration timeout)
      throws LocalException, InterruptedException {
    try {
      applyTopicsAndUsers(bundle, timeout).forEach(log::info);
    } catch (RejectedStateException e) {
      if (!saved.reusesDisks()) {
        throw e;
      }
      log.warn(e.getMessage());
      log.warn(RunTask.RESET_ADVICE);
    }
  }

  /** Applies a bundle's topics and users, and returns one line for each change. */
  List<String> applyTopicsAndUsers(ManifestModel bundle, Duration timeout)
      throws LocalException, InterruptedException {
    return provisioner.apply(bundle, timeout);
  }

  private String describePodFailure(PodHandle pod) {
    return supervisor
        .formatError(pod)
        .map(refusal -> pod.name() + " cannot format its disk: " + refusal)
        .orElseGet(() -> pod.name() + " has exited"
            + pod.exitCode().map(code -> " with code " + code).orElse(""));
  }

  private static String describePodLog(PodHandle pod) {
    StringBuilder text = new StringBuilder();
    pod.lastErrors().forEach(line -> text.append("\n  ").append(line));
    return text.append("\nIts log: ").append(pod.log()).toString();
  }

  private void supervisePods() {
    try {
      while (!cluster.isRunDirectoryDeleted()) {
        if (cluster.isClosed()) {
          return;
        }
        handleExitedPods();
        files.writePodList();
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      // The close() method has interrupted this thread, so stop supervising the pods.
      return;
    } catch (IOException e) {
      if (!cluster.isRunDirectoryDeleted()) {
        log.warn("Brokers that exit are no longer restarted: " + e);
        return;
      }
    }
    log.warn("Stopping the brokers, because their files were deleted, perhaps by mvn clean");
    // Stop the brokers, because the files that they keep writing would interfere with the next
    // build.
    cluster.close();
  }

  private void handleExitedPods() throws InterruptedException {
    try {
      List<PodHandle> failed = restarts ? supervisor.restartAndPoll() : supervisor.poll();
      if (!cluster.isClosed()) {
        failed.forEach(
            pod -> log.warn(describePodFailure(pod) + (restarts ? "\nRestarting the pod" : "")));
      }
    } catch (LocalException e) {
      if (!cluster.isClosed()) {
        log.warn("A broker cannot be restarted: " + e.getMessage());
      }
    }
  }

  /** Returns the cluster. It is closed automatically if its files are deleted. */
  LocalCluster cluster() {
    return cluster;
  }

  /** Stops all pods. Calling this method again has no effect. */
  @Override
  public void close() {
    stopSupervising();
    if (cluster.writesClassArchive()) {
      log.info("Saving a class archive, which makes later starts faster");
    }
    cluster.close();
  }

  private void stopSupervising() {
    thread.interrupt();
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
