package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the interpreter's results with real shells on generated scripts. The seed is fixed; use
 * {@code -Dkafka-k3s.shells.scripts=20000 -Dkafka-k3s.shells.seed=7} to try more or different
 * scripts.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class RealShellsTest {
  private static final int SCRIPTS_PER_SHELL = Integer.getInteger("kafka-k3s.shells.scripts", 40);

  private static final long SEED = Long.getLong("kafka-k3s.shells.seed", 1);

  private static final Set<String> IGNORED_VARIABLES =
      Set.of("PWD", "OLDPWD", "SHLVL", "_", "PATH", "T", "LC_ALL");

  /**
   * Constructs that may be unresolved even in a self-contained script, because shells differ or a
   * limit is exceeded.
   */
  private static final List<String> ALLOWED_UNRESOLVED_CONSTRUCTS = List.of(
      "echo with a backslash", "a script that takes ", "the format of printf", "the arithmetic ");

  /**
   * The shells to test. Some variants also pass environment variables whose values are hidden from
   * the interpreter.
   */
  enum ShellVariant {
    DASH(false, false, "dash"),
    BUSYBOX(false, false, "busybox", "sh"),
    BASH(true, false, "bash"),
    DASH_WITH_UNKNOWN_VALUES(false, true, "dash"),
    BUSYBOX_WITH_UNKNOWN_VALUES(false, true, "busybox", "sh"),
    BASH_WITH_UNKNOWN_VALUES(true, true, "bash");

    private final boolean isBash;
    private final boolean outside;
    private final List<String> command;

    ShellVariant(boolean isBash, boolean outside, String... command) {
      this.isBash = isBash;
      this.outside = outside;
      this.command = List.of(command);
    }
  }

  @ParameterizedTest
  @EnumSource
  void matchesRealShellOnGeneratedScripts(ShellVariant shell)
      throws IOException, InterruptedException {
    Requirement.valueOf(shell.command.get(0).toUpperCase(Locale.ROOT)).check();
    Random seeds = new Random(SEED);
    int compared = 0;
    for (int i = 0; i < SCRIPTS_PER_SHELL; i++) {
      compared += compareWithRealShell(shell, seeds.nextLong()) ? 1 : 0;
    }
    assertTrue(compared > SCRIPTS_PER_SHELL / 2, "most scripts run to their end");
  }

  /** Compares the results for one script. Returns false if the real shell could not run it. */
  private static boolean compareWithRealShell(ShellVariant shell, long seed)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("shell");
    try {
      ScriptGenerator generator = shell.outside
          ? ScriptGenerator.withEnvironmentInputs(seed, shell.isBash)
          : new ScriptGenerator(seed, shell.isBash);
      String script = generator.randomScript();
      Map<String, String> values = new TreeMap<>();
      Map<String, ShellText> claimed = new TreeMap<>();
      if (shell.outside) {
        for (String name : List.of("A", "B")) {
          values.put(name, generator.randomValue());
          claimed.put(name, ShellText.unknown());
        }
      }
      Map<String, String> real = runInRealShell(shell.command, script, values, directory);
      if (real.isEmpty()) {
        return false;
      }
      ScriptRun run = simulateScript(script, claimed, directory);
      boolean exactly = !shell.outside
          && run.unresolved().stream()
              .noneMatch(gap ->
                  ALLOWED_UNRESOLVED_CONSTRUCTS.stream().anyMatch(gap.description()::startsWith));
      String difference = describeFirstMismatch(variablesAndFilesOf(run), real, exactly);
      assertTrue(
          difference.isEmpty(),
          () -> values + "\n" + script + run.unresolved() + "\n==> " + difference);
      return true;
    } finally {
      deleteFilesIn(directory);
    }
  }

  /**
   * Describes the first mismatch between the simulated and real results, or returns an empty
   * string.
   */
  private static String describeFirstMismatch(
      Map<String, ShellText> simulatedValues,
      Map<String, String> realValues,
      boolean requireExactMatch) {
    Set<String> names = new TreeSet<>(realValues.keySet());
    names.addAll(simulatedValues.keySet());
    for (String name : names) {
      ShellText claim = simulatedValues.get(name);
      String truth = realValues.get(name);
      // The simulated value must match the real value. If the variable or file does not exist in
      // the real shell, the simulated value must be at least partly unknown.
      boolean holds = claim != null
          && (truth == null
              ? !requireExactMatch && !claim.isKnown()
              : requireExactMatch
                  ? claim.equals(ShellText.of(truth))
                  : matchesSimulatedText(claim.raw(), truth));
      if (!holds) {
        return name + " is <" + truth + "> and not <" + claim + ">";
      }
    }
    return "";
  }

  /**
   * Returns whether an actual text matches the simulated text, in which an unknown line represents
   * any number of lines.
   */
  private static boolean matchesSimulatedText(String raw, String concreteText) {
    String lines = raw.startsWith("\0\n") ? "\0" + raw.substring(2) : raw;
    return PartlyKnownTexts.isPossibleValue(lines.replace("\n\0\n", "\n\0"), concreteText);
  }

  private static Map<String, String> runInRealShell(
      List<String> shell, String script, Map<String, String> environment, Path directory)
      throws IOException, InterruptedException {
    Path file = directory.resolve(".script");
    // The trap dumps the variables no matter how the script exits.
    Files.writeString(file, "trap '/usr/bin/env -0 > \"$T/.env\"' EXIT\n" + script);
    ProcessBuilder builder = new ProcessBuilder(
        Stream.concat(shell.stream(), Stream.of(file.toString())).toList());
    builder.environment().clear();
    builder
        .environment()
        .putAll(Map.of(
            "PATH",
            "/usr/bin:/bin",
            "LC_ALL",
            "C.UTF-8",
            "T",
            directory.toString(),
            "HOSTNAME",
            "kafka-2"));
    builder.environment().putAll(environment);
    builder.directory(directory.toFile());
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
    Process process = builder.start();
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IllegalStateException("the shell did not exit: " + script);
    }
    assertTrue(Files.exists(directory.resolve(".env")), script);
    Map<String, String> outcome = new TreeMap<>();
    if (Files.size(directory.resolve(".env")) == 0) {
      // The environment exceeded the system's size limit, so env could not start.
      return outcome;
    }
    for (String entry : Files.readString(directory.resolve(".env")).split("\0")) {
      int equals = entry.indexOf('=');
      if (!IGNORED_VARIABLES.contains(entry.substring(0, equals))) {
        outcome.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path each : files.toList()) {
        String name = each.getFileName().toString();
        if (!name.startsWith(".")) {
          String text = new String(Files.readAllBytes(each), StandardCharsets.UTF_8);
          outcome.put("file " + name, text);
        }
      }
    }
    return outcome;
  }

  private static ScriptRun simulateScript(
      String script, Map<String, ShellText> environment, Path directory) {
    Map<String, ShellText> all = new TreeMap<>(environment);
    all.put("T", ShellText.of(directory.toString()));
    ScriptInput input = new ScriptInput(
        ShellText.of("kafka-2"), ShellText.unknown(), all, name -> false, Map.of(), path -> false);
    LocatedText text =
        LocatedText.of(ShellText.of(script), line -> new SourceLocation("sh", line, 1, ""));
    return new ShellSimulator().run(text, ShellFlags.NONE, List.of(), input);
  }

  private static Map<String, ShellText> variablesAndFilesOf(ScriptRun run) {
    Map<String, ShellText> outcome = new TreeMap<>();
    run.environment().forEach((name, value) -> {
      if (!IGNORED_VARIABLES.contains(name)) {
        outcome.put(name, value);
      }
    });
    run.writtenFiles()
        .forEach((path, content) ->
            outcome.put("file " + path.substring(path.lastIndexOf('/') + 1), content.text()));
    return outcome;
  }

  private static void deleteFilesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }
}
