package io.github.kafkak3s.e2e;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.faults.schedule.Schedule;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs schedules of faults on the lab. See tools/lab/fault-test.md. */
@OnCluster
@Tag(Lab.TAG)
@Requires(Requirement.FLUX)
class FaultsE2E {
  static final String DEFAULT_SCHEDULE = "five-faults";

  /** Consecutive schedules share a cluster, because forming one is slow. */
  private static FaultSite site;

  static List<String> schedules() throws IOException {
    String selection = System.getProperty("kafka-k3s.schedules", DEFAULT_SCHEDULE);
    List<String> names = selection.equals("all") ? Schedule.names() : List.of(selection.split(","));
    for (String name : names) {
      // Report a mistake before the first cluster is deployed.
      Schedule.load(name);
    }
    return names;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("schedules")
  void keepsPromises(String name) throws IOException {
    Schedule schedule = Schedule.load(name);
    if (site == null || !site.canRun(schedule)) {
      deleteCluster();
      site = new FaultSite(schedule.cluster(), schedule.variants());
      site.deploy();
    }
    new ScheduleRun(site, schedule).runAndCheck();
  }

  @AfterAll
  static void deleteCluster() throws IOException {
    if (site != null) {
      FaultSite deleted = site;
      site = null;
      deleted.delete();
    }
  }
}
