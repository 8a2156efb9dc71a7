package io.github.kafkak3s.e2e;

import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The restarts that an end-to-end scenario expects. Both a replaced pod and a restarted container
 * count as a restart.
 *
 * @param podsRestartingOnce the pods that restart exactly once
 * @param unconstrainedPods the pods that may restart any number of times
 * @param isRollingUpdate whether clients must keep writing during the restarts
 */
record ExpectedRestarts(
    Set<String> podsRestartingOnce, Set<String> unconstrainedPods, boolean isRollingUpdate) {
  static ExpectedRestarts none() {
    return onceEach();
  }

  static ExpectedRestarts onceEach(String... pods) {
    return new ExpectedRestarts(Set.of(pods), Set.of(), false);
  }

  /** Expects one restart of each pod in a three-pod pool, without a long write pause. */
  static ExpectedRestarts rolling() {
    return new ExpectedRestarts(Set.of("kafka-0", "kafka-1", "kafka-2"), Set.of(), true);
  }

  ExpectedRestarts ignoringRestartsOf(String... pods) {
    return new ExpectedRestarts(podsRestartingOnce, Set.of(pods), isRollingUpdate);
  }

  /** Describes each pod whose restart count differs from the expected count. */
  SortedSet<String> violations(Map<String, Integer> restarts) {
    SortedSet<String> pods = new TreeSet<>(restarts.keySet());
    pods.addAll(podsRestartingOnce);
    pods.removeAll(unconstrainedPods);
    SortedSet<String> violations = new TreeSet<>();
    for (String pod : pods) {
      int promised = podsRestartingOnce.contains(pod) ? 1 : 0;
      int seen = restarts.getOrDefault(pod, 0);
      if (seen != promised) {
        violations.add("restarts of " + pod + ": " + seen + ", promised: " + promised);
      }
    }
    return violations;
  }
}
