package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.checker.Checker;
import io.github.kafkak3s.faults.history.Event.LossAllowed;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.Event.RejectionAllowed;
import io.github.kafkak3s.faults.history.Event.ReplicaRead;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.Event.StatusReported;
import io.github.kafkak3s.faults.history.Event.Verified;
import io.github.kafkak3s.faults.history.Health;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import io.github.kafkak3s.faults.schedule.ActiveFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Adds the state of the cluster to a history, and waits for events in it. */
record Observer(FaultSite site, WorkloadPod workload, HistoryFile history) {
  /** No partition may take a record for this long, which is more than a producer's timeout. */
  private static final long REJECTION_MILLIS = 15_000;

  /** The group must commit this often meanwhile, which it does not if the cluster is down. */
  private static final int COMMITS_DURING_REJECTION = 10;

  /**
   * Waits until the workload's targets and more partitions take new writes, or exceed their pause
   * limit. The topic with two replicas needs all its brokers, so it counts only if it is named.
   * While Kafka may reject records, only the consumer group counts.
   */
  void awaitWrites(List<String> morePartitions) {
    long start = System.currentTimeMillis();
    History before = history.read();
    Set<String> targets = new TreeSet<>(before.targetsWrittenSince(0));
    targets.removeIf(WorkloadTopic.PAIR::hasPartition);
    WorkloadTopic.STANDARD.forEach(topic -> targets.addAll(topic.partitions()));
    targets.addAll(morePartitions);
    if (before.allowsRejection()) {
      targets.clear();
    }
    targets.add(History.GROUP);
    before.abandonedTargets().forEach(targets::remove);
    Wait.until("writes resume", () -> {
      History current = history.read();
      targets.removeAll(current.targetsWrittenSince(start));
      assertTrue(
          targets.isEmpty() || Checker.exceedsPauseLimit(current), () -> "No write to " + targets);
      return true;
    });
    assertEquals(Set.of(), targets, "Writes have not resumed");
  }

  /**
   * Fails if a producer or the group has paused for longer than a limit, and otherwise describes
   * the longest pauses. Transactions have no limit here, because a commit can wait for a failed
   * broker.
   */
  String checkLongestPause(Duration limit) {
    Map<Boolean, Long> longest = history.read().pauses().stream()
        .collect(Collectors.toMap(
            pause -> WorkloadTopic.TRANSACTIONS.hasPartition(pause.target()),
            History.Pause::millis,
            Math::max));
    String description = "longest pause: %s ms, and %s ms for transactions"
        .formatted(longest.get(false), longest.get(true));
    assertTrue(longest.get(false) <= limit.toMillis(), description);
    return description;
  }

  /** Returns whether every target has taken a write since a time. */
  boolean hasResumedSince(long time) {
    History current = history.read();
    Set<String> targets = new TreeSet<>(current.targetsWrittenSince(0));
    current.abandonedTargets().forEach(targets::remove);
    return current.targetsWrittenSince(time).containsAll(targets);
  }

  void assertNoWritesFor(Duration duration) {
    long start = System.currentTimeMillis();
    Wait.sleep(duration);
    assertEquals(Set.of(), history.read().targetsWrittenSince(start));
  }

  /**
   * Allows Kafka to reject records, and waits until the consumer group commits but no partition
   * takes a record.
   */
  void awaitRejection() {
    long start = System.currentTimeMillis();
    history.append(new RejectionAllowed(start, true));
    Wait.until("Kafka rejects records, and the consumer group works", () -> {
      History current = history.read();
      long since = current.end() - REJECTION_MILLIS;
      List<History.Write> writes = current.writes().stream()
          .filter(write -> write.acknowledgedAt() > since)
          .toList();
      return since > start
          && writes.size() >= COMMITS_DURING_REJECTION
          && writes.stream().allMatch(write -> write.target().equals(History.GROUP));
    });
  }

  /** Waits until every target takes a write again, and allows no further rejection. */
  void awaitResumption(Duration limit) {
    long start = System.currentTimeMillis();
    Wait.until("writes resume after the rejection", limit, () -> hasResumedSince(start));
    history.append(new RejectionAllowed(System.currentTimeMillis(), false));
  }

  /** Waits until a Kafka pod has restarted on each of some nodes since a time. */
  void awaitRestarts(List<Integer> nodes, long since) {
    Wait.until(
        "Kafka has restarted on the nodes " + nodes,
        () -> history.read().all(Restarted.class).stream()
            .filter(restart -> restart.time() > since && restart.pod().matches(".*-[0-9]"))
            .map(Restarted::node)
            .toList()
            .containsAll(nodes));
  }

  /** Reads every partition through a consumer, and then from the disk of each replica. */
  void readAllRecords() throws IOException {
    long cutoff = System.currentTimeMillis();
    Set<String> unread = new TreeSet<>(history.read().targetsWrittenSince(0));
    // A later transaction proves that the markers of all earlier ones have been written.
    awaitWrites(List.of());
    workload.readPartitions(cutoff);
    Map<Integer, KafkaProcess> brokers = new HashMap<>();
    for (PartitionRead read : history.read().all(PartitionRead.class)) {
      if (read.cutoff() != cutoff) {
        continue;
      }
      unread.remove(read.partition());
      for (int id : read.replicas()) {
        Path replica = brokers
            .computeIfAbsent(id, site::kafkaWithId)
            .replicaDirectory(workload.prefix() + read.partition());
        ReplicaFiles.Contents contents = new ReplicaFiles(replica).contents();
        history.append(new ReplicaRead(
            System.currentTimeMillis(),
            cutoff,
            read.partition(),
            id,
            contents.records(),
            contents.markers()));
      }
    }
    unread.remove(History.GROUP);
    assertEquals(Set.of(), unread, "Partitions with acknowledged records no longer exist");
  }

  /**
   * Waits until the consumer group advances and status reports the recovery. After a violation or
   * an allowed loss, neither is promised, and status runs only once.
   */
  void confirmRecovery() throws IOException {
    long start = System.currentTimeMillis();
    runStatus();
    History current = history.read();
    if (current.all(LossAllowed.class).isEmpty() && Checker.check(current).isEmpty()) {
      while (mayRepeat(latestStatus(), start)) {
        runStatus();
      }
      awaitProgressOfGroup(start);
    }
    history.append(new Verified(System.currentTimeMillis()));
  }

  /** A report with neither an error nor a claim gets longer, because busy machines cause those. */
  private static boolean mayRepeat(StatusReported status, long firstStart) {
    Duration limit = status.health() == Health.ERROR ? ActiveFaults.COLD_START_LIMIT : Wait.TIMEOUT;
    return !status.showsRecovery() && status.time() - firstStart < limit.toMillis();
  }

  private StatusReported latestStatus() {
    List<StatusReported> reports = history.read().all(StatusReported.class);
    return reports.get(reports.size() - 1);
  }

  /**
   * Waits until the group has committed two offsets in each partition, or has exceeded its limit.
   */
  private void awaitProgressOfGroup(long since) {
    Wait.until("the consumer group advances", () -> {
      History current = history.read();
      List<OffsetCommitted> commits = current.all(OffsetCommitted.class).stream()
          .filter(commit -> commit.time() > since)
          .toList();
      return WorkloadTopic.CONSUMED.stream()
              .flatMap(topic -> topic.partitions().stream())
              .allMatch(partition -> countOffsets(commits, partition) > 1)
          || Checker.exceedsPauseLimit(current);
    });
  }

  private static long countOffsets(List<OffsetCommitted> commits, String partition) {
    return commits.stream()
        .filter(commit -> commit.partition().equals(partition))
        .map(OffsetCommitted::offset)
        .distinct()
        .count();
  }

  /** Runs the status goal, records its claims, and returns its log. */
  String runStatus() throws IOException {
    Path file = statusReport();
    Files.deleteIfExists(file);
    long start = System.currentTimeMillis();
    String log = site.project()
        .startMvn("status", "-Dkafka-k3s.jsonReport=" + file)
        .awaitExit()
        .output();
    assertTrue(Files.exists(file), log);
    JsonNode report = new JsonMapper().readTree(file);
    // The field "outage" is also false if status does not know, so only the description is a claim.
    boolean isWritable =
        report.at("/writes/description").asString("").startsWith("clients can write");
    history.append(new StatusReported(
        System.currentTimeMillis(),
        start,
        Health.ofResult(report.path("result").asString()),
        isWritable));
    Files.writeString(
        workload.directory().resolve("status.log"),
        log,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return log;
  }

  /**
   * Runs the status goal, and returns the cause, evidence and help of its first problem, if any.
   */
  String firstProblem() throws IOException {
    runStatus();
    JsonNode problem = new JsonMapper().readTree(statusReport()).at("/problems/0");
    StringJoiner lines = new StringJoiner("\n").add(problem.path("cause").asString(""));
    problem.path("evidence").forEach(line -> lines.add(line.asString()));
    return lines.add(problem.path("help").asString("")).toString();
  }

  private Path statusReport() {
    return workload.directory().resolve("status.json");
  }
}
