package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the interpreter terminates on pathological scripts and reports the constructs it
 * skipped.
 */
@Tag("slow")
class HostileScriptsTest {
  private static final int REPEATS = 20_000;

  private static ScriptRun simulateScript(String text) {
    ScriptInput input = new ScriptInput(
        ShellText.of("kafka-1"),
        ShellText.unknown(),
        Map.of("KNOWN", ShellText.of("a b"), "SECRET", ShellText.unknown()),
        name -> name.startsWith("IMAGE"),
        Map.of("/f", LocatedText.at(new SourceLocation("f", 1, 1, ""), "a=b\nc=d\n")),
        path -> false);
    LocatedText script =
        LocatedText.of(ShellText.of(text), line -> new SourceLocation("sh", line, 1, ""));
    return new ShellSimulator().run(script, ShellFlags.NONE, List.of(ShellText.of("x")), input);
  }

  static void assertSimulationStaysWithinLimits(String text) {
    ScriptRun run = simulateScript(text);
    int lines = (int) text.chars().filter(c -> c == '\n').count() + 1;
    for (ScriptRun.Issue gap : run.unresolved()) {
      assertTrue(gap.location().line() >= 1 && gap.location().line() <= lines + 1, gap::toString);
    }
    run.writtenFiles().values().forEach(file -> assertFalse(file.text().raw().length() > 1 << 21));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(",
        "( ",
        "{ ",
        "$(",
        "\"$(",
        "`",
        "\\`",
        "${a:-",
        "\"${a:-",
        "$((",
        "$((1+(",
        "((",
        "[[ ( ",
        "[[ ! ",
        "! ",
        "if ",
        "if a; then ",
        "while a; do ",
        "case x in a) ",
        "f() ",
        "f() { ",
        "a && ",
        "a || ",
        "a | ",
        "a & ",
        "<<E\n",
        "cat <<E\n",
        "$(cat <<E\n",
        "a=(",
        "a[",
        "{a,",
        "{a,{",
        "<(",
        "!",
        "\\",
        "\\\n",
        "\n",
        ";",
        "#",
        "'",
        "\"",
        "a=$((",
        "$[",
        "eval ",
        "exec ",
        "command ",
        "env ",
        "nohup ",
        "sh -c '",
        "${#",
        "${!",
        "${a/",
        "${a:",
        "x=$((1?",
        "x=$((-",
        "x=$((!",
        "x=$((2**",
        "[ ! ",
        "[ ( ",
        "$'",
        "a;\n",
        "echo a >> /o\n",
        "elif a; then ",
        "export a=$(",
        "{1..9}",
        "~/",
        "x=\"a$x\"\n",
        "set -- \"$@\" a b\n",
        "a+=(b)\n",
        "sed -e s/a/b/ "
      })
  void terminatesOnDeeplyNestedSyntax(String part) {
    assertSimulationStaysWithinLimits(part.repeat(REPEATS));
    assertSimulationStaysWithinLimits("if curl; then\n" + part.repeat(300));
    assertSimulationStaysWithinLimits("x=" + part.repeat(300) + " true");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x=a; while true; do x=$x$x; done",
        "x=a; for ((i=0; i<60; i++)); do x=$x$x; done",
        "x=a; while curl; do x=\"$x,$x\"; done",
        "while true; do :; done",
        "while :; do i=$((i+1)); done",
        "f() { f; }; f",
        "f() { f | f; }; f",
        "f() { x=$(f); }; f",
        "f() { if curl; then f; f; fi; }; f",
        "f() { for i in 1 2 3 4 5 6 7 8 9; do f; done; }; f",
        "eval \"$(cat /f)\"; x='eval \"$x\"'; eval \"$x\"",
        "echo '. /r' > /r; . /r",
        "echo 'sh /r' > /r; sh /r",
        "for ((i=0; i<100000; i++)); do for ((j=0; j<100000; j++)); do :; done; done",
        "for ((;;)); do x=1; done",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; while true; do echo \"$x\" >> /o; cat /o /o > /p; mv /p /o; done",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; echo \"$x\" | sed 's/\\(.*\\) \\(.*\\) \\(.*\\) \\(.*\\)b/x/'",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; echo \"$x\" | grep -E '.* .* .* .* .* .*b'",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; [[ $x =~ (.*)(.*)(.*)(.*)(.*)b ]]",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; echo ${x//*a*b/y} ${x##*a*a*b} ${x%%b*a*}",
        "x=a; for ((i=0; i<13; i++)); do x=\" $x$x\"; done; for ((i=0; i<9999; i++)); do case $x in *b*b*b) y=1;; esac; done",
        "while curl; do while curl; do while curl; do while curl; do a=$a.$b; b=$a; done; done; done; done",
        "x=$((1<<9999999999)); y=$((9223372036854775807+1)); z=$((-9223372036854775808/-1))"
      })
  void terminatesOnExpensiveScripts(String script) {
    assertSimulationStaysWithinLimits(script);
  }

  /** After a resource limit is exceeded, no value may be reported as known. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "export A=1; x=a; for i in 1 2 3 4 5 6 7; do x=$x$x$x$x$x$x$x$x; done; export A=2 ! characters",
        "export A=1; f() { f; }; f; export A=2 ! nested",
        "export A=1; f() { for i in 1 2 3 4 5 6 7 8 9; do $1 $2 $3 $4 $5 $6; done; }; f f f f f f; export A=2 ! steps"
      })
  void resultsAreUnknownWhenLimitIsExceeded(String script, String bound) {
    ScriptRun run = simulateScript(script);
    assertEquals(ScriptRun.ScriptOutcome.UNKNOWN, run.outcome());
    assertEquals(ShellText.unknown(), run.environment().get("A"));
    List<String> gaps = new ArrayList<>();
    run.unresolved().forEach(gap -> gaps.add(gap.description()));
    assertTrue(gaps.stream().anyMatch(gap -> gap.contains(bound)), gaps::toString);
  }
}
