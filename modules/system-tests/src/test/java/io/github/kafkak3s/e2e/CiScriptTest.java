package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/run} with scripts in place of Maven and of the other checks. */
@Requires(Requirement.LINUX)
@Tag("slow")
class CiScriptTest {
  /** A background job records the process of its {@code timeout} command, which .ci/run watches. */
  private static final String RECORD_JOB = "echo $PPID >\"$ROOT/job\"";

  private static final String AWAIT_JOB = "until [ -s \"$ROOT/job\" ]"
      + " && ! kill -0 $(cat \"$ROOT/job\") 2>/dev/null; do sleep 0.05; done";

  @TempDir
  Path root;

  @BeforeEach
  void createCheckout() throws IOException {
    script(".ci/run", Files.readString(CaseFiles.repositoryRoot().resolve(".ci/run")));
    for (String name : new String[] {"mvn", ".ci/tools", ".ci/skipped-tests", ".ci/checks"}) {
      shellScript(name, "");
    }
    shellScript(".ci/e2e", "");
    shellScript("kafka-k3s-maven-plugin/target/kafka-k3s-maven-plugin-0.1.0-SNAPSHOT.jar", "");
    shellScript("modules/system-tests/target/e2e/table.md", "");
  }

  @Test
  void reportsFormatErrorBeforeAnyOtherStep() throws Exception {
    shellScript("mvn", "case $* in *spotless*) exit 3;; esac");

    assertEquals("=== format", run(3).strip());
  }

  @Test
  void reportsFailedChecksAtTheNextStep() throws Exception {
    shellScript(".ci/checks", RECORD_JOB + "; echo broken check; exit 4");
    shellScript("mvn", "case $* in *-Pslow*'-pl kafka'*) " + AWAIT_JOB + ";; esac");

    String output = run(4);

    assertContains("broken check\n.ci/checks has failed", output);
    assertFalse(output.contains("=== end-to-end"), output);
  }

  @Test
  void reportsFailedSlowTestsWithoutWaitingForTheChecks() throws Exception {
    shellScript(".ci/checks", "exec sleep infinity");
    shellScript("mvn", "case $* in *'-pl !'*) echo broken test; exit 5;; esac");

    String output = run(5);

    assertContains("broken test", output);
    assertFalse(output.contains("=== end-to-end"), output);
  }

  @Test
  void runsLongTestsOnlyOnRequest() throws Exception {
    shellScript("mvn", "echo $*");
    shellScript(".ci/e2e", "echo $*");
    shellScript(".ci/checks", "echo matrix: passed");

    String byDefault = run(0);
    String all = run(0, "--all");

    assertContains("-Dtests.excluded=long,", byDefault);
    assertContains("-Dtest=ScalingE2E#", byDefault);
    assertContains("not part of this run: the long tests", byDefault);
    assertContains("-Dtest=FaultsE2E,UpgradeGoalE2E,ScalingE2E#", all);
    assertFalse(all.contains("long"), all);
  }

  @Test
  void continuesIfBackgroundJobSucceedsEarly() throws Exception {
    shellScript(".ci/checks", RECORD_JOB + "; echo matrix: passed");
    shellScript("mvn", "case $* in *-Pslow*'-pl kafka'*) " + AWAIT_JOB + ";; esac");

    assertContains("=== the rest of .ci/checks\nmatrix: passed\n\n=== summary", run(0));
  }

  private void shellScript(String name, String commands) throws IOException {
    script(name, "#!/bin/sh\n" + commands + "\n");
  }

  private void script(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
  }

  private String run(int exitCode, String... arguments) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(root.resolve(".ci/run").toString()).redirectErrorStream(true);
    Collections.addAll(builder.command(), arguments);
    builder.environment().put("MVN", root.resolve("mvn").toString());
    builder.environment().put("ROOT", root.toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }
}
