package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class RolloutTest {
  @ParameterizedTest
  @CsvSource({
    "Job, Failed, false, false",
    "Job, Pending, false, false",
    "ReplicaSet, Failed, false, false",
    "StatefulSet, Pending, false, true",
    "StatefulSet, Running, false, true",
    "StatefulSet, Running, true, false"
  })
  void waitsOnlyForPodsThatShouldBecomeReady(
      String owner, String phase, boolean isReady, boolean isAwaited) {
    String pod = """
        {"kind": "Pod", "metadata": {"name": "a", "ownerReferences": [{"kind": "%s"}]},
         "status": {"phase": "%s", "containerStatuses": [{"ready": %s}]}}
        """.formatted(owner, phase, isReady);

    assertEquals(isAwaited ? List.of("Pod a") : List.of(), pending(pod));
  }

  @Test
  void waitsForTerminatingPodThatIsStillReady() {
    String pod = """
        {"kind": "Pod", "metadata": {"name": "a", "deletionTimestamp": "2027-01-01T00:00:00Z"},
         "status": {"phase": "Running", "containerStatuses": [{"ready": true}]}}
        """;

    assertEquals(List.of("Pod a"), pending(pod));
  }

  @ParameterizedTest
  @CsvSource({
    "true, failed, false",
    "false, failed, true",
    "false, active, true",
    "false, ready, false",
    "false, succeeded, false"
  })
  void waitsUntilJobWithoutCronJobRunsOrSucceeds(
      boolean hasCronJob, String counter, boolean isAwaited) {
    String job = """
        {"kind": "Job", "metadata": {"name": "a", "ownerReferences": [%s]}, "status": {"%s": 1}}
        """.formatted(hasCronJob ? "{\"kind\": \"CronJob\"}" : "", counter);

    assertEquals(isAwaited ? List.of("Job a") : List.of(), pending(job));
  }

  private static List<String> pending(String object) {
    return Rollout.pending(List.of(new JsonMapper().readTree(object)));
  }
}
