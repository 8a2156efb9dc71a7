package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whether the output of a program can make a script fail. */
class ExitConditionsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ -z \"$(lag)\" ]",
        "a=$(lag); b=$(echo \"$a\" | wc -l); if [[ $b = 0 ]]; then :; else exit 2; fi; true",
        "lag | grep -q x && exit 1; true",
        "test -z \"$(lag)\" && exit 0; exit 1",
        "count() { lag; }; empty() { [ -z \"$1\" ]; }; empty \"$(count)\" || exit 1; true",
        "a=0; if [ -f /a ]; then a=$(lag); fi; [ $a = 0 ] || exit 1; true"
      })
  void findsConditionOnTheOutput(String script) {
    assertTrue(ExitConditions.of(script).dependOn("lag"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# lag\nexit 1",
        "lag || exit 1",
        "a=$(lag) || exit 1; echo \"$a\"",
        "[ -z \"$(lag)\" ]; true",
        "[ -z \"$(lag)\" ] || exit 0",
        "[ -z \"$(lag)\" ] || (exit 1); true",
        "unused() { [ -z \"$(lag)\" ] || exit 1; }",
        "if true; then exit 0; fi; [ -z \"$(lag)\" ]",
        "again() { again; again; }; again; [ -z \"$(lag)\" ]",
        "if [ -z \"$(lag)\" ]; then exit 1"
      })
  void ignoresOutputThatCannotFailTheScript(String script) {
    assertFalse(ExitConditions.of(script).dependOn("lag"));
  }
}
