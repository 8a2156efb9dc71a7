package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code plan}, {@code generate} and {@code check} in a real Git repository. */
@Tag("slow")
abstract class GitProjectCases {
  @Inject
  private Log log;

  @Inject
  private MavenSession session;

  @TempDir
  Path directory;

  PlanMojo plan;
  GenerateMojo generate;
  CheckMojo check;

  @BeforeEach
  void configureGoals(
      @InjectMojo(goal = "plan", pom = "pom.xml") PlanMojo planGoal,
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generateGoal,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo checkGoal)
      throws Exception {
    plan = planGoal;
    generate = generateGoal;
    check = checkGoal;
    when(session.getExecutionRootDirectory()).thenReturn(directory.toString());
    for (AbstractGoalMojo goal : List.of(plan, generate, check)) {
      MojoExtension.setVariableValueToObject(goal, "project", new MavenProject());
    }
    MojoExtension.setVariableValueToObject(plan, "variables", Map.of());
    MojoExtension.setVariableValueToObject(generate, "skipLint", true);
    MojoExtension.setVariableValueToObject(check, "base", "main");
  }

  void commitToMain() throws Exception {
    run(generate);
    git("init", "-q", "-b", "main");
    git("config", "user.name", "test");
    git("config", "user.email", "test@example.org");
    Files.writeString(directory.resolve(".gitignore"), "target\n");
    commit();
  }

  /** Commits a project whose manifests a released plugin has generated, and returns them. */
  Map<String, String> copyReleasedCase(String name) throws Exception {
    CaseFiles.replaceContents(
        directory, CaseFiles.readFiles(CaseFiles.groupDirectory("released").resolve(name)));
    Map<String, String> released = manifests();
    commitToMain();
    return released;
  }

  Map<String, String> manifests() throws IOException {
    return CaseFiles.readFiles(directory.resolve("deploy"));
  }

  void commit() throws Exception {
    git("add", "-A");
    git("commit", "-qm", "Deploy");
  }

  void edit(String text, String replacement) throws IOException {
    Path file = directory.resolve("kafka.yaml");
    assertTrue(Files.readString(file).contains(text), text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  /** Reads a report, with the short commands of a project that declares the plugin. */
  String report(String name) throws IOException {
    return Files.readString(directory.resolve("target/kafka-k3s").resolve(name))
        .replaceAll("mvn \\S+:", "mvn kafka-k3s:");
  }

  String run(AbstractGoalMojo goal) throws Exception {
    clearInvocations(log);
    goal.execute();
    return loggedText();
  }

  /** Starts a new build in another directory. */
  void runIn(Path root) {
    when(session.getExecutionRootDirectory()).thenReturn(root.toString());
    session.getRequest().getData().clear();
  }

  String loggedText() {
    return mockingDetails(log).getInvocations().stream()
        .filter(call -> call.getMethod().getName().matches("info|warn|error"))
        .map(call -> call.getArguments()[0] + "\n")
        .collect(Collectors.joining());
  }

  void git(String... arguments) throws Exception {
    git(0, arguments);
  }

  void git(int exitCode, String... arguments) throws Exception {
    ProcessBuilder command = new ProcessBuilder("git").directory(directory.toFile());
    command.command().addAll(List.of(arguments));
    Process git = command.redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, git.waitFor(), output);
  }
}
