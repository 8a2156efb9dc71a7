package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.PodSupervisor;
import io.github.kafkak3s.brokers.rehearse.ClusterStart.ClusterSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Explains why a cluster failed to form. */
final class StartDiagnosis {
  private final RehearsalContext context;
  private final ClusterSnapshot census;
  private final List<String> sentences = new ArrayList<>();

  StartDiagnosis(RehearsalContext context, ClusterSnapshot census) {
    this.context = context;
    this.census = census;
  }

  /**
   * Returns the problems with node IDs, voters, the quorum, brokers and pods, in that order. Empty
   * if the cluster formed.
   */
  List<String> findProblems() {
    checkDuplicateNodeIds();
    checkVoters();
    checkQuorum();
    checkBrokers();
    context.pods().forEach(this::checkPod);
    return List.copyOf(sentences);
  }

  private void checkDuplicateNodeIds() {
    Map<Integer, List<String>> byId = new TreeMap<>();
    for (PodHandle pod : context.pods()) {
      byId.computeIfAbsent(pod.id(), each -> new ArrayList<>()).add(pod.name());
    }
    byId.forEach((id, pods) -> {
      if (pods.size() > 1) {
        sentences.add("%s %s have the node id %s, so only one of them can join the cluster"
            .formatted(RehearsalContext.joinNames(pods), pods.size() == 2 ? "both" : "all", id));
      }
    });
  }

  private void checkVoters() {
    Map<Set<Integer>, List<String>> byVoters = new LinkedHashMap<>();
    for (PodHandle pod : context.pods()) {
      Set<Integer> voters = pod.node().voters().map(each -> each.ids()).orElse(Set.of());
      if (!voters.isEmpty()) {
        byVoters.computeIfAbsent(voters, each -> new ArrayList<>()).add(pod.name());
      }
    }
    if (byVoters.size() > 1) {
      sentences.add("the nodes do not agree on the voters: "
          + byVoters.entrySet().stream()
              .map(each -> RehearsalContext.joinNames(each.getValue(), " has ", " have ")
                  + joinSorted(each.getKey()))
              .collect(Collectors.joining(", ")));
    }
    Set<Integer> controllers = new TreeSet<>();
    context.pods().stream()
        .filter(pod -> pod.node().isController())
        .forEach(pod -> controllers.add(pod.id()));
    // A misconfigured quorum may never have a leader that could report these voters.
    Set<Integer> absentVoters = new TreeSet<>();
    byVoters.keySet().forEach(absentVoters::addAll);
    absentVoters.removeAll(controllers);
    if (census.leader() < 0 && !absentVoters.isEmpty()) {
      sentences.add("no controller has the node id of these voters: " + joinSorted(absentVoters));
    }
    if (census.leader() >= 0 && !census.voters().keySet().equals(controllers)) {
      sentences.add("the quorum led by node %s has the voters %s, but the controllers are %s"
          .formatted(
              census.leader(), joinSorted(census.voters().keySet()), joinSorted(controllers)));
    }
  }

  private static String joinSorted(Collection<Integer> numbers) {
    return new TreeSet<>(numbers).stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private void checkQuorum() {
    if (census.leader() < 0) {
      sentences.add("no broker reports a quorum with a leader: " + census.error());
    } else if (!census.votersThatNeverFetched().isEmpty()) {
      sentences.add("node %s leads the quorum, but these voters have never fetched from it: %s"
          .formatted(census.leader(), joinSorted(census.votersThatNeverFetched())));
    }
  }

  private void checkBrokers() {
    List<Integer> missing = census.missingBrokerIds(context.brokers());
    if (!missing.isEmpty()) {
      sentences.add("these brokers are not registered and ready: %2$s (ready brokers: %1$s)"
          .formatted(
              census.brokers().isEmpty() ? "none" : joinSorted(census.brokers().keySet()),
              joinSorted(missing)));
    }
    census.brokers().forEach((id, problem) -> {
      if (!problem.isEmpty()) {
        sentences.add("broker " + id + " cannot be reached at its advertised address " + problem);
      }
    });
  }

  private void checkPod(PodHandle pod) {
    PodSupervisor supervisor = context.supervisor();
    Optional<String> refusal = supervisor.formatError(pod);
    boolean isReady = supervisor.isReady(pod);
    List<String> meanings = PodLogDiagnosis.findExplanations(pod.log());
    if (isReady && (sentences.isEmpty() || meanings.isEmpty())) {
      return;
    }
    String state;
    if (refusal.isPresent()) {
      state = "did not start, because its disk could not be formatted: " + refusal.get();
    } else if (!supervisor.podsThatShouldRun().contains(pod)) {
      state = "did not start, because it is waiting for the previous pod";
    } else if (supervisor.failedPods().contains(pod)) {
      List<Integer> exits = supervisor.exitCodes(pod);
      state = "exited " + formatRepeatCount(exits.size()) + ", with exit code "
          + exits.stream().distinct().map(String::valueOf).collect(Collectors.joining(" and "));
    } else {
      state = isReady ? "is running" : "is running, but is not ready";
    }
    List<String> words = new ArrayList<>(meanings);
    if (!isReady) {
      words.addAll(pod.lastErrors());
    }
    sentences.add(
        pod.name() + " " + state + (words.isEmpty() ? "" : "; " + String.join("; ", words)));
  }

  private static String formatRepeatCount(int count) {
    return count == 1 ? "once" : count + " times";
  }
}
