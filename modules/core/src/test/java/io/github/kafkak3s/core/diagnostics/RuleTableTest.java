package io.github.kafkak3s.core.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RuleTableTest {
  @Test
  void parsesRuleFromFrontMatter() {
    RuleTable.Row row = RuleTable.parseRow("KK9999-a-rule.md", """
        ---
        summary: 'when: it''s wrong'
        severity: warning..error
        impact: cannot-run
        check: storage.ARule
        was: another-rule a-third
        per-value: true
        ---
        # KK9999 a-rule

        retired: this is no part of the head
        """);
    assertEquals(
        new RuleTable.Row(
            new Rule(
                "KK9999",
                "a-rule",
                Impact.CANNOT_RUN,
                Severity.WARNING,
                "when: it's wrong",
                List.of("another-rule", "a-third")),
            Severity.ERROR,
            "storage.ARule",
            Map.of("was", "another-rule a-third", "per-value", "")),
        row);
  }

  @Test
  void rejectsInvalidFrontMatter() {
    Map<String, String> faults = Map.of(
        "# KK9999 a\n",
        "KK9999-a.md needs a head with summary, severity and impact",
        "---\nsummary: [x]\nseverity: error\nimpact: other\n---\n",
        "KK9999-a.md has invalid front matter: expected a scalar",
        "---\nsummary: x\nseverity: fatal\nimpact: other\n---\n",
        "KK9999-a.md has \"fatal\", which is not a valid Severity",
        "---\nsummary: x\nseverity: error\nimpact: pain\n---\n",
        "KK9999-a.md has \"pain\", which is not a valid Impact");
    faults.forEach((page, fault) -> assertEquals(
        fault,
        assertThrows(IllegalArgumentException.class, () -> RuleTable.parseRow("KK9999-a.md", page))
            .getMessage()));
  }
}
