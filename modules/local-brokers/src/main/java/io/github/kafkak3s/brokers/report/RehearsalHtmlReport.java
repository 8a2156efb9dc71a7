package io.github.kafkak3s.brokers.report;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.lint.report.NumberFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Renders a rehearsal result as a self-contained HTML page from the {@code rehearsal.html}
 * template. The page needs no network access, scripts or other files.
 */
public final class RehearsalHtmlReport {
  /** The file name of both the HTML report and its template. */
  public static final String FILE_NAME = "rehearsal.html";

  private RehearsalHtmlReport() {}

  public static String write(Rehearsal rehearsal) {
    Map<String, Object> values = new HashMap<>();
    values.put("cluster", rehearsal.cluster());
    values.put("release", rehearsal.release());
    values.put("file", rehearsal.file());
    values.put("pods", NumberFormat.countWithNoun(rehearsal.pods().size(), "pod"));
    values.put("duration", formatSeconds(rehearsal.durationMillis()));
    values.put("verdict", rehearsal.verdict());
    values.put("verdictStyle", rehearsal.verdict().name().toLowerCase(Locale.ROOT));
    values.put("reason", RehearsalMessages.verdictReason(rehearsal));
    List<Prediction> disagreements = RehearsalMessages.disagreements(rehearsal);
    values.put(
        "disagreements",
        toTextRows(disagreements.stream().map(RehearsalMessages::describeDisagreement)));
    Map<String, ?> report =
        Map.of("json", RehearsalJson.FILE_NAME, "issues", RehearsalMessages.ISSUE_TRACKER_URL);
    values.put("report", disagreements.isEmpty() ? List.of() : List.of(report));
    values.put(
        "traffic",
        RehearsalMessages.describeRecordCounts(rehearsal.traffic())
            + RehearsalMessages.describeLongestWait(rehearsal.traffic())
                .map(wait -> "; " + wait)
                .orElse(""));
    values.put("end", Math.max(1, rehearsal.durationMillis()));
    values.put("rows", new TimelineRows(rehearsal).rows());
    values.put("stall", NumberFormat.formatDuration(TimelineRows.STALL_THRESHOLD_MILLIS));
    Stream<Prediction> claims =
        rehearsal.predictions().stream().sorted(Comparator.comparing(Prediction::promise));
    values.put("claims", claims.map(RehearsalHtmlReport::predictionRow).toList());
    values.put(
        "steps", rehearsal.steps().stream().map(RehearsalHtmlReport::stepRow).toList());
    values.put("leftOut", toTextRows(rehearsal.untestedParts().stream()));
    values.put(
        "differences",
        rehearsal.localChanges().stream()
            .map(change -> localChangeRow(change, rehearsal.pods().size()))
            .toList());
    values.put(
        "events",
        rehearsal.timeline().marks().stream()
            .map(mark -> Map.of("at", formatSeconds(mark.at()), "text", mark.text()))
            .toList());
    return HtmlTemplate.fill(Resources.readText(RehearsalHtmlReport.class, FILE_NAME), values);
  }

  private static List<Map<String, String>> toTextRows(Stream<String> texts) {
    return texts.map(text -> Map.of("text", text)).toList();
  }

  private static Map<String, Object> predictionRow(Prediction prediction) {
    String brokers = RehearsalMessages.statusLabel(prediction.promise(), prediction.observed());
    return Map.of(
        "style", prediction.violatesGuarantee() || prediction.isDisagreement() ? "wrong" : "",
        "promise", prediction.promise().displayName(),
        "event", prediction.event(),
        "guarantee", prediction.guarantee().orElse(""),
        "model", RehearsalMessages.statusLabel(prediction.promise(), prediction.model()),
        "brokers", prediction.violatesGuarantee() ? brokers + ": BROKEN" : brokers,
        "figure", prediction.measurement());
  }

  private static Map<String, Object> stepRow(StepResult step) {
    boolean isTried = step.outcome() != Outcome.SKIPPED;
    return Map.of(
        "style", RehearsalMessages.isFailedOrUnfinished(step) ? "wrong" : "",
        "step", step.step().label(),
        "from", isTried ? formatSeconds(step.from()) : "",
        "took", isTried ? formatSeconds(step.to() - step.from()) : "",
        "outcome", RehearsalMessages.outcomeLabel(step),
        "summary", step.summary(),
        "details", toTextRows(RehearsalMessages.detailLines(step).stream()));
  }

  private static Map<String, Object> localChangeRow(LocalChange change, int pods) {
    return Map.of(
        "what", change.subject(),
        "pods", change.pods().size() == pods ? "all" : String.join(", ", change.pods()),
        "manifests", RehearsalMessages.maskIfSecret(change, change.from()),
        "here", RehearsalMessages.maskIfSecret(change, change.to()),
        "why", change.reason());
  }
}
