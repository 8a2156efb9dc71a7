package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodSupervisor;
import io.github.kafkak3s.brokers.local.secure.RefusedClient;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The cluster under test and the results of the rehearsal so far.
 *
 * @param deadline the rehearsal's deadline, in ms since its start
 * @param predictions the predictions recorded so far
 * @param localChanges the differences from the manifests that the rehearsal itself introduces
 * @param untestedParts descriptions of the features that were not tested
 * @param refusedClients the clients that the brokers must reject
 * @param topics the topics that receive traffic, by name
 */
record RehearsalContext(
    KafkaCluster cluster,
    List<PodHandle> pods,
    PodSupervisor supervisor,
    RehearsalClients client,
    RecordLedger ledger,
    TimelineRecorder recorder,
    RehearsalClock clock,
    long deadline,
    ProgressListener progress,
    List<Prediction> predictions,
    List<LocalChange> localChanges,
    List<String> untestedParts,
    List<RefusedClient> refusedClients,
    Map<String, Topic> topics) {
  /** How long pods may take to start or to catch up on a busy machine, in ms. */
  static final long START_TIMEOUT = 150_000;

  private static final long POLL_INTERVAL_MILLIS = 100;

  /**
   * A topic that receives test traffic. {@code minIsr} is the value of {@code min.insync.replicas}
   * that the availability model assumes.
   */
  record Topic(int partitions, int replicas, int minIsr) {}

  RehearsalContext(
      KafkaCluster cluster,
      List<PodHandle> pods,
      RehearsalClients client,
      RecordLedger ledger,
      TimelineRecorder recorder,
      RehearsalClock clock,
      long limit,
      ProgressListener progress) {
    this(
        cluster,
        pods,
        new PodSupervisor(
            pods,
            clock::now,
            (pod, state, time) -> recorder.recordPodState(pod.name(), state, time)),
        client,
        ledger,
        recorder,
        clock,
        limit,
        progress,
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new LinkedHashMap<>());
  }

  List<PodHandle> brokers() {
    return pods.stream().filter(pod -> pod.node().isBroker()).toList();
  }

  /** Returns the pods of each workload, in order. */
  Map<Workload, List<PodHandle>> podsByWorkload() {
    return pods.stream()
        .collect(Collectors.groupingBy(
            pod -> pod.node().workload(), LinkedHashMap::new, Collectors.toList()));
  }

  PodHandle pod(String name) {
    return pods.stream().filter(pod -> pod.name().equals(name)).findFirst().orElseThrow();
  }

  long now() {
    return clock.now();
  }

  void reportProgress(Step step, String text) {
    progress.onProgress(step.label() + ": " + text, false);
  }

  /**
   * Reports an action of the rehearsal, such as killing a pod, as progress and adds it to the
   * timeline.
   */
  void reportAction(Step step, String text) {
    recorder.recordAction(text, clock.now());
    reportProgress(step, text);
  }

  /** Records a difference from the manifests; see {@link LocalChange}. */
  void recordLocalChange(List<String> pods, String subject, String from, String to, String reason) {
    localChanges.add(new LocalChange(pods, subject, from, to, reason));
  }

  /**
   * Sends a request to the clients and waits for the response, supervising the pods meanwhile.
   *
   * @throws RehearsalClients.RequestFailedException if the request failed or timed out
   */
  List<List<String>> sendAndAwaitResponse(long timeout, String verb, String... arguments)
      throws RehearsalClients.RequestFailedException, RehearsalTimeoutException, LocalException,
          InterruptedException {
    CompletableFuture<List<List<String>>> answer = send(timeout, verb, arguments);
    // The client process enforces the timeout itself, so wait longer here in case the machine is
    // busy.
    await(2 * timeout + 5_000, answer::isDone);
    return responseOf(answer);
  }

  CompletableFuture<List<List<String>>> send(long timeout, String verb, String... arguments) {
    return client.sendRequest(timeout, verb, List.of(arguments));
  }

  /** Returns the response of a completed request, or throws if it failed or is still pending. */
  static List<List<String>> responseOf(CompletableFuture<List<List<String>>> answer)
      throws RehearsalClients.RequestFailedException, InterruptedException {
    if (!answer.isDone()) {
      throw new RehearsalClients.RequestFailedException("the request timed out");
    }
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RehearsalClients.RequestFailedException refused
          ? refused
          : new RehearsalClients.RequestFailedException(String.valueOf(e.getCause()));
    }
  }

  /**
   * Waits for a condition, supervising the pods meanwhile.
   *
   * @param timeoutMillis the maximum wait, in ms
   * @return whether the condition became true
   */
  boolean await(long timeoutMillis, BooleanSupplier condition)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    long end = now() + timeoutMillis;
    do {
      sleepAndRestartFailedPods();
      if (condition.getAsBoolean()) {
        return true;
      }
    } while (now() < end);
    return false;
  }

  /** Sleeps briefly, restarts failed pods and checks the rehearsal's deadline. */
  void sleepAndRestartFailedPods()
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    clock.sleep(POLL_INTERVAL_MILLIS);
    client.requireRunning();
    supervisor.restartAndPoll();
    if (now() > deadline) {
      throw new RehearsalTimeoutException();
    }
  }

  /** Waits until every pod is ready and every partition has all of its replicas in sync. */
  boolean awaitHealthy() throws RehearsalTimeoutException, LocalException, InterruptedException {
    return await(START_TIMEOUT, () -> supervisor.areReady(pods) && areAllReplicasInSync());
  }

  boolean areAllReplicasInSync() {
    return recorder.replicasByPartition().values().stream()
        .allMatch(TimelineRecorder.Replicas::isFullyReplicated);
  }

  /**
   * Describes the pods that are not ready or, if all are ready, the under-replicated partitions.
   */
  String describeHealthProblems() {
    List<String> names = pods.stream()
        .filter(pod -> !supervisor.isReady(pod))
        .map(PodHandle::name)
        .toList();
    List<String> partitions = recorder.replicasByPartition().entrySet().stream()
        .filter(each -> !each.getValue().isFullyReplicated())
        .map(Map.Entry::getKey)
        .toList();
    return names.isEmpty()
        ? "not every replica of " + joinNames(partitions) + " is in sync"
        : joinNames(names, " is", " are") + " not ready";
  }

  static String joinNames(List<String> names) {
    return MinimalFailure.joinNames(names);
  }

  /**
   * Joins names into a phrase and appends the singular or plural suffix, as in "kafka-0 and kafka-1
   * come back".
   */
  static String joinNames(List<String> names, String singularSuffix, String pluralSuffix) {
    return joinNames(names) + (names.size() == 1 ? singularSuffix : pluralSuffix);
  }
}
