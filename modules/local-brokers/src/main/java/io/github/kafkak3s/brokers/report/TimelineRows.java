package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Timeline;
import io.github.kafkak3s.brokers.rehearse.Timeline.LeaderChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.PartitionChange;
import io.github.kafkak3s.lint.report.NumberFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the rows of the HTML timeline. Each row has a name and a list of time spans. */
record TimelineRows(Rehearsal rehearsal) {
  /** The acknowledgement latency at which writes are shown as stalled, in ms. */
  static final long STALL_THRESHOLD_MILLIS = 500;

  List<Map<String, Object>> rows() {
    Timeline timeline = rehearsal.timeline();
    List<Map<String, Object>> rows = new ArrayList<>();
    rows.add(row(
        "steps",
        rehearsal.steps().stream()
            .map(step -> span(
                RehearsalMessages.isFailedOrUnfinished(step) ? "failed" : "step",
                step.from(),
                step.to(),
                step.step().label(),
                step.step().label() + " " + RehearsalMessages.outcomeLabel(step)))));
    rows.add(row(
        "events",
        timeline.marks().stream()
            .map(mark -> span("event", mark.at(), mark.at(), "", mark.text()))));
    for (Rehearsal.PodInfo pod : rehearsal.pods()) {
      rows.add(row(
          pod.name(),
          timeline.spans().stream()
              .filter(span -> span.pod().equals(pod.name()))
              .map(span -> span(span.state(), span.from(), span.to(), "", span.state()))));
    }
    rows.add(row("quorum leader", leaderSpans(timeline.leaders()).stream()));
    rows.add(row("partitions", unhealthyPartitionSpans(timeline.partitions()).stream()));
    rows.add(row(
        "writes",
        timeline.latencies().stream()
            .filter(each -> each.maxLatency() >= STALL_THRESHOLD_MILLIS)
            .map(each -> span(
                "waiting",
                Math.max(0, each.at() - each.maxLatency()),
                each.at(),
                "",
                "no acknowledgement for " + NumberFormat.formatDuration(each.maxLatency())))));
    return rows;
  }

  private static Map<String, Object> row(String name, Stream<Map<String, Object>> spans) {
    return Map.of("name", name, "spans", spans.toList());
  }

  private static Map<String, Object> span(
      String style, long from, long to, String label, String title) {
    String time = to > from
        ? ", " + NumberFormat.formatSeconds(from) + " to " + NumberFormat.formatSeconds(to)
        : ", at " + NumberFormat.formatSeconds(from);
    return Map.of("style", style, "from", from, "to", to, "label", label, "title", title + time);
  }

  private List<Map<String, Object>> leaderSpans(List<LeaderChange> leaders) {
    List<Map<String, Object>> spans = new ArrayList<>();
    for (int i = 0; i < leaders.size(); i++) {
      LeaderChange leader = leaders.get(i);
      long to = i + 1 < leaders.size() ? leaders.get(i + 1).at() : rehearsal.durationMillis();
      spans.add(
          leader.pod().isEmpty()
              ? span("offline", leader.at(), to, "", "no leader")
              : span("leader", leader.at(), to, leader.pod(), leader.pod() + " leads"));
    }
    return spans;
  }

  /**
   * Returns the intervals in which partitions were under-replicated or offline, each with the
   * highest number of affected partitions.
   */
  private List<Map<String, Object>> unhealthyPartitionSpans(List<PartitionChange> changes) {
    Map<String, Integer> replicas = new HashMap<>();
    changes.forEach(
        change -> replicas.merge(change.partition(), change.inSync().size(), Math::max));
    Map<String, PartitionChange> current = new HashMap<>();
    List<Map<String, Object>> spans = new ArrayList<>();
    String state = "";
    long from = 0;
    long max = 0;
    for (PartitionChange change :
        changes.stream().sorted(Comparator.comparingLong(PartitionChange::at)).toList()) {
      current.put(change.partition(), change);
      long offline =
          current.values().stream().filter(each -> each.leader().isEmpty()).count();
      long outOfSync = current.values().stream()
          .filter(each -> each.inSync().size() < replicas.get(each.partition()))
          .count();
      String next = offline > 0 ? "offline" : outOfSync > 0 ? "under-replicated" : "";
      if (!next.equals(state)) {
        addPartitionSpan(spans, state, from, change.at(), max);
        state = next;
        from = change.at();
        max = 0;
      }
      max = Math.max(max, offline > 0 ? offline : outOfSync);
    }
    addPartitionSpan(spans, state, from, rehearsal.durationMillis(), max);
    return spans;
  }

  private static void addPartitionSpan(
      List<Map<String, Object>> spans, String state, long from, long to, long count) {
    if (!state.isEmpty() && to > from) {
      spans.add(
          span(state, from, to, "", NumberFormat.countWithNoun(count, "partition") + " " + state));
    }
  }
}
