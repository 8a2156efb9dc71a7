package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.PremiseResult;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the plugin's own JSON report, which contains all details. The schema is
 * docs/lint-report.schema.json.
 */
final class JsonFormat {
  private static final String VERSION = "kafka-k3s/lint/v1";

  private JsonFormat() {}

  static String write(LintReport report, ReportContext tool) {
    Map<String, Object> summary = new LinkedHashMap<>();
    report.counts().forEach((severity, count) -> summary.put(severity.label() + "s", count));
    summary.putAll(Json.object(
        "causes", report.rootCauseCount(),
        "suppressed", report.suppressed(),
        "baselined", report.baselined(),
        "files", report.files(),
        "failure", report.isFailure()));
    return JsonWriter.write(Json.object(
        "apiVersion",
        VERSION,
        "summary",
        summary,
        "findings",
        report.findings().stream().map(finding -> findingToJson(finding, tool)).toList(),
        "proofs",
        report.proofs().stream().map(proof -> proofToJson(proof, tool)).toList()));
  }

  private static Map<String, Object> proofToJson(Proof proof, ReportContext tool) {
    Map<String, Object> promises = new LinkedHashMap<>();
    for (Capability promise : proof.smallestFailures().keySet()) {
      Map<String, Object> failures = new LinkedHashMap<>();
      for (FailureType failure : FailureType.values()) {
        Optional<MinimalFailure> smallest = proof.smallestFailure(promise, failure);
        failures.put(
            failure.reportName(), smallest.map(JsonFormat::failureToJson).orElse(null));
      }
      promises.put(promise.displayName(), failures);
    }
    Map<String, Object> json = Json.object(
        "file",
        tool.prefix() + proof.file(),
        "cluster",
        proof.cluster(),
        "brokers",
        proof.brokers(),
        "controllers",
        proof.controllers(),
        "gap",
        proof.unprovableReason().orElse(""),
        "promises",
        promises);
    json.put(
        "premises",
        proof.premises().all().stream().map(each -> premiseToJson(each, tool)).toList());
    proof.failover().ifPresent(pause -> json.put("failoverMillis", pause.toMillis()));
    if (!proof.exemptions().isEmpty()) {
      json.put("exemptions", proof.exemptions());
    }
    return json;
  }

  private static Map<String, Object> premiseToJson(PremiseResult result, ReportContext tool) {
    Premise premise = result.premise();
    Map<String, Object> map = Json.object(
        "premise", premise.reportName(),
        "status", result.status().reportName(),
        "neededBy", premise.capabilities().stream().map(Capability::displayName).toList());
    result.location().ifPresent(location -> {
      map.put("reason", result.reason());
      map.putAll(locationToJson(location, tool));
    });
    return map;
  }

  private static Map<String, Object> failureToJson(MinimalFailure smallest) {
    return Json.object(
        "survived", smallest.toleratedFailures(),
        "planned", smallest.restartingPods(),
        "failed", smallest.failedPods(),
        "cause", smallest.cause().description());
  }

  private static Map<String, Object> findingToJson(Finding finding, ReportContext tool) {
    Map<String, Object> map = Json.object(
        "rule", finding.rule().id(),
        "slug", finding.rule().slug(),
        "severity", finding.severity().label());
    map.putAll(locationToJson(finding.location(), tool));
    map.putAll(Json.object(
        "object", finding.identity().object(),
        "message", finding.message(),
        "consequence", finding.consequence(),
        "help", finding.help(),
        "cause", finding.cause(),
        "related",
            finding.related().stream().map(each -> relatedToJson(each, tool)).toList(),
        "fingerprint", finding.identity().fingerprint(),
        "page", ReportContext.rulePageUrl(finding.rule())));
    return map;
  }

  private static Map<String, Object> relatedToJson(RelatedLocation related, ReportContext tool) {
    Map<String, Object> map = locationToJson(related.location(), tool);
    map.put("text", related.text());
    return map;
  }

  private static Map<String, Object> locationToJson(SourceLocation location, ReportContext tool) {
    return Json.object(
        "file", tool.prefix() + location.file(),
        "line", location.line(),
        "column", location.column(),
        "pointer", location.pointer());
  }
}
