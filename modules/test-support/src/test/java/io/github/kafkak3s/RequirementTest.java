package io.github.kafkak3s;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequirementTest {
  private final Requirement.Condition missingTool = Requirement.program("no-such-tool");

  @Test
  void skipsWhenToolIsMissing() {
    assertEquals(Optional.of("no-such-tool is not on the PATH"), missingTool.skipReason(false));
  }

  @Test
  void failsWhenRequiredToolIsMissing() {
    AssertionError error = assertThrows(AssertionError.class, () -> missingTool.skipReason(true));
    assertContains("no-such-tool is not on the PATH", error.getMessage());
  }

  @Test
  void skipsWithoutOptionalDataEvenIfToolsAreRequired() {
    assertEquals(
        Optional.of("-Dno.data is not set"), Requirement.parameter("no.data").skipReason(true));
  }

  @Test
  @Requires(Requirement.POSIX)
  void runsWhenToolIsInstalled() {
    assertEquals(Optional.empty(), Requirement.program("sh").skipReason(true));
  }
}
