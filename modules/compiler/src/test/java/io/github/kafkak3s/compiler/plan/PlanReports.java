package io.github.kafkak3s.compiler.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Creates and formats the reports of plans. */
final class PlanReports {
  private PlanReports() {}

  static PlanReport reportOf(Plan... plans) {
    return new PlanReport(
        "kafka.yaml", Optional.of("main"), List.of(plans), List.of(), Optional.empty());
  }

  static String consoleText(PlanReport report) {
    return ConsolePlan.format(report, "plan.md").stream()
        .map(ConsolePlan.Line::text)
        .collect(Collectors.joining("\n"));
  }
}
