package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintReport;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes JUnit XML with a suite per file and a test per finding. Errors are failed tests and other
 * findings are skipped tests. An extra suite lists the rules without findings, because GitLab would
 * otherwise show no tests for a clean run.
 */
final class JUnitFormat {
  private JUnitFormat() {}

  static String write(LintReport report, ReportContext tool) {
    Set<Rule> found = new HashSet<>();
    report.findings().forEach(finding -> found.add(finding.rule()));
    List<Rule> silent =
        report.rules().stream().filter(rule -> !found.contains(rule)).toList();
    XmlWriter xml = XmlWriter.newDocument();
    openSuite(xml, "testsuites", ReportContext.TOOL_NAME, report.findings(), silent.size());
    tool.groupByFile(report).forEach((file, findings) -> {
      openSuite(xml, "testsuite", file, findings, 0);
      findings.forEach(finding -> writeTestCase(xml, file, finding));
      xml.closeElement("testsuite");
    });
    if (!silent.isEmpty()) {
      openSuite(xml, "testsuite", "rules without a finding", List.of(), silent.size());
      for (Rule rule : silent) {
        xml.emptyElement("testcase", "classname", rule.id(), "name", rule.slug(), "time", "0");
      }
      xml.closeElement("testsuite");
    }
    return xml.closeElement("testsuites").toString();
  }

  private static void openSuite(
      XmlWriter xml, String tag, String name, List<Finding> findings, int passed) {
    long failures = findings.stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .count();
    String[] attributes = {
      "name",
      name,
      "tests",
      Integer.toString(findings.size() + passed),
      "failures",
      Long.toString(failures),
      "errors",
      "0",
      "skipped",
      Long.toString(findings.size() - failures),
      "time",
      "0"
    };
    xml.openElement(tag, attributes).newLine();
  }

  private static void writeTestCase(XmlWriter xml, String file, Finding finding) {
    String line = Integer.toString(ReportContext.line(finding));
    String name = finding.identity().object() + " line " + line;
    String id = finding.rule().id();
    xml.openElement(
            "testcase", "classname", id, "name", name, "file", file, "line", line, "time", "0")
        .newLine();
    if (finding.severity() == Severity.ERROR) {
      xml.openElement(
              "failure", "message", finding.message(), "type", finding.rule().slug())
          .text(file + ":" + line + ": " + ReportContext.fullMessage(finding))
          .newLine()
          .text(ReportContext.rulePageUrl(finding.rule()))
          .closeElement("failure");
    } else {
      xml.emptyElement(
          "skipped",
          "message",
          finding.severity().label() + ": " + ReportContext.fullMessage(finding));
    }
    xml.closeElement("testcase");
  }
}
