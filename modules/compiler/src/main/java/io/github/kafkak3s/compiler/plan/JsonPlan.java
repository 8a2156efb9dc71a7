package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import java.util.Locale;
import java.util.Map;

/** Formats plans for scripts. The fields are described in docs/plan.md. */
public final class JsonPlan {
  private static final int SCHEMA_VERSION = 1;

  private JsonPlan() {}

  public static String format(PlanReport report) {
    return JsonWriter.write(Json.object(
        "schemaVersion", SCHEMA_VERSION,
        "source", report.source(),
        "base", report.base().orElse(null),
        "failure", report.failure().orElse(null),
        "plans", report.plans().stream().map(JsonPlan::plan).toList(),
        "findings", report.findings().stream().map(JsonPlan::finding).toList()));
  }

  private static Map<String, Object> plan(Plan plan) {
    return Json.object(
        "directory", plan.directory(),
        "changes", plan.changes().stream().map(JsonPlan::change).toList(),
        "manualSteps", plan.steps().stream().map(JsonPlan::step).toList());
  }

  private static Map<String, Object> change(Change change) {
    return Json.object(
        "section", token(change.section()),
        "action", token(change.action()),
        "subject", token(change.subject()),
        "name", change.name().orElse(null),
        "details", change.details().stream().map(JsonPlan::detail).toList());
  }

  private static Map<String, Object> detail(Detail detail) {
    return Json.object(
        "property", detail.property(),
        "before", detail.before().orElse(null),
        "after", detail.after().orElse(null),
        "description", detail.description());
  }

  private static Map<String, Object> step(Plan.Step step) {
    return Json.object(
        "instruction", step.instruction(), "command", step.command().orElse(null));
  }

  private static Map<String, Object> finding(Finding finding) {
    return Json.object(
        "rule", finding.rule().id(),
        "severity", finding.severity().label(),
        "file", finding.location().file(),
        "message", finding.message(),
        "help", finding.help());
  }

  private static String token(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
