package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.lint.LintReport;

/** Writes Checkstyle XML, as read by the Jenkins Warnings plugin, reviewdog and SonarQube. */
final class CheckstyleFormat {
  private CheckstyleFormat() {}

  static String write(LintReport report, ReportContext tool) {
    XmlWriter xml =
        XmlWriter.newDocument().openElement("checkstyle", "version", "10.0").newLine();
    tool.groupByFile(report).forEach((file, findings) -> {
      xml.openElement("file", "name", file).newLine();
      for (Finding finding : findings) {
        String[] attributes = {
          "line", Integer.toString(ReportContext.line(finding)),
          "column", Integer.toString(ReportContext.column(finding)),
          "severity", finding.severity().label(),
          "message", ReportContext.fullMessage(finding),
          "source", "kafka-k3s." + finding.rule().id()
        };
        xml.emptyElement("error", attributes);
      }
      xml.closeElement("file");
    });
    return xml.closeElement("checkstyle").toString();
  }
}
