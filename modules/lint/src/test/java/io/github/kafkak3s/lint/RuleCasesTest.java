package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the {@link RuleCases} of each rule. In a {@code bad-…} case the rule must report exactly the
 * findings that the {@link RuleCase} markers specify, and in a {@code good-…} case it must report
 * nothing. Other rules are ignored unless a marker names them.
 *
 * <p>To test a single rule, run with {@code -Dkafka-k3s.rule=KK3101}.
 */
class RuleCasesTest {
  private static final String RULE_FILTER = System.getProperty("kafka-k3s.rule", "");
  private static final Pattern UNFILLED_FORMAT_SPECIFIER = Pattern.compile("%([0-9]\\$)?s");

  @TestFactory
  Stream<DynamicTest> ruleReportsExactlyTheMarkedFindings() throws IOException {
    Stream.Builder<DynamicTest> tests = Stream.builder();
    for (String id : RuleCases.ruleIds()) {
      if (RULE_FILTER.isEmpty() || RULE_FILTER.equals(id)) {
        RuleCases.forRule(id)
            .forEach((name, each) -> tests.add(
                dynamicTest(id + " " + name, () -> assertFindingsMatchMarkers(id, name, each))));
      }
    }
    return tests.build();
  }

  private static void assertFindingsMatchMarkers(String id, String name, RuleCase ruleCase) {
    boolean isMarked = ruleCase.expected().stream().anyMatch(mark -> mark.contains(" " + id + " "));
    assertEquals(name.startsWith("bad-"), isMarked, "bad cases have a marker, good ones none");
    SortedSet<String> judged = ruleCase.expected().stream()
        .map(mark -> mark.split(" ")[1])
        .collect(Collectors.toCollection(TreeSet::new));
    judged.add(id);
    List<Finding> findings = ruleCase.findings();
    SortedSet<String> found = findings.stream()
        .filter(finding -> judged.contains(finding.rule().id()))
        .map(RuleCase::formatFinding)
        .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(String.join("\n", ruleCase.expected()), String.join("\n", found));
    findings.forEach(finding -> {
      String text = finding.message() + finding.consequence() + finding.help();
      assertFalse(UNFILLED_FORMAT_SPECIFIER.matcher(text).find(), text);
    });
  }
}
