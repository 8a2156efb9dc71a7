package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodSupervisor;
import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Starts all pods as their workloads would, and waits for the cluster to form. The cluster has
 * formed when every voter follows a quorum leader and every broker is registered, ready and
 * reachable.
 */
final class ClusterStart implements StepRunner {
  /** The time after which startup fails if it has made no progress, in ms. */
  private static final long STALL_TIMEOUT = 60_000;

  /** How long registered brokers may refuse connections, in ms. */
  private static final long CONNECT_TIMEOUT_MILLIS = 5_000;

  private static final long REQUEST_TIMEOUT = 3_000;

  /** The number of failures of a single pod after which startup is aborted. */
  private static final int MAX_FAILURES = 3;

  private final RehearsalContext context;
  private ClusterSnapshot snapshot = ClusterSnapshot.NONE;

  /**
   * A snapshot of the cluster as seen by a client.
   *
   * @param leader the ID of the quorum leader, or -1 if the quorum has none
   * @param voters the log end offset of each voter by ID, capped at 1; -1 if the voter has never
   *     fetched
   * @param brokers the connection error of each unfenced broker by ID; an empty string if the
   *     broker is reachable
   * @param error the error message if a request failed; otherwise an empty string
   */
  record ClusterSnapshot(
      int leader, Map<Integer, Long> voters, Map<Integer, String> brokers, String error) {
    static final ClusterSnapshot NONE =
        new ClusterSnapshot(-1, Map.of(), Map.of(), "no broker could be queried");

    /** Returns the voters that have never fetched from the leader. */
    List<Integer> votersThatNeverFetched() {
      return voters.keySet().stream().filter(id -> voters.get(id) <= 0).toList();
    }

    /** Returns the IDs of the given brokers that are unregistered or fenced. */
    List<Integer> missingBrokerIds(List<PodHandle> pods) {
      return pods.stream()
          .map(PodHandle::id)
          .filter(id -> !brokers.containsKey(id))
          .toList();
    }
  }

  ClusterStart(RehearsalContext context) {
    this.context = context;
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    long begin = context.now();
    startWorkloads();
    boolean hasFormed = awaitClusterFormed(begin + RehearsalContext.START_TIMEOUT);
    List<String> details = new StartDiagnosis(context, snapshot).findProblems();
    String pods = NumberFormat.countWithNoun(context.pods().size(), "pod");
    String time = formatSeconds(context.now() - begin);
    if (!hasFormed || !details.isEmpty()) {
      return new Result(false, pods + " did not form the cluster in " + time, details);
    }
    String leader = context.recorder().podNameOf(snapshot.leader());
    return new Result(true, pods + " formed a cluster in " + time + ", led by " + leader, details);
  }

  /**
   * Starts all workloads in parallel. In a StatefulSet with the {@code OrderedReady} policy, each
   * pod starts only after its predecessor is ready.
   */
  private void startWorkloads()
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<PodHandle> atOnce = new ArrayList<>();
    List<List<PodHandle>> inOrder = new ArrayList<>();
    context.podsByWorkload().forEach((workload, pods) -> {
      if (usesOrderedReadyPolicy(workload)) {
        atOnce.add(pods.get(0));
        inOrder.add(new ArrayList<>(pods));
      } else {
        atOnce.addAll(pods);
      }
    });
    context.reportAction(
        Step.FORM,
        RehearsalContext.joinNames(
            atOnce.stream().map(PodHandle::name).toList(), " starts", " start"));
    context.supervisor().start(atOnce);
    long end = context.now() + RehearsalContext.START_TIMEOUT;
    while (inOrder.stream().anyMatch(each -> each.size() > 1) && context.now() < end) {
      context.sleepAndRestartFailedPods();
      for (List<PodHandle> pods : inOrder) {
        if (pods.size() > 1 && context.supervisor().areReady(pods.subList(0, 1))) {
          pods.remove(0);
          context.reportAction(Step.FORM, pods.get(0).name() + " starts");
          context.supervisor().start(pods.subList(0, 1));
        }
      }
    }
  }

  private static boolean usesOrderedReadyPolicy(Workload workload) {
    return workload.object().hasKind("StatefulSet")
        && !workload.object().node().textAt("spec", "podManagementPolicy").equals("Parallel");
  }

  private boolean awaitClusterFormed(long deadline)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    CompletableFuture<List<List<String>>> quorum = context.send(REQUEST_TIMEOUT, "quorum");
    CompletableFuture<List<List<String>>> cluster = context.send(REQUEST_TIMEOUT, "cluster");
    String last = "";
    long quietSince = context.now();
    long formedSince = Long.MAX_VALUE;
    while (context.now() < deadline) {
      context.sleepAndRestartFailedPods();
      if (!quorum.isDone() || !cluster.isDone()) {
        continue;
      }
      snapshot = snapshot(quorum, cluster);
      String news = snapshot + " " + podStates();
      quietSince = news.equals(last) ? quietSince : context.now();
      last = news;
      formedSince = isFormed() ? Math.min(formedSince, context.now()) : Long.MAX_VALUE;
      if (isFormed()
          && (areBrokersReachable() || context.now() - formedSince > CONNECT_TIMEOUT_MILLIS)) {
        return true;
      }
      PodSupervisor supervisor = context.supervisor();
      boolean isHopeless = supervisor.failedPods().containsAll(supervisor.podsThatShouldRun())
          || context.pods().stream().anyMatch(pod -> supervisor.failureCount(pod) >= MAX_FAILURES);
      if (isHopeless || context.now() - quietSince > STALL_TIMEOUT) {
        return false;
      }
      quorum = context.send(REQUEST_TIMEOUT, "quorum");
      cluster = context.send(REQUEST_TIMEOUT, "cluster");
    }
    return false;
  }

  /** Returns each pod's readiness and failure count, used to detect progress. */
  private List<String> podStates() {
    PodSupervisor supervisor = context.supervisor();
    return context.pods().stream()
        .map(pod -> supervisor.isReady(pod) + " " + supervisor.failureCount(pod))
        .toList();
  }

  private static ClusterSnapshot snapshot(
      CompletableFuture<List<List<String>>> quorum, CompletableFuture<List<List<String>>> cluster)
      throws InterruptedException {
    Map<Integer, String> brokers = new LinkedHashMap<>();
    try {
      for (List<String> row : RehearsalContext.responseOf(cluster)) {
        String problem = row.get(3);
        brokers.put(
            Integer.valueOf(row.get(0)),
            problem.isEmpty() ? "" : row.get(1) + ":" + row.get(2) + ": " + problem);
      }
      List<List<String>> rows = RehearsalContext.responseOf(quorum);
      Map<Integer, Long> voters = new LinkedHashMap<>();
      for (List<String> row : rows.subList(1, rows.size())) {
        // Offsets change constantly, so only record whether the voter has fetched at all.
        voters.put(Integer.valueOf(row.get(0)), Math.min(1, Long.parseLong(row.get(1))));
      }
      return new ClusterSnapshot(Integer.parseInt(rows.get(0).get(0)), voters, brokers, "");
    } catch (RehearsalClients.RequestFailedException e) {
      return new ClusterSnapshot(-1, Map.of(), brokers, e.getMessage());
    }
  }

  private boolean isFormed() {
    return snapshot.leader() >= 0
        && snapshot.votersThatNeverFetched().isEmpty()
        && snapshot.missingBrokerIds(context.brokers()).isEmpty()
        && context.supervisor().areReady(context.pods());
  }

  /** Returns whether all brokers accept connections, which happens shortly after they register. */
  private boolean areBrokersReachable() {
    return snapshot.brokers().values().stream().allMatch(String::isEmpty);
  }
}
