package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Observes the restarter of a test cluster. */
record RestarterPod(TestCluster testCluster) {
  private static final String DEPLOYMENT = "deployment/kafka-restarter";

  /** Waits until the last line of the log contains the text. */
  void awaitLastLogLine(String text) {
    Wait.until("the restarter logs \"" + text + "\"", () -> {
      String line = testCluster.namespace().kubectl("logs", DEPLOYMENT, "--tail=1");
      assertTrue(line.contains(text), line);
      return true;
    });
  }

  /**
   * Waits for an update as a user would, in Argo CD or else with kubectl, and asserts that no pod
   * is outdated by then. Prints the restarter's log and memory use.
   */
  void awaitEndOfUpdate() {
    if (testCluster.argoCd().isPresent()) {
      testCluster.argoCd().get().awaitHealth("Progressing");
      testCluster.argoCd().get().awaitHealth("Healthy");
    } else {
      testCluster.namespace().kubectl("rollout", "status", DEPLOYMENT);
    }
    for (JsonNode set : testCluster.namespace().list("statefulsets")) {
      assertEquals(set.at("/spec/replicas"), set.at("/status/updatedReplicas"), set::toString);
    }
    System.out.print(log());
    System.out.print("Peak memory of the restarter: "
        + testCluster.namespace().exec(DEPLOYMENT, "restarter", "grep VmHWM /proc/1/status"));
  }

  /** Returns the pods that the current restarter has evicted, in order. */
  List<String> evictedPods() {
    return log()
        .lines()
        .filter(line -> line.startsWith("Evicted "))
        .map(line -> line.substring("Evicted ".length(), line.length() - 1))
        .toList();
  }

  private String log() {
    return testCluster.namespace().kubectl("logs", DEPLOYMENT);
  }
}
