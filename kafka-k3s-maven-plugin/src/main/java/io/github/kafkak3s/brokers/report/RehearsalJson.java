package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.PodInfo;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.Timeline;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.lint.report.ForeignText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes a rehearsal result as JSON, following docs/rehearsal-report.schema.json. Times are whole
 * milliseconds since the start of the rehearsal.
 */
public final class RehearsalJson {
  /** The file name of the JSON report. */
  public static final String FILE_NAME = "rehearsal.json";

  private static final String VERSION = "kafka-k3s/rehearsal/v1";

  private RehearsalJson() {}

  /** Returns the JSON report for a rehearsal. */
  public static String write(Rehearsal rehearsal) {
    String json = JsonWriter.write(Json.object(
        "apiVersion", VERSION,
        "file", rehearsal.file(),
        "cluster", rehearsal.cluster(),
        "release", rehearsal.release(),
        "verdict", lower(rehearsal.verdict()),
        "reason", RehearsalMessages.reason(rehearsal),
        "durationMs", rehearsal.duration(),
        "pods", list(rehearsal.pods(), RehearsalJson::pod),
        "steps", list(rehearsal.steps(), RehearsalJson::step),
        "claims", list(rehearsal.claims(), RehearsalJson::claim),
        "traffic", traffic(rehearsal.traffic()),
        "timeline", timeline(rehearsal.timeline()),
        "replacements", list(rehearsal.replacements(), RehearsalJson::replacement),
        "leftOut", rehearsal.leftOut()));
    return ForeignText.encodable(json);
  }

  private static Map<String, Object> pod(PodInfo pod) {
    return Json.object(
        "name", pod.name(),
        "id", pod.id(),
        "roles", pod.roles(),
        "workload", pod.workload());
  }

  private static Map<String, Object> step(StepResult step) {
    return Json.object(
        "step", step.step().word(),
        "fromMs", step.from(),
        "toMs", step.to(),
        "outcome", lower(step.outcome()),
        "summary", step.summary(),
        "details", step.details());
  }

  private static Map<String, Object> claim(Prediction claim) {
    return Json.object(
        "promise", claim.promise().word(),
        "event", claim.event(),
        "away", claim.away(),
        "guarantee", claim.guarantee().orElse(null),
        "model", claim.model().orElse(null),
        "observed", claim.observed().orElse(null),
        "agree", claim.isCompared() ? !claim.isDisagreement() : null,
        "broken", claim.isBroken(),
        "figure", claim.figure());
  }

  private static Map<String, Object> traffic(Traffic traffic) {
    return Json.object(
        "sent", traffic.sent(),
        "acknowledged", traffic.acknowledged(),
        "failed", traffic.failed(),
        "read", traffic.read(),
        "lost", traffic.lost(),
        "longestGapMs", traffic.longestGap(),
        "longestGapAtMs", traffic.longestGapAt());
  }

  private static Map<String, Object> timeline(Timeline timeline) {
    return Json.object(
        "spans", list(timeline.spans(), RehearsalJson::span),
        "leaders", list(timeline.leaders(), RehearsalJson::leader),
        "partitions", list(timeline.partitions(), RehearsalJson::partition),
        "latencies", list(timeline.latencies(), RehearsalJson::latency),
        "marks", list(timeline.marks(), RehearsalJson::mark));
  }

  private static Map<String, Object> span(Timeline.Span span) {
    return Json.object(
        "pod", span.pod(),
        "fromMs", span.from(),
        "toMs", span.to(),
        "state", span.state());
  }

  private static Map<String, Object> leader(Timeline.Leader leader) {
    return Json.object("atMs", leader.at(), "pod", named(leader.pod()));
  }

  private static Map<String, Object> partition(Timeline.Partition partition) {
    return Json.object(
        "atMs", partition.at(),
        "partition", partition.partition(),
        "leader", named(partition.leader()),
        "inSync", partition.inSync());
  }

  private static Map<String, Object> latency(Timeline.Latency latency) {
    return Json.object(
        "atMs", latency.at(),
        "acknowledged", latency.count(),
        "worstMs", latency.worst(),
        "failed", latency.failed());
  }

  private static Map<String, Object> mark(Timeline.Mark mark) {
    return Json.object("atMs", mark.at(), "text", mark.text());
  }

  private static Map<String, Object> replacement(LocalChange replacement) {
    return Json.object(
        "pods", replacement.pods(),
        "what", replacement.what(),
        "from", RehearsalMessages.maskIfSecret(replacement, replacement.from()),
        "to", RehearsalMessages.maskIfSecret(replacement, replacement.to()),
        "why", replacement.why());
  }

  /** Returns the pod name, or null if it is empty. */
  private static String named(String pod) {
    return pod.isEmpty() ? null : pod;
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static <T> List<Map<String, Object>> list(
      List<T> items, Function<T, Map<String, Object>> form) {
    return items.stream().map(form).toList();
  }
}
