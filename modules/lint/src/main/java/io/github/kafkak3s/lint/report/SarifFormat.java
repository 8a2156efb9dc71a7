package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.lint.LintReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes SARIF 2.1.0 (OASIS) with the fields that GitHub code scanning needs: a category per
 * analysis, a region per result, paths relative to the repository root, and related locations.
 * {@code primaryLocationLineHash} is omitted, because GitHub's upload action computes it and warns
 * about each result that already has a different value.
 */
final class SarifFormat {
  private static final String SCHEMA =
      "https://docs.oasis-open.org/sarif/sarif/v2.1.0/os/schemas/sarif-schema-2.1.0.json";
  private static final String SOURCE_ROOT_ID = "%SRCROOT%";
  private static final String FINGERPRINT_KEY = "kafka-k3s/v1";
  private static final String UNESCAPED_URI_CHARACTERS = "-._~/!$&'()*+,;=:@";

  private SarifFormat() {}

  static String write(LintReport report, ReportContext tool) {
    Map<String, Rule> rules = new LinkedHashMap<>();
    report.rules().forEach(rule -> rules.put(rule.id(), rule));
    Set<Rule> found = new HashSet<>();
    for (Finding finding : report.findings()) {
      found.add(finding.rule());
      rules.putIfAbsent(finding.rule().id(), finding.rule());
    }
    List<String> ids = List.copyOf(rules.keySet());
    Map<String, Object> driver = Json.object(
        "name",
        ReportContext.TOOL_NAME,
        "semanticVersion",
        tool.version(),
        "informationUri",
        ReportContext.PROJECT_URL,
        "rules",
        rules.values().stream()
            .map(rule -> ruleToJson(rule, tool, found.contains(rule)))
            .toList());
    // Omit the absolute path: it is private and would make reports differ between machines.
    Map<String, Object> root =
        Json.object("description", messageToJson("The root of the checkout"));
    Map<String, Object> run = Json.object(
        "tool", Json.object("driver", driver),
        "automationDetails", Json.object("id", tool.sarifCategory()),
        "originalUriBaseIds", Json.object(SOURCE_ROOT_ID, root),
        "columnKind", "unicodeCodePoints",
        "results",
            report.findings().stream()
                .map(each -> resultToJson(each, tool, ids))
                .toList(),
        "properties", Json.object("total", report.totalFindings()));
    return JsonWriter.write(
        Json.object("$schema", SCHEMA, "version", "2.1.0", "runs", List.of(run)));
  }

  private static Map<String, Object> messageToJson(String text) {
    return Json.object("text", text);
  }

  private static Map<String, Object> ruleToJson(
      Rule rule, ReportContext tool, boolean hasFindings) {
    Map<String, Object> help =
        messageToJson(rule.summary() + ": see " + ReportContext.rulePageUrl(rule));
    if (hasFindings) {
      // Embed documentation only for rules with findings, to keep the file small.
      tool.pages().apply(rule).ifPresent(text -> help.put("markdown", text));
    }
    Map<String, Object> properties = Json.object(
        "tags",
        List.of("kafka", "kubernetes"),
        "precision",
        "very-high",
        "problem.severity",
        rule.severity() == Severity.INFO ? "recommendation" : rule.severity().label());
    return Json.object(
        "id", rule.id(),
        "name", rule.slug(),
        "shortDescription", messageToJson(rule.summary()),
        "fullDescription", messageToJson(rule.summary()),
        "help", help,
        "helpUri", ReportContext.rulePageUrl(rule),
        "defaultConfiguration", Json.object("level", toSarifLevel(rule.severity())),
        "properties", properties);
  }

  private static Map<String, Object> resultToJson(
      Finding finding, ReportContext tool, List<String> ruleIds) {
    Map<String, Object> map = Json.object(
        "ruleId", finding.rule().id(),
        "ruleIndex", ruleIds.indexOf(finding.rule().id()),
        "level", toSarifLevel(finding.severity()),
        "message", messageToJson(ReportContext.fullMessage(finding)),
        "locations", List.of(locationToJson(finding.location(), tool)));
    List<Object> related = new ArrayList<>();
    for (RelatedLocation other : finding.related()) {
      Map<String, Object> location = Json.object("id", related.size() + 1);
      location.putAll(locationToJson(other.location(), tool));
      location.put("message", messageToJson(other.text()));
      related.add(location);
    }
    if (!related.isEmpty()) {
      map.put("relatedLocations", related);
    }
    map.put(
        "partialFingerprints", Json.object(FINGERPRINT_KEY, finding.identity().fingerprint()));
    return map;
  }

  private static Map<String, Object> locationToJson(SourceLocation location, ReportContext tool) {
    Map<String, Object> physical = Json.object(
        "artifactLocation",
            Json.object(
                "uri", encodeUri(tool.repositoryPathOf(location)), "uriBaseId", SOURCE_ROOT_ID),
        "region",
            Json.object(
                "startLine", Math.max(1, location.line()),
                "startColumn", Math.max(1, location.column())));
    return Json.object("physicalLocation", physical);
  }

  private static String toSarifLevel(Severity severity) {
    return severity == Severity.INFO ? "note" : severity.label();
  }

  /** Percent-encodes a path as a relative URI reference (RFC 3986). */
  private static String encodeUri(String path) {
    StringBuilder uri = new StringBuilder(path.length());
    for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (b & 0xFF);
      boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
      if (letter || UNESCAPED_URI_CHARACTERS.indexOf(c) >= 0) {
        uri.append(c);
      } else {
        uri.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
      }
    }
    return uri.toString();
  }
}
