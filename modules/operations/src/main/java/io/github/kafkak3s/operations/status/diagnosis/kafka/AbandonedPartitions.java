package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.FailureLog.TimedMatch;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * Reports the partitions that a broker's log cleaner or replica fetcher has given up until the next
 * restart. Kafka's gauges decide if the agent reports them. The log names the partitions, and is
 * the only source for older bundles.
 */
public record AbandonedPartitions(StatusContext context) {
  private static final Pattern UNCLEANABLE =
      Pattern.compile("Marking its partition \\(([\\w.-]+)\\) as uncleanable");

  /** Matches the end of the cleaner's entries about an exception, and that exception. */
  private static final Pattern CLEANER_EXCEPTION =
      Pattern.compile("(?:as uncleanable|log-cleaner-thread.*Error due to).*\n(.*)");

  private static final Pattern DEAD_CLEANER = Pattern.compile("log-cleaner-thread.*Error due to");

  /** Matches a partition that has failed (group 1), or that is fetched again (group 2). */
  private static final Pattern FETCH_EVENT = Pattern.compile(
      "ReplicaFetcher .*Partition ([\\w.-]+) marked as failed|] (?:Follower|Leader) ([\\w.-]+) .*starts at leader epoch");

  private static final Pattern FETCHER_EXCEPTION = Pattern.compile(
      "ReplicaFetcher .*(?:[Ee]rror .*(?:processing data|truncat)|Error due to).*\n(.*)");

  private static final Pattern DEAD_FETCHER = Pattern.compile("ReplicaFetcher .*Error due to");

  /** An ordinary leader change also marks a partition as failed, until the new epoch arrives. */
  private static final Duration LEADER_CHANGE = Duration.ofMinutes(1);

  public List<Problem> diagnoseCleaners() {
    return context.kafkaPods(PodState::isServing).stream()
        .flatMap(pod -> diagnoseCleaner(pod).stream())
        .toList();
  }

  private Optional<Problem> diagnoseCleaner(PodState pod) {
    FailureLog log = context.log(pod);
    List<String> hosted = partitionsOf(pod, (each, id) -> each.replicas().contains(id));
    List<String> named = log.matches(UNCLEANABLE).stream()
        .map(line -> line.match().group(1))
        .filter(name -> !context.kafka().topics().isKnown() || hosted.contains(name))
        .distinct()
        .toList();
    boolean isLogged = !named.isEmpty() || !log.matches(DEAD_CLEANER).isEmpty();
    if (!decide(context.findings(pod).cleanerFailures(), isLogged)) {
      return Optional.empty();
    }
    return Optional.of(
        PartitionMessages.notCompacted(context, pod.name(), describe(named), restartAdvice(pod))
            .withEvidence(lastException(log, CLEANER_EXCEPTION)));
  }

  /** Reports the fetchers of the pods that are not in the given list. */
  public List<Problem> diagnoseFetchers(List<String> explainedPods) {
    return context.kafkaPods(pod -> pod.isServing() && !explainedPods.contains(pod.name())).stream()
        .flatMap(pod -> diagnoseFetcher(pod).stream())
        .toList();
  }

  private Optional<Problem> diagnoseFetcher(PodState pod) {
    FailureLog log = context.log(pod);
    List<String> lagging = partitionsOf(
        pod, (each, id) -> each.hasLeader() && each.outOfSyncReplicas().contains(id));
    List<String> failed = findFailedFetches(pod);
    List<String> named = failed.stream().filter(lagging::contains).toList();
    boolean isLogged =
        !named.isEmpty() || (!lagging.isEmpty() && !log.matches(DEAD_FETCHER).isEmpty());
    AgentFindings findings = context.findings(pod);
    if (!decide(findings.fetcherFailures(), isLogged)) {
      return Optional.empty();
    }
    // A partition without new records stays in sync, although it is not fetched.
    Problem problem = PartitionMessages.notFetched(
        pod.name(), describe(named.isEmpty() ? failed : named), restartAdvice(pod));
    return Optional.of(problem
        .withEvidence(lastException(log, FETCHER_EXCEPTION))
        .withEvidence(
            named.isEmpty() && !lagging.isEmpty()
                ? "out of sync: " + NameLists.joinNames(lagging)
                : ""));
  }

  private List<String> findFailedFetches(PodState pod) {
    Map<String, Instant> failed = new TreeMap<>();
    for (TimedMatch event : context.log(pod).matches(FETCH_EVENT)) {
      if (event.match().group(1) != null) {
        failed.put(event.match().group(1), event.time());
      } else {
        failed.remove(event.match().group(2));
      }
    }
    failed.values().removeIf(context.clockOf(pod).minus(LEADER_CHANGE)::isBefore);
    return List.copyOf(failed.keySet());
  }

  private static boolean decide(OptionalLong gauge, boolean isLogged) {
    return gauge.isPresent() ? gauge.getAsLong() > 0 : isLogged;
  }

  private List<String> partitionsOf(PodState pod, BiPredicate<Partition, Integer> withBroker) {
    return context
        .committed()
        .nodeId(pod.name())
        .map(id -> Partition.names(context.kafka().partitions(each -> withBroker.test(each, id))))
        .orElse(List.of());
  }

  private static String describe(List<String> partitions) {
    return partitions.isEmpty() ? "some partitions" : NameLists.joinNames(partitions);
  }

  private static String lastException(FailureLog log, Pattern pattern) {
    return log.exceptionMatchesSince(Instant.MIN, pattern)
        .reduce((before, last) -> last)
        .map(line -> FailureLog.parseExceptionMessage(line.match().group(1)))
        .orElse("");
  }

  private String restartAdvice(PodState pod) {
    return new PodDeletion(context).safeDeletionAdvice(List.of(pod));
  }
}
