package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Runs the goals in repositories that shell scripts set up, without the user's Git configuration.
 */
abstract class ScriptedGitCases extends GitProjectCases {
  static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: shop}
      spec:
        version: 4.3.1
        clusterId: OpDouT4ciCIUResNV5WGfw
        nodePools:
          kafka: {replicas: 3, storage: {size: 50Gi}}
      """;
  static final String ONE_BROKER = KAFKA_YAML.replace("replicas: 3", "replicas: 1");
  static final String LICENCE = "#\n# Copyright Example Ltd.\n#\n\n";

  private static final Map<String, String> GIT_VARIABLES = Map.of(
      "GIT_CONFIG_GLOBAL",
      "/dev/null",
      "GIT_CONFIG_NOSYSTEM",
      "1",
      "GIT_ALLOW_PROTOCOL",
      "file",
      "GIT_AUTHOR_NAME",
      "test",
      "GIT_AUTHOR_EMAIL",
      "test@example.org",
      "GIT_COMMITTER_NAME",
      "test",
      "GIT_COMMITTER_EMAIL",
      "test@example.org");
  private static final String FUNCTIONS = """
      init() { git init -q -b main; echo target > .gitignore; }
      commit() { git add -A; git commit -q --allow-empty -m Change; }
      """;

  /** Runs a script, which can call {@code init} and {@code commit}, and returns its output. */
  String shell(String path, String script) throws Exception {
    Path work = Files.createDirectories(directory.resolve(path));
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", FUNCTIONS + script)
        .directory(work.toFile())
        .redirectErrorStream(true);
    shell.environment().putAll(GIT_VARIABLES);
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> script + ": " + output);
    return output.strip();
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(directory.resolve(path).getParent());
    Files.writeString(directory.resolve(path), text);
  }

  /** Generates without the previous manifests, which has the effect of a revert or a merge. */
  void regenerate(String file, String output, String text) throws Exception {
    write(file, text);
    shell(".", "rm -rf " + output);
    runGoal(generate, file, output).passed();
  }

  /** Runs {@code check} with the base from CI, given as names and values of variables. */
  Outcome checkInCi(String file, String output, String... namesAndValues) throws Exception {
    Map<String, String> variables = new HashMap<>(GIT_VARIABLES);
    variables.put("CI", "true");
    for (int i = 0; i < namesAndValues.length; i += 2) {
      variables.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    MojoExtension.setVariableValueToObject(check, "base", null);
    MojoExtension.setVariableValueToObject(check, "variables", variables);
    return runGoal(check, file, output);
  }

  Outcome checkAgainst(String base, String file, String output) throws Exception {
    MojoExtension.setVariableValueToObject(check, "base", base);
    MojoExtension.setVariableValueToObject(check, "variables", GIT_VARIABLES);
    return runGoal(check, file, output);
  }

  /** Runs a goal in the directory of a kafka.yaml. */
  Outcome runGoal(AbstractGoalMojo goal, String file, String output) throws Exception {
    runIn(directory.resolve(file).getParent());
    MojoExtension.setVariableValueToObject(goal, "file", directory.resolve(file).toFile());
    MojoExtension.setVariableValueToObject(
        goal, "outputDirectory", directory.resolve(output).toFile());
    try {
      return new Outcome(true, run(goal));
    } catch (MojoFailureException e) {
      return new Outcome(false, loggedText() + e.getMessage());
    }
  }

  void editManifests(String output, UnaryOperator<String> edit) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve(output))) {
      for (Path file :
          files.filter(each -> each.toString().endsWith(".yaml")).sorted().toList()) {
        Files.writeString(file, edit.apply(Files.readString(file)));
      }
    }
  }
}
