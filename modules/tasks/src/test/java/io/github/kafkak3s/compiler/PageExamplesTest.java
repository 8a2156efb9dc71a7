package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.lint.RulePages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that each kafka.yaml example on a rule page produces the message shown there. The page may
 * truncate the message.
 */
class PageExamplesTest {
  private static final Pattern EXAMPLE =
      Pattern.compile("## Example\n\n```yaml\n(.*?)```\n\n```\n(error .*?)```\n", Pattern.DOTALL);

  @TempDir
  private Path directory;

  @TestFactory
  Stream<DynamicTest> rulePageExamplesProduceDocumentedMessages() {
    return RuleTable.rows().stream()
        .map(RuleTable.Row::rule)
        .flatMap(rule -> RulePages.readPage(rule).stream()
            .map(text -> EXAMPLE.matcher(text.replace("\r\n", "\n")))
            .filter(Matcher::find)
            .map(example -> dynamicTest(
                rule.id(),
                () -> assertReportsMessages(
                    addRequiredFields(example.group(1)), example.group(2).lines()))));
  }

  private void assertReportsMessages(String text, Stream<String> expected) throws Exception {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    KafkaCompiler.compile(directory, file, findings);
    List<String> said =
        findings.sorted().stream().flatMap(PageExamplesTest::messageLinesOf).toList();
    expected.forEach(line ->
        assertTrue(said.stream().anyMatch(each -> each.startsWith(line)), line + " in " + said));
  }

  private static Stream<String> messageLinesOf(Finding finding) {
    return Stream.of(
        finding.toString().substring(finding.location().toString().length() + 2),
        "  help: " + finding.help());
  }

  /** Adds the required fields that an example omits. */
  private static String addRequiredFields(String example) {
    String text = example.contains("spec:\n") ? example : example + "spec:\n";
    text = addFieldIfMissing(
        text, "  nodePools:", "spec:\n", " {kafka: {replicas: 3, storage: {size: 10Gi}}}");
    text = addFieldIfMissing(text, "  version:", "spec:\n", " 4.3.1");
    text = addFieldIfMissing(text, "metadata:", "", " {name: kafka}");
    text = addFieldIfMissing(text, "kind:", "", " KafkaCluster");
    return addFieldIfMissing(text, "apiVersion:", "", " kafka-k3s/v1");
  }

  private static String addFieldIfMissing(String text, String field, String before, String value) {
    return ("\n" + text).contains("\n" + field)
        ? text
        : text.replaceFirst(before, before + field + value + "\n");
  }
}
