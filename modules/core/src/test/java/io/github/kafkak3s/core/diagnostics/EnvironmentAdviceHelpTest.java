package io.github.kafkak3s.core.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the advice depends on a finding's location, not on the wording of its help. */
class EnvironmentAdviceHelpTest {
  private static final EnvironmentAdvice ADVICE =
      new EnvironmentAdvice("kafka.yaml", List.of(), List.of("dev", "prod"));

  private static Finding findingLimitedToDev(String pointer, String help) {
    SourceLocation location = new SourceLocation("kafka.yaml", 1, 1, pointer);
    return ADVICE.limitHelpToEnvironments(
        new Finding(InputRules.WRONG_TYPE, location, "message", help), List.of("dev"), 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"set log.dirs", "set log.retention.ms", "change nodePools", "add tls"})
  void limitsHelpToTheEnvironmentThatOwnsTheLine(String help) {
    Finding advised = findingLimitedToDev("/environments/dev/spec/version", help);
    assertEquals(
        help
            + " (this problem is in the environment \"dev\", so make the change under environments.dev in kafka.yaml)",
        advised.help());
    assertFalse(advised.isInSharedLine());
  }

  @Test
  void namesSharedFieldAndUnaffectedEnvironments() {
    Finding advised = findingLimitedToDev("/spec/config/log.dirs", "");
    assertEquals(
        "this problem is in the environment \"dev\", so make the change under environments.dev in kafka.yaml. Changing the shared spec.config.log.dirs would also affect the environment \"prod\"",
        advised.help());
    assertTrue(advised.withSeverity(Severity.INFO).isInSharedLine());
  }
}
