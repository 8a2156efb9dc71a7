package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.loopback.Runbook;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A simulated user project with a kafka.yaml, in which tests run Maven and kubectl. */
final class TestProject {
  private static final String PLUGIN_COORDINATES = "io.github.kafkak3s:kafka-k3s-maven-plugin:"
      + System.getProperty("kafka-k3s.e2e.version", "0.1.0-SNAPSHOT");

  private final Path root;
  private final String kubeconfig;

  /** The directory with kafka.yaml, which is the root unless the module has moved. */
  private Path directory;

  /**
   * Creates a project in a directory.
   *
   * @param kubeconfig the value of KUBECONFIG for all commands
   */
  TestProject(Path directory, String kubeconfig) {
    this.root = directory;
    this.directory = directory;
    this.kubeconfig = kubeconfig;
  }

  Path directory() {
    return directory;
  }

  String read(String file) {
    try {
      return Files.readString(directory.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(String file, String text) {
    try {
      Files.createDirectories(directory.resolve(file).getParent());
      Files.writeString(directory.resolve(file), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Copies the kafka.yaml and manifests of a case in {@code src/test/resources/released} into the
   * project.
   */
  void copyReleasedCase(String name) throws IOException {
    CaseFiles.readFiles(CaseFiles.groupDirectory("released").resolve(name)).forEach(this::write);
  }

  /** Removes kafka.yaml, and writes the POM of the quickstart. */
  void startWithOnlyPom() throws IOException {
    Files.delete(directory.resolve("kafka.yaml"));
    write("pom.xml", Runbook.inLanguage("docs/quickstart.md", "xml").findBlock("<project"));
  }

  /** Replaces text in kafka.yaml. */
  void replaceInKafkaYaml(String text, String replacement) {
    String before = read("kafka.yaml");
    assertTrue(before.contains(text), () -> "kafka.yaml has no " + text + ":\n" + before);
    write("kafka.yaml", before.replace(text, replacement));
  }

  /** Adds fields to the {@code spec} of kafka.yaml. */
  void addSpecFields(String fields) {
    replaceInKafkaYaml("\nspec:\n", "\nspec:\n" + fields.indent(2));
  }

  /** Sets {@code bootstrap: false}, whether or not kafka.yaml has the field. */
  void disableBootstrapping() {
    if (read("kafka.yaml").contains("bootstrap: true")) {
      replaceInKafkaYaml("bootstrap: true", "bootstrap: false");
    } else {
      addSpecFields("bootstrap: false");
    }
  }

  void initGit() {
    sh("git init -q -b main && git config user.name test && git config commit.gpgSign false"
            + " && git config user.email test@example.org")
        .outputOrFail();
  }

  /** Commits kafka.yaml and the manifests, and returns the id of the commit. */
  String commit() {
    sh("git add -A kafka.yaml deploy && git commit -q --allow-empty -m Deploy").outputOrFail();
    return sh("git rev-parse HEAD").outputOrFail().strip();
  }

  /** Moves kafka.yaml and the manifests to a subdirectory, in which all later commands run. */
  void moveModule(String subdirectory) {
    sh("mkdir -p " + subdirectory + " && git mv kafka.yaml deploy " + subdirectory)
        .outputOrFail();
    directory = directory.resolve(subdirectory);
  }

  /** Runs a goal of the freshly built plugin and returns its log. */
  String mvn(String goal, String... options) {
    return startMvn(goal, options).awaitExit().outputOrFail();
  }

  /** Starts a goal without waiting, for goals that may fail or that run until stopped. */
  Command startMvn(String goal, String... options) {
    return start(mvnCommand(goal, options));
  }

  /** Returns the command line that runs a goal of the freshly built plugin. */
  static List<String> mvnCommand(String goal, String... options) {
    List<String> words = new ArrayList<>(mavenLauncher());
    words.add(PLUGIN_COORDINATES + ":" + goal);
    words.addAll(List.of(options));
    return words;
  }

  /** Returns the command that starts this build's Maven with this build's local repository. */
  static List<String> mavenLauncher() {
    String home = System.getProperty("maven.home", "");
    String mvn = File.separatorChar == '/' ? "mvn" : "mvn.cmd";
    List<String> words = new ArrayList<>(
        List.of(home.isEmpty() ? mvn : Path.of(home, "bin", mvn).toString(), "-B", "-ntp"));
    Optional.ofNullable(System.getProperty("maven.repo.local"))
        .ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
    return words;
  }

  /** Runs a shell command line, such as a command from the docs or from a goal's output. */
  Command.Result sh(String line) {
    return start(List.of("sh", "-c", line)).awaitExit();
  }

  /**
   * Runs shell commands, such as a block of a page, with this build's Maven and without the user's
   * Git configuration. Returns their output, and fails if a command fails.
   */
  String runScript(String commands) {
    String script = """
        export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
        git() { command git -c user.name=test -c user.email=test@example.org "$@"; }
        mvn() { command '%s' "$@"; }
        %s""".formatted(String.join("' '", mavenLauncher()), commands);
    return start(List.of("sh", "-ec", script)).awaitExit().outputOrFail();
  }

  Command start(List<String> arguments) {
    ProcessBuilder program = new ProcessBuilder(arguments).directory(directory.toFile());
    Map<String, String> environment = program.environment();
    environment.put("KUBECONFIG", kubeconfig);
    environment.merge(
        "MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (options, more) -> options + " " + more);
    // Hide the plugin's own Git repository and CI environment from the simulated project.
    environment.put("GIT_CEILING_DIRECTORIES", root.getParent().toString());
    environment.put("CI", "false");
    return new Command(program);
  }
}
