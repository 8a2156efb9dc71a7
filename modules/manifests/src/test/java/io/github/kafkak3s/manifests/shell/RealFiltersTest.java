package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the simulated {@code sed} and {@code grep} with the GNU and BusyBox implementations. */
@Requires({Requirement.LINUX, Requirement.BUSYBOX})
@Tag("slow")
class RealFiltersTest {
  private static final String TEMPLATE =
      "broker.id=0\nlisteners=A://${HOST}:9092\nmarks=a$b^c{HOST}|a|b+\n";

  /** The commands are written as in scripts, so shell quoting and expansion are tested too. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "sed \"s/\\${HOST}/$NAME/\"",
        "sed 's/\\${HOST}/kafka-0/'",
        "sed 's/${HOST}/kafka-0/g'",
        "sed -e \"s|\\${HOST}|$NAME|g\" -e 's/^broker.id=.*$/broker.id=7/'",
        "sed -E 's/\\$\\{HOST\\}/kafka-0/'",
        "sed -r \"s/\\$\\{HOST\\}/$NAME/\"",
        "sed \"s/[$]{HOST}/$NAME/\"",
        "sed \"s/[\\$][{]HOST[}]/$NAME/\"",
        "sed \"s#\\\\\\${HOST}#$NAME#\"",
        "sed 's/a$b/x/'",
        "sed 's/b^c/x/'",
        "sed 's/\\(^broker\\).id=\\(0$\\)/\\1:\\2/'",
        "grep '0$\\|^marks'",
        "grep -E 'a$b|^broker'",
        "grep -E '(^broker|b$)'",
        "sed 's/|a|b+$/x/'",
        "sed '/^broker[.]id=0$/d'",
        "sed '/$b/d'"
      })
  void matchesRealSedAndGrepOutput(String call) throws IOException, InterruptedException {
    String script = "NAME=kafka-0\nOUT=$(printf '%s' '" + TEMPLATE + "' | " + call + ")\n";
    ScriptInput input = new ScriptInput(
        ShellText.of("kafka-0"),
        ShellText.unknown(),
        Map.of(),
        name -> false,
        Map.of(),
        path -> false);
    LocatedText text = LocatedText.of(
        ShellText.of(script + "export OUT"), line -> new SourceLocation("sh", line, 1, ""));
    ShellText ours = new ShellSimulator()
        .run(text, ShellFlags.NONE, List.of(), input)
        .environment()
        .get("OUT");
    for (String launcher : List.of("command ", "busybox ")) {
      String real = "sed() { %1$ssed \"$@\"; }\ngrep() { %1$sgrep \"$@\"; }\n".formatted(launcher)
          + script
          + "printf '%s' \"$OUT\"";
      Process process =
          new ProcessBuilder("sh", "-c", real).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor();
      assertEquals(ShellText.of(output), ours, launcher);
    }
  }
}
