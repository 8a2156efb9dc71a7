package io.github.kafkak3s.faults.schedule;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
  @Test
  void namedSchedulesHaveExistingClusters() throws IOException {
    for (String name : Schedule.names()) {
      String cluster = Schedule.load(name).cluster();
      assertTrue(
          cluster.equals("checklist")
              || Files.exists(
                  Schedule.DIRECTORY.resolveSibling("clusters").resolve(cluster + ".yaml"))
              || Files.exists(CaseFiles.groupDirectory("released").resolveSibling(cluster)),
          name);
    }
  }

  @Test
  void pageDescribesEveryVerb() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("tools/lab/fault-test.md"));
    Stream.<Verb>concat(Stream.of(Action.values()), Stream.of(Fault.values()))
        .forEach(verb -> assertContains("`" + verb.keyword(), page));
    assertEquals(
        Fault.HANG,
        Schedule.parse(
                "example",
                Runbook.inLanguage("tools/lab/fault-test.md", "text").findBlock("verify"))
            .steps()
            .get(2)
            .verb());
  }

  @Test
  void replaysSeedFromFileSavedOnWindows(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(
        directory.resolve("saved.txt"),
        "\uFEFF" + Schedule.load("seed-7").text().replace("\n", " \r\n"));
    assertEquals(Schedule.load("seed-7").steps(), Schedule.load(file.toString()).steps());
    assertNotEquals(Schedule.load("seed-7").steps(), Schedule.load("seed-8").steps());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explode 1",
        "kill",
        "kill 5",
        "sleep 10",
        "clock 1 30d",
        "pod-network 1 link",
        "commit all",
        "verify now"
      })
  void quotesInvalidStep(String line) {
    assertContains(
        line,
        assertThrows(IllegalArgumentException.class, () -> Schedule.parse("bad", line + "\nverify"))
            .getMessage());
  }

  @Test
  void rejectsScheduleWithoutFinalVerification() {
    assertThrows(IllegalArgumentException.class, () -> Schedule.parse("bad", "verify\nkill 1"));
  }

  @Test
  void matchesRequiredAndForbiddenOutput() {
    Step step = Step.parse("log !2 ~ is (up|ready) !~ error");
    assertEquals(List.of(1, 3), step.nodes());
    assertTrue(step.accepts("it is up"));
    assertFalse(step.accepts("it is down"));
    assertFalse(step.accepts("it is up\nerror"));
  }

  @Test
  void randomSchedulesFailOneNodeAtATimeOrCutAllPower() throws IOException {
    Set<Fault> used = EnumSet.noneOf(Fault.class);
    for (int seed = 0; seed < 200; seed++) {
      Schedule schedule = Schedule.load("seed-" + seed);
      ActiveFaults active = new ActiveFaults();
      List<Step> incident = new ArrayList<>();
      for (Step step : schedule.steps()) {
        if (step.verb() instanceof Fault fault) {
          used.add(fault);
          incident.add(step);
          step.nodes().forEach(node -> active.add(new ActiveFaults.Active(fault, node, "", 0)));
        } else if (step.verb() == Action.REPAIR) {
          active.all().stream()
              .filter(each -> step.nodes().contains(each.node()))
              .forEach(active::remove);
        } else if (step.verb() == Action.AWAIT_WRITES) {
          assertNotEquals(PauseLimit.NONE, active.pauseLimitMillis(), schedule.text());
        } else if (step.verb() == Action.AWAIT_IN_SYNC || step.verb() == Action.VERIFY) {
          assertEquals(List.of(), active.all(), schedule.text());
          incident.removeIf(each -> each.text().equals("power-cut all"));
          assertTrue(
              incident.stream()
                      .flatMap(each -> each.nodes().stream())
                      .distinct()
                      .count()
                  <= 1,
              schedule.text());
          incident.clear();
        }
      }
    }
    assertEquals(EnumSet.allOf(Fault.class), used);
  }

  @Test
  void pauseLimitFollowsWorstFaultUntilRecovery() {
    ActiveFaults active = new ActiveFaults();
    active.add(new ActiveFaults.Active(Fault.STOP, 1, "", 0));
    assertEquals(90_000, active.pauseLimitMillis());
    active.add(new ActiveFaults.Active(Fault.HANG, 2, "", 0));
    assertEquals(PauseLimit.NONE, active.pauseLimitMillis());
    active.all().forEach(active::remove);
    assertEquals(300_000, active.pauseLimitMillis());
    active.markRecovered();
    assertEquals(60_000, active.pauseLimitMillis());
  }
}
