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
import io.github.kafkak3s.lint.report.UntrustedText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes a rehearsal result as JSON, following docs/rehearsal-report.schema.json. Times are whole
 * milliseconds since the start of the rehearsal.
 */
public final class RehearsalJson {
  public static final String FILE_NAME = "rehearsal.json";

  private static final String SCHEMA_VERSION = "kafka-k3s/rehearsal/v1";

  private RehearsalJson() {}

  public static String write(Rehearsal rehearsal) {
    String json = JsonWriter.write(Json.object(
        "apiVersion", SCHEMA_VERSION,
        "file", rehearsal.file(),
        "cluster", rehearsal.cluster(),
        "release", rehearsal.release(),
        "verdict", lowerCaseName(rehearsal.verdict()),
        "reason", RehearsalMessages.verdictReason(rehearsal),
        "durationMs", rehearsal.durationMillis(),
        "pods", toJsonList(rehearsal.pods(), RehearsalJson::podToJson),
        "steps", toJsonList(rehearsal.steps(), RehearsalJson::stepToJson),
        "claims", toJsonList(rehearsal.predictions(), RehearsalJson::predictionToJson),
        "traffic", trafficToJson(rehearsal.traffic()),
        "timeline", timelineToJson(rehearsal.timeline()),
        "replacements", toJsonList(rehearsal.localChanges(), RehearsalJson::localChangeToJson),
        "leftOut", rehearsal.untestedParts()));
    return UntrustedText.replaceUnpairedSurrogates(json);
  }

  private static Map<String, Object> podToJson(PodInfo pod) {
    return Json.object(
        "name", pod.name(),
        "id", pod.id(),
        "roles", pod.roles(),
        "workload", pod.workload());
  }

  private static Map<String, Object> stepToJson(StepResult step) {
    return Json.object(
        "step", step.step().label(),
        "fromMs", step.from(),
        "toMs", step.to(),
        "outcome", lowerCaseName(step.outcome()),
        "summary", step.summary(),
        "details", step.details());
  }

  private static Map<String, Object> predictionToJson(Prediction prediction) {
    return Json.object(
        "promise", prediction.promise().displayName(),
        "event", prediction.event(),
        "away", prediction.downPods(),
        "guarantee", prediction.guarantee().orElse(null),
        "model", prediction.model().orElse(null),
        "observed", prediction.observed().orElse(null),
        "agree", prediction.hasPredictionAndObservation() ? !prediction.isDisagreement() : null,
        "broken", prediction.violatesGuarantee(),
        "figure", prediction.measurement());
  }

  private static Map<String, Object> trafficToJson(Traffic traffic) {
    return Json.object(
        "sent", traffic.sent(),
        "acknowledged", traffic.acknowledged(),
        "failed", traffic.failed(),
        "read", traffic.read(),
        "lost", traffic.lost(),
        "longestGapMs", traffic.longestGap(),
        "longestGapAtMs", traffic.longestGapAt());
  }

  private static Map<String, Object> timelineToJson(Timeline timeline) {
    return Json.object(
        "spans", toJsonList(timeline.spans(), RehearsalJson::spanToJson),
        "leaders", toJsonList(timeline.leaders(), RehearsalJson::leaderToJson),
        "partitions", toJsonList(timeline.partitions(), RehearsalJson::partitionToJson),
        "latencies", toJsonList(timeline.latencies(), RehearsalJson::latencyToJson),
        "marks", toJsonList(timeline.marks(), RehearsalJson::markToJson));
  }

  private static Map<String, Object> spanToJson(Timeline.Span span) {
    return Json.object(
        "pod", span.pod(),
        "fromMs", span.from(),
        "toMs", span.to(),
        "state", span.state());
  }

  private static Map<String, Object> leaderToJson(Timeline.LeaderChange leader) {
    return Json.object("atMs", leader.at(), "pod", nullIfEmpty(leader.pod()));
  }

  private static Map<String, Object> partitionToJson(Timeline.PartitionChange partition) {
    return Json.object(
        "atMs", partition.at(),
        "partition", partition.partition(),
        "leader", nullIfEmpty(partition.leader()),
        "inSync", partition.inSync());
  }

  private static Map<String, Object> latencyToJson(Timeline.LatencyBucket latency) {
    return Json.object(
        "atMs", latency.at(),
        "acknowledged", latency.count(),
        "worstMs", latency.maxLatency(),
        "failed", latency.failed());
  }

  private static Map<String, Object> markToJson(Timeline.ActionMarker mark) {
    return Json.object("atMs", mark.at(), "text", mark.text());
  }

  private static Map<String, Object> localChangeToJson(LocalChange change) {
    return Json.object(
        "pods", change.pods(),
        "what", change.subject(),
        "from", RehearsalMessages.maskIfSecret(change, change.from()),
        "to", RehearsalMessages.maskIfSecret(change, change.to()),
        "why", change.reason());
  }

  private static String nullIfEmpty(String pod) {
    return pod.isEmpty() ? null : pod;
  }

  private static String lowerCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static <T> List<Map<String, Object>> toJsonList(
      List<T> items, Function<T, Map<String, Object>> converter) {
    return items.stream().map(converter).toList();
  }
}
