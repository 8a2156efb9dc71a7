package io.github.kafkak3s.faults.schedule;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.checker.Rule;
import io.github.kafkak3s.faults.checker.Violation;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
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
          List.of(Schedule.CHECKLIST, Schedule.STARTER).contains(cluster)
              || Files.exists(
                  Schedule.DIRECTORY.resolveSibling("clusters").resolve(cluster + ".yaml"))
              || Files.exists(CaseFiles.groupDirectory("released").resolveSibling(cluster)),
          name);
    }
  }

  @Test
  void benchmarkIsValidSchedule() throws IOException {
    assertEquals(
        Set.of(Variant.DEFAULT_JIT, Variant.DEFAULT_RESOURCES),
        Schedule.load("tools/bench/data-volume.txt").variants());
  }

  @Test
  void pageDescribesEveryVerb() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("tools/lab/fault-test.md"));
    Stream.<Verb>concat(Stream.of(Action.values()), Stream.of(Fault.values()))
        .forEach(verb -> assertContains("`" + verb.keyword(), page));
    Stream.of(Variant.values())
        .forEach(variant -> assertContains("`" + variant.keyword() + "`", page));
    Stream.of(Rule.values()).forEach(rule -> assertContains("| `" + rule.keyword() + "` |", page));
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
    assertEquals(
        Schedule.load("seed-7").variants(), Schedule.load(file.toString()).variants());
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
        "slow-disk 1 25",
        "fill-disk 1 0",
        "load big",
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
    assertFalse(step.forbids("it is down"));
  }

  @Test
  void expectedViolationExcusesNoOther() {
    Schedule schedule =
        Schedule.parse("known", "expect records ~ In plain\nallow offsets ~ went back\nverify");
    Violation expected = new Violation(Rule.RECORDS, 0, "In plain-0, records are lost");
    Violation allowed = new Violation(Rule.OFFSETS, 0, "The offset went back");
    Violation otherTopic = new Violation(Rule.RECORDS, 0, "In timed-0, records are lost");
    Violation otherRule = new Violation(Rule.REPLICAS, 0, "In plain-0, records are lost");
    assertEquals(
        List.of(otherTopic, otherRule),
        schedule.unexpected(List.of(expected, allowed, otherTopic, otherRule)));
    assertEquals(List.of(), schedule.missing(List.of(expected)));
    assertEquals(schedule.expected().subList(0, 1), schedule.missing(List.of(allowed, otherRule)));
  }

  @Test
  void seedsChooseEachVariantAndPlainChecklist() throws IOException {
    Set<Set<Variant>> chosen = new HashSet<>();
    for (int seed = 0; seed < 100; seed++) {
      chosen.add(Schedule.load("seed-" + seed).variants());
    }
    assertTrue(chosen.contains(Set.<Variant>of()));
    Variant.RANDOM.forEach(
        variant -> assertTrue(chosen.contains(Set.of(variant)), variant::keyword));
  }

  @Test
  void onlyNewerSeedsDropTheAgentAndExpectNothingOfIt() throws IOException {
    int withoutAgent = 0;
    for (int i = 0; i < 100; i++) {
      assertFalse(Schedule.load("seed-" + i).variants().contains(Variant.NO_AGENT));
      Schedule schedule = Schedule.load("seed-" + (Seed.FIRST_SEED_WITHOUT_AGENT + i));
      if (schedule.variants().contains(Variant.NO_AGENT)) {
        withoutAgent++;
        String text = schedule.text();
        assertFalse(text.matches("(?s).*(/tmp/|damage|old-disk|rejection|\\+30d).*"), text);
        assertFalse(text.matches("(?s).*hang .(\ncommit \\S+)?\nawait-writes.*"), text);
        assertEquals(1, text.lines().filter("power-cut all"::equals).count(), text);
      }
    }
    assertTrue(withoutAgent > 30 && withoutAgent < 70, withoutAgent + " seeds");
  }

  @Test
  void onlyNewerSeedsLetAYearPassBeforeTheFirstFault() throws IOException {
    int aged = 0;
    for (int i = 0; i < 100; i++) {
      assertFalse(Schedule.load("seed-" + (Seed.FIRST_AGED_SEED - 1 - i))
          .variants()
          .contains(Variant.AGED));
      Schedule schedule = Schedule.load("seed-" + (Seed.FIRST_AGED_SEED + i));
      if (schedule.variants().contains(Variant.AGED)) {
        aged++;
        assertEquals(Action.PASS_YEAR, schedule.steps().get(1).verb(), schedule.text());
      }
    }
    assertTrue(aged > 30 && aged < 70, aged + " seeds");
    assertThrows(IllegalArgumentException.class, () -> Schedule.parse("bad", "pass-year\nverify"));
  }

  @Test
  void nameOverridesVariantsAndLengthOfSeed() throws IOException {
    Schedule schedule = Schedule.load("seed-7+two-replicas+dedicated+1-incident");
    assertEquals(Set.of(Variant.TWO_REPLICAS, Variant.DEDICATED), schedule.variants());
    assertTrue(schedule.topics().contains(WorkloadTopic.PAIR));
    assertEquals(1, schedule.text().lines().filter(String::isEmpty).count(), schedule.text());
    for (int seed = 0; seed < 10; seed++) {
      assertEquals(Set.of(), Schedule.load("seed-" + seed + "+checklist").variants());
    }
    assertContains(
        "two-disks",
        assertThrows(IllegalArgumentException.class, () -> Schedule.load("seed-7+jbod"))
            .getMessage());
  }

  @Test
  void rejectsVariantOfOtherCluster() {
    assertThrows(
        IllegalArgumentException.class,
        () -> Schedule.parse("bad", "cluster single\nvariant no-sync\nverify"));
  }

  @Test
  void variantsExpectOnlyWhatManualPromises() throws IOException {
    for (int seed = 0; seed < 100; seed++) {
      String unsynced = Schedule.load("seed-" + seed + "+no-sync").text();
      assertTrue(
          unsynced.endsWith("power-cut all\nallow-loss 60s\nrepair all\nverify\n"), unsynced);
      assertEquals(1, unsynced.lines().filter("power-cut all"::equals).count(), unsynced);
      assertFalse(unsynced.matches("(?s).*repair !.\nawait-writes.*"), unsynced);

      String manual = Schedule.load("seed-" + seed + "+manual-recovery").text();
      assertFalse(
          manual.matches("(?s).*(repair !.|hang .(\ncommit \\S+)?)\nawait-writes.*"), manual);
      assertFalse(manual.matches("(?s).*repair all\n(?!follow-advice|await-resumption).*"), manual);
      assertFalse(manual.contains("allow-loss"), manual);
    }
  }

  @Test
  void randomSchedulesFailOneNodeAtATimeOrAllAlike() throws IOException {
    Set<Fault> used = EnumSet.noneOf(Fault.class);
    for (int i = 0; i < 300; i++) {
      Schedule schedule = Schedule.load("seed-" + (i < 200 ? i : Seed.FIRST_AGED_SEED + i));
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
          incident.removeIf(each -> each.text().matches("(power-cut|stop|fill-disk) all.*"));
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

  @Test
  void agentBenchmarkRunsInBothModes() throws IOException {
    String directory = "tools/bench/agent/";
    for (String file :
        CaseFiles.readFiles(CaseFiles.repositoryRoot().resolve(directory)).keySet()) {
      assertEquals(Set.of(), Schedule.load(directory + file).variants());
      assertEquals(
          Set.of(Variant.NO_AGENT),
          Schedule.load(directory + file + "+no-agent").variants());
    }
  }

  @Test
  void conditionalLineAppliesToOneMode() {
    String text = "[agent] kill 1\n[no-agent] kill 2\nverify";
    assertEquals(
        List.of("kill 1", "verify"),
        Schedule.parse("with", text).steps().stream().map(Step::text).toList());
    assertEquals(
        List.of("kill 2", "verify"),
        Schedule.parse("without", "variant no-agent\n" + text).steps().stream()
            .map(Step::text)
            .toList());
  }
}
