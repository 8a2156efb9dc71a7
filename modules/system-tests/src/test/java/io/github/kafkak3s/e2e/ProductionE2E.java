package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code init} for a production cluster in an empty directory, and follows the printed steps.
 * It reads no page of the manual.
 */
@OnCluster
@Tag(Lab.TAG)
class ProductionE2E {
  private static final Pattern STEP =
      Pattern.compile("(?m)^\\[INFO] [0-9]+\\. (.*)(\n\\[INFO]    .*)*");
  private static final Pattern MKDIR = Pattern.compile("node-([0-9]), mount .*\n\\S+ +(mkdir .*)");

  private static final TestCluster testCluster = TestCluster.inNamespace("kafka");
  private static final ProductionChecks checks = new ProductionChecks(testCluster);

  /** The output of the steps so far, to which later steps refer. */
  private final StringBuilder output = new StringBuilder();

  private int commands;

  @BeforeAll
  static void reserveNamespace() throws IOException {
    checks.open();
  }

  @AfterAll
  static void deleteCluster() throws IOException {
    checks.deleteCluster();
  }

  @Test
  void printedStepsAndTwoCommitsGiveAProtectedCluster() throws IOException {
    TestProject project = testCluster.project();
    Files.delete(project.directory().resolve("kafka.yaml"));
    String log = project.mvn(
        "init",
        "-Dkafka-k3s.production",
        "-Dkafka-k3s.name=kafka",
        "-Dkafka-k3s.context=lab",
        "-Dkafka-k3s.backupRepository=" + checks.startStorage());
    commands++;
    System.out.println(log + project.read("kafka.yaml"));

    STEP.matcher(log).results().forEach(this::follow);

    System.out.println("The steps took " + commands + " commands");
    assertEquals("2", project.runScript("git rev-list --count HEAD").strip());
    assertEquals("", project.runScript("git status --porcelain kafka.yaml deploy"));
    checks.assertProtected();
  }

  private void follow(MatchResult step) {
    String instruction = step.group(1);
    if (instruction.contains("run the mkdir command that generate has printed")) {
      createDirectories();
    } else if (instruction.contains("kubectl create commands that secrets has printed")) {
      ProductionChecks.commandsIn(output.toString(), "kubectl create").forEach(this::run);
    } else if (instruction.startsWith("Set bootstrap: false")) {
      testCluster.project().disableBootstrapping();
    }
    for (String command : ProductionChecks.commandsIn(step.group(), "mvn|git|kubectl")) {
      run(command.replace("<file>", ProductionChecks.CREDENTIALS_FILE));
    }
  }

  private void createDirectories() {
    List<MatchResult> directories = MKDIR.matcher(output).results().toList();
    assertEquals(3, directories.size(), output::toString);
    for (MatchResult directory : directories) {
      new Lab(testCluster).runOnNode(Integer.parseInt(directory.group(1)), directory.group(2));
      commands++;
    }
  }

  private void run(String command) {
    String result = testCluster.project().runScript(command);
    System.out.println("$ " + command + "\n" + result);
    output.append(result);
    commands++;
  }
}
