package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.rehearse.Timeline.ActionMarker;
import io.github.kafkak3s.brokers.rehearse.Timeline.LeaderChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.PartitionChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Records the timeline of a rehearsal. This class is thread-safe. */
final class TimelineRecorder {
  private final IntFunction<String> names;
  private final Map<String, List<Span>> spans = new LinkedHashMap<>();
  private final List<LeaderChange> leaders = new ArrayList<>();
  private final List<PartitionChange> partitions = new ArrayList<>();
  private final List<ActionMarker> marks = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final Map<String, Replicas> replicas = new TreeMap<>();
  private long followedAt = Long.MIN_VALUE;

  /** The replicas of a partition, as pod names. The leader is empty if the partition is offline. */
  record Replicas(String leader, List<String> all, List<String> inSync) {
    boolean isFullyReplicated() {
      return !leader.isEmpty() && inSync.size() == all.size();
    }
  }

  /**
   * Creates an empty recorder.
   *
   * @param pods the pod names, in display order
   * @param names maps a Kafka node ID to its pod name
   */
  TimelineRecorder(List<String> pods, IntFunction<String> names) {
    this.names = names;
    pods.forEach(pod -> spans.put(pod, new ArrayList<>()));
  }

  /**
   * Returns the pod name for a Kafka node ID, or a label that contains the ID if no pod has that
   * ID.
   */
  String podNameOf(int id) {
    return names.apply(id);
  }

  synchronized void recordPodState(String pod, String state, long at) {
    List<Span> known = spans.get(pod);
    Span last = known.isEmpty() ? new Span(pod, 0, at, "down") : known.get(known.size() - 1);
    if (known.isEmpty()) {
      known.add(last);
    }
    known.set(known.size() - 1, new Span(pod, last.from(), at, last.state()));
    if (!last.state().equals(state)) {
      if (last.from() == at) {
        known.remove(known.size() - 1);
      }
      known.add(new Span(pod, at, at, state));
    }
  }

  /** Records the quorum leader's ID, or -1 if the quorum has no leader. */
  synchronized void recordQuorumLeader(int id, long at) {
    leaders.add(new LeaderChange(at, id < 0 ? "" : names.apply(id)));
  }

  /** Returns the pod name of the last known quorum leader, or an empty string. */
  synchronized String quorumLeader() {
    return leaders.isEmpty() ? "" : leaders.get(leaders.size() - 1).pod();
  }

  /** Records the time at which all voters had caught up with the quorum leader. */
  synchronized void recordVotersCaughtUp(long at) {
    followedAt = Math.max(followedAt, at);
  }

  /** Returns whether all voters have caught up with the leader since the given time. */
  synchronized boolean haveVotersCaughtUpSince(long since) {
    return followedAt >= since;
  }

  /**
   * Records a partition's leader, replicas and in-sync replicas. The lists are comma-separated IDs.
   */
  synchronized void recordPartitionState(
      String partition, int leader, String all, String inSync, long at) {
    Replicas seen =
        new Replicas(leader < 0 ? "" : names.apply(leader), podNamesOf(all), podNamesOf(inSync));
    replicas.put(partition, seen);
    partitions.add(new PartitionChange(at, partition, seen.leader(), seen.inSync()));
  }

  private List<String> podNamesOf(String ids) {
    return ids.isEmpty()
        ? List.of()
        : Arrays.stream(ids.split(","))
            .map(id -> names.apply(Integer.parseInt(id)))
            .toList();
  }

  /** Returns the last known replica state of each partition. */
  synchronized Map<String, Replicas> replicasByPartition() {
    return new TreeMap<>(replicas);
  }

  synchronized void recordClientError(String text) {
    problems.add(text);
  }

  /** Returns and clears the client errors recorded since the previous call. */
  synchronized List<String> takeClientErrors() {
    List<String> next = List.copyOf(problems);
    problems.clear();
    return next;
  }

  synchronized void recordAction(String text, long at) {
    marks.add(new ActionMarker(at, text));
  }

  synchronized Timeline timeline(List<Timeline.LatencyBucket> latencies) {
    return new Timeline(
        spans.values().stream()
            .flatMap(List::stream)
            .filter(each -> each.to() > each.from())
            .toList(),
        List.copyOf(leaders),
        List.copyOf(partitions),
        latencies,
        List.copyOf(marks));
  }
}
