package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.lint.LintReport;

/** Writes Checkstyle XML, as read by the Jenkins Warnings plugin, reviewdog and SonarQube. */
final class CheckstyleFormat {
  private CheckstyleFormat() {}

  static String write(LintReport report, Tool tool) {
    Markup xml = Markup.xml().open("checkstyle", "version", "10.0").newLine();
    tool.groupByFile(report).forEach((file, findings) -> {
      xml.open("file", "name", file).newLine();
      for (Finding finding : findings) {
        String[] attributes = {
          "line", Integer.toString(Tool.line(finding)),
          "column", Integer.toString(Tool.column(finding)),
          "severity", finding.severity().label(),
          "message", Tool.fullMessage(finding),
          "source", "kafka-k3s." + finding.rule().id()
        };
        xml.emptyElement("error", attributes);
      }
      xml.close("file");
    });
    return xml.close("checkstyle").toString();
  }
}
