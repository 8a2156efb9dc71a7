package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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

    assertEquals(
        isAwaited ? List.of("Pod a") : List.of(),
        Rollout.pending(List.of(new JsonMapper().readTree(pod))));
  }
}
