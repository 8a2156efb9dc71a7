package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Pattern;

/** The log and the failure message of a goal or a build, with assertions that can be chained. */
record Outcome(boolean hasPassed, String output) {
  Outcome passed() {
    assertTrue(hasPassed, output);
    return this;
  }

  Outcome failed() {
    assertFalse(hasPassed, output);
    return this;
  }

  Outcome prints(String text) {
    assertContains(text, output);
    return this;
  }

  Outcome printsMatch(String regex) {
    assertTrue(
        Pattern.compile(regex).matcher(output).find(), () -> regex + "\nis not in\n" + output);
    return this;
  }

  Outcome omits(String text) {
    assertFalse(output.contains(text), () -> text + "\nis in\n" + output);
    return this;
  }

  /** Returns how often the output contains a text. */
  long count(String text) {
    return Pattern.compile(text, Pattern.LITERAL).matcher(output).results().count();
  }
}
