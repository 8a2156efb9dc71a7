package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoParameter;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.junit.jupiter.api.Test;

/**
 * Tests the goals with parameters injected by Maven. For whole builds, see
 * {@link EmbeddedBuildCases}.
 */
@MojoTest
@Basedir("src/test/resources/goals")
class GoalsTest {
  @Inject
  private Log log;

  @Inject
  private MavenSession session;

  @Inject
  private MojoExecution execution;

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skip", value = "true")
  void globalSkipFlagSkipsGenerate(GenerateMojo generate) throws Exception {
    generate.execute();
    verify(log).info("Skipping generate: kafka-k3s.skip is set");
    verifyNoMoreInteractions(log);
    assertFalse(Files.exists(Path.of("src/test/resources/goals/deploy")));
  }

  @Test
  @InjectMojo(goal = "check", pom = "pom.xml")
  @MojoParameter(name = "skipCheck", value = "true")
  void checkHonorsSkipFlag(CheckMojo check) throws Exception {
    check.execute();
    verify(log).info("Skipping check: kafka-k3s.check.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "init", pom = "pom.xml")
  @MojoParameter(name = "skipInit", value = "true")
  void initHonorsSkipFlag(InitMojo init) throws Exception {
    init.execute();
    verify(log).info("Skipping init: kafka-k3s.init.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "lint", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void lintHonorsSkipFlag(LintMojo lint) throws Exception {
    lint.execute();
    verify(log).info("Skipping lint: kafka-k3s.lint.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  @MojoParameter(name = "rule", value = "short-grace")
  void explainPrintsRulePage(ExplainMojo explain) throws Exception {
    when(log.isInfoEnabled()).thenReturn(true);
    explain.execute();
    verify(log).info("# KK7004 short-grace");
    verify(log).info("## When to suppress");
  }

  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  @MojoParameter(name = "page", value = "replace-a-disk")
  void explainPrintsManualPage(ExplainMojo explain) throws Exception {
    when(session.getExecutionRootDirectory()).thenReturn(".");
    when(execution.getExecutionId()).thenReturn(PomConfiguration.CLI_EXECUTION_ID);
    when(log.isInfoEnabled()).thenReturn(true);
    explain.execute();
    verify(log).info("# Replace a lost disk or node");
  }

  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  @MojoParameter(name = "page", value = "replace-disks")
  void explainFailsForUnknownPage(ExplainMojo explain) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, explain::execute);
    assertTrue(
        fault.getMessage().startsWith("there is no page docs/replace-disks.md; did you mean"),
        fault::getMessage);
  }

  /** Users may not have the docs directory, so messages must offer an {@code explain} command. */
  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  void buildsExplainCommandForPagesInMessage(ExplainMojo explain) {
    List<String> commands = explain
        .module()
        .explainPageCommands(
            "follow docs/replace-a-disk.md (docs/replace-a-disk.md, \"If a disk is full\")",
            Map.of("pod", "kafka-1"));
    assertEquals(1, commands.size(), commands::toString);
    assertTrue(
        commands.get(0).endsWith(":explain -Dpage=replace-a-disk -Dpod=kafka-1"),
        commands::toString);
  }

  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  void explainFailsWithoutRule(ExplainMojo explain) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, explain::execute);
    assertEquals(
        "Choose what to explain. For a rule, pass its id or name, such as"
            + " -Drule=KK3501. For a page of the manual, pass its name, such as -Dpage=backup",
        fault.getMessage());
  }

  @Test
  @InjectMojo(goal = "lint", pom = "pom.xml")
  @MojoParameter(name = "updateBaseline", value = "true")
  void updateBaselineRequiresBaselineFile(LintMojo lint) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, lint::execute);
    assertEquals(
        "kafka-k3s.updateBaseline needs a file to write. Set kafka-k3s.baseline to its path",
        fault.getMessage());
  }

  @Test
  @InjectMojo(goal = "explain", pom = "pom.xml")
  @MojoParameter(name = "rule", value = "short-grase")
  void explainSuggestsSimilarRuleName(ExplainMojo explain) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, explain::execute);
    assertEquals(
        "no rule is named \"short-grase\"; did you mean \"short-grace\"?", fault.getMessage());
  }

  @Test
  @InjectMojo(goal = "start", pom = "pom.xml")
  @MojoParameter(name = "skipLocal", value = "true")
  void startHonorsSkipFlag(StartMojo start) throws Exception {
    start.execute();
    verify(log).info("Skipping start: kafka-k3s.local.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "start", pom = "pom.xml")
  @MojoParameter(name = "skipITs", value = "true")
  void startIsSkippedWhenTestsAreSkipped(StartMojo start) throws Exception {
    start.execute();
    verify(log).info("Skipping start: tests are skipped");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "stop", pom = "pom.xml")
  @MojoParameter(name = "skip", value = "true")
  void stopHonorsSkipFlag(StopMojo stop) throws Exception {
    stop.execute();
    verify(log).info("Skipping stop: kafka-k3s.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "run", pom = "pom.xml")
  @MojoParameter(name = "skipLocal", value = "true")
  void runHonorsSkipFlag(RunMojo run) throws Exception {
    run.execute();
    verify(log).info("Skipping run: kafka-k3s.local.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "skipRehearse", value = "true")
  void rehearseHonorsSkipFlag(RehearseMojo rehearse) throws Exception {
    rehearse.execute();
    verify(log).info("Skipping rehearse: kafka-k3s.rehearse.skip is set");
    verifyNoMoreInteractions(log);
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "rehearseDrill", value = "form, rol")
  void rehearseSuggestsSimilarStepName(RehearseMojo rehearse) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, rehearse::execute);
    assertEquals(
        "kafka-k3s.rehearse.drill: \"rol\" is not one of form, topics, roll, kill, limits, verify,"
            + " disks; did you mean \"roll\"?",
        fault.getMessage());
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "rehearseDrill", value = ",")
  void rehearseRejectsEmptyStepList(RehearseMojo rehearse) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, rehearse::execute);
    assertEquals(
        "kafka-k3s.rehearse.drill: \",\" is not one of form, topics, roll, kill, limits, verify,"
            + " disks",
        fault.getMessage());
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "rehearseHeap", value = "64")
  void rehearseRejectsHeapWithoutUnit(RehearseMojo rehearse) {
    MojoFailureException fault = assertThrows(MojoFailureException.class, rehearse::execute);
    assertEquals(
        "kafka-k3s.rehearse.heap: \"64\" is not a heap size, such as 256m or 1g",
        fault.getMessage());
  }

  private static String failureMessage(RehearseMojo rehearse) {
    return assertThrows(MojoFailureException.class, rehearse::execute).getMessage();
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "rehearseTimeout", value = "10m")
  void rehearseRejectsTimeoutWithUnit(RehearseMojo rehearse) {
    assertEquals(
        "kafka-k3s.rehearse.timeout: \"10m\" is not a whole number of seconds from 1 to 999999999,"
            + " such as 600",
        failureMessage(rehearse));
  }

  @Test
  @InjectMojo(goal = "rehearse", pom = "pom.xml")
  @MojoParameter(name = "rehearseTimeout", value = "-1")
  void rehearseRejectsNegativeTimeout(RehearseMojo rehearse) {
    assertEquals(
        "kafka-k3s.rehearse.timeout: \"-1\" is not a whole number of seconds from 1 to 999999999,"
            + " such as 600",
        failureMessage(rehearse));
  }
}
