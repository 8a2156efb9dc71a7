package io.github.kafkak3s.lint.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingFormatterTest {
  private static Finding finding(String message, String help) {
    return new Finding(
        InputRules.UNKNOWN_FIELD,
        Severity.ERROR,
        new SourceLocation("kafka.yaml", 8, 7, "/spec/nodePools/kafka/replics"),
        message,
        help);
  }

  private static List<String> lines(String prefix, Finding finding) {
    return new FindingFormatter(prefix, name -> Optional.empty()).formatLines(finding, false);
  }

  @Test
  void showsSourceLine() {
    String source = "\n".repeat(7) + "      replics: 3\n";
    assertEquals(
        List.of(
            "kafka.yaml:8:7: error KK0002 unknown-field: no such field",
            "  8 |       replics: 3",
            "    |       ^^^^^^^"),
        new FindingFormatter("", name -> Optional.of(source))
            .formatLines(finding("no such field", ""), false));
  }

  @Test
  void masksPlainTextSecret() {
    Finding secret = new Finding(
        InputRules.PLAIN_SECRET,
        Severity.ERROR,
        new SourceLocation("kafka.yaml", 1, 1, ""),
        "m",
        "");
    assertEquals(
        "  1 | sasl.something: ***",
        new FindingFormatter("", name -> Optional.of("sasl.something: hunter2"))
            .formatLines(secret, false)
            .get(1));
  }

  @Test
  void showsPathRelativeToBuildRoot() {
    assertEquals(
        List.of("kafka.yaml:8:7: error KK0002 unknown-field: no such field"),
        lines("", finding("no such field", "")));
    assertEquals(
        List.of(
            "orders/kafka.yaml:8:7: error KK0002 unknown-field: no such field",
            "  help: did you mean \"replicas\"?"),
        lines("orders/", finding("no such field", "did you mean \"replicas\"?")));
  }

  @Test
  void escapesControlCharactersAndLineBreaks() {
    assertEquals(
        List.of(
            "kafka.yaml:8:7: error KK0002 unknown-field: \\u001b[31m\\u000a\\u0085\\u2028é😀",
            "  help: \\u0007"),
        lines("", finding("\u001b[31m\n\u0085\u2028é😀", "\u0007")));
  }

  @Test
  void summarizesCountsInOneLine() {
    assertEquals("no errors", FindingFormatter.formatCounts(List.of()));
    Finding error = finding("one", "");
    assertEquals("1 error", FindingFormatter.formatCounts(List.of(error)));
    Finding warning = error.withSeverity(Severity.WARNING);
    assertEquals(
        "2 errors, 1 warning", FindingFormatter.formatCounts(List.of(error, warning, error)));
  }
}
