package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the end-to-end harness detects unexpected restarts. Does not need a cluster. */
class RestartsTest {
  private final PodHistory history = new PodHistory();

  @Test
  void countsReplacedPodsAndContainerRestartsButNotFirstStart() {
    observe("kafka-0", "a", 0);
    observe("kafka-1", "b", 1);
    assertEquals(Map.of("kafka-0", 0, "kafka-1", 1), history.takeRestarts());
    observe("kafka-0", "c", 0);
    observe("kafka-0", "c", 2);
    observe("kafka-1", "b", 1);
    assertEquals(Map.of("kafka-0", 3, "kafka-1", 0), history.takeRestarts());
  }

  @Test
  void reportsTooManyAndTooFewRestarts() {
    Map<String, Integer> seen = Map.of("kafka-0", 2, "kafka-1", 1, "kafka-3", 1);
    assertEquals(
        Set.of(
            "restarts of kafka-0: 2, promised: 1",
            "restarts of kafka-2: 0, promised: 1",
            "restarts of kafka-3: 1, promised: 0"),
        ExpectedRestarts.rolling().violations(seen));
    assertEquals(
        Set.of(),
        ExpectedRestarts.onceEach("kafka-1")
            .ignoringRestartsOf("kafka-0", "kafka-3")
            .violations(seen));
  }

  private void observe(String name, String uid, int restartCount) {
    history.observe(List.of(new JsonMapper().readTree("""
        {"kind": "Pod", "metadata": {"name": "%s", "uid": "%s", "labels": {"kafka-k3s/node": "true"}},
         "status": {"containerStatuses": [{"restartCount": %s}]}}
        """.formatted(name, uid, restartCount))));
  }
}
