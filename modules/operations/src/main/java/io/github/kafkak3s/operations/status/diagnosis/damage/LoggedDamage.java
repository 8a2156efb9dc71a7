package io.github.kafkak3s.operations.status.diagnosis.damage;

import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.advice.ReplicaRepair;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reports the damage that Kafka itself has logged. That covers pods that do not verify their disks,
 * and damage since the last verification.
 */
public record LoggedDamage(StatusContext context) {
  /** Matches a follower's error. The groups are the leader and the partition. */
  private static final Pattern INVALID_FETCH = Pattern.compile(
      "leaderId=([0-9]{1,9}),.*Found invalid messages during fetch for partition ([\\w.-]+)");

  /** Matches a leader's exception about a zeroed batch header. The group is the partition. */
  private static final Pattern INVALID_SIZE = Pattern.compile(
      "Found record size .* in file \\S*/(?!__cluster_metadata)([\\w.-]+)/[0-9]+\\.log");

  /** Unlike this line, "Non-monotonic update of high watermark" also follows harmless elections. */
  private static final Pattern TRUNCATION =
      Pattern.compile("Truncating ([\\w.-]+) to offset [0-9]+ below high watermark [0-9]+");

  /** A read of a damaged segment is retried about once a second. */
  private static final Duration RETRY_LOOKBACK = Duration.ofSeconds(30);

  private static final Duration TRUNCATION_LOOKBACK = Duration.ofDays(1);

  public List<Problem> diagnoseFailingReads() {
    return context.kafkaPods().stream()
        .flatMap(pod -> diagnoseFailingReads(pod).stream())
        .toList();
  }

  private Optional<Problem> diagnoseFailingReads(PodState leader) {
    Map<String, String> evidence = new TreeMap<>();
    for (PodState follower : context.kafkaPods()) {
      context
          .log(follower)
          .matchesSince(context.clockOf(follower).minus(RETRY_LOOKBACK), INVALID_FETCH)
          .map(FailureLog.TimedMatch::match)
          .filter(line ->
              context.committed().podNameOf(Integer.parseInt(line.group(1))).equals(leader.name()))
          .forEach(line -> evidence.put(
              line.group(2),
              follower.name() + " cannot finish its copy of " + line.group(2)
                  + ", because it receives invalid messages"));
    }
    context
        .log(leader)
        .exceptionMatchesSince(context.clockOf(leader).minus(RETRY_LOOKBACK), INVALID_SIZE)
        .forEach(line -> evidence.put(line.match().group(1), line.match().group()));
    context.findings(leader).damage().forEach(reported -> evidence.remove(reported.partition()));
    context.findings(leader).partitionsUnderRepair().forEach(evidence::remove);
    if (evidence.isEmpty()) {
      return Optional.empty();
    }
    List<String> partitions = List.copyOf(evidence.keySet());
    return Optional.of(DamageMessages.damagedReplicas(
            leader.name(), partitions, new ReplicaRepair(context).forDamage(leader, partitions))
        .withEvidenceSample(List.copyOf(evidence.values())));
  }

  public Optional<Problem> diagnoseTruncations() {
    Map<String, String> evidence = new TreeMap<>();
    for (PodState pod : context.kafkaPods()) {
      context
          .log(pod)
          .matchesSince(context.clockOf(pod).minus(TRUNCATION_LOOKBACK), TRUNCATION)
          .forEach(line -> evidence.put(
              line.match().group(1),
              Timestamps.format(line.time()) + ", " + pod.name() + ": "
                  + line.match().group()));
    }
    if (evidence.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(DamageMessages.truncated(
            NameLists.joinNames(List.copyOf(evidence.keySet())),
            new BackupAdvice(context).forLostRecords().orElse(""))
        .withEvidenceSample(List.copyOf(evidence.values())));
  }
}
