package io.github.kafkak3s.restarter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Explores every order of commits, container exits, container starts and restarter steps in a
 * quorum of three pods.
 */
class UpdateSequencesTest {
  private static final int BRIEFLY = 60;
  private static final int LONG = 900;

  private enum Revision {
    GOOD,
    FIX,
    CRASH,
    FAILED_FIX;

    boolean works() {
      return this == GOOD || this == FIX;
    }
  }

  private enum Phase {
    STOPPED,
    JUST_STARTED,
    RUNNING
  }

  private record Pod(Revision revision, Phase phase, boolean hasBeenReady) {
    Pod in(Phase next) {
      return new Pod(revision, next, hasBeenReady);
    }

    /** Returns the pod's next state if nothing interferes. */
    Pod advance() {
      if (phase == Phase.STOPPED) {
        return in(Phase.JUST_STARTED);
      }
      return in(revision.works() ? Phase.RUNNING : Phase.STOPPED);
    }
  }

  private record Cluster(Revision committed, List<Pod> pods) {
    boolean hasQuorum() {
      return pods.stream().filter(pod -> pod.phase() == Phase.RUNNING).count() >= 2;
    }

    Cluster with(int index, Pod replacement) {
      Cluster next = new Cluster(committed, new ArrayList<>(pods));
      next.pods.set(index, replacement);
      if (next.hasQuorum()) {
        next.pods.replaceAll(pod -> new Pod(
            pod.revision(), pod.phase(), pod.hasBeenReady() || pod.phase() == Phase.RUNNING));
      }
      return next;
    }

    String describe(Pod pod, int seconds) {
      String waiting = pod.hasBeenReady() ? "lagging" : "starting";
      String state = switch (pod.phase()) {
        case STOPPED -> "crashing";
        case JUST_STARTED -> "restarting";
        case RUNNING -> hasQuorum() ? "ready" : waiting;
      };
      String revision = pod.revision() == committed ? "new " : "old ";
      return (pod.hasBeenReady() ? "proven " : "") + revision + state + " " + seconds;
    }
  }

  private final Map<String, List<Integer>> decisions = new HashMap<>();

  @Test
  void crashingCommitNeverTakesASecondPodThatHasBeenReady() {
    for (Cluster cluster : reachableFrom(updated(Revision.GOOD))) {
      if (cluster.committed().works()
          || cluster.pods().stream().allMatch(pod -> pod.revision().works())) {
        continue;
      }
      for (int seconds : List.of(BRIEFLY, LONG)) {
        assertFalse(
            podsToReplace(cluster, seconds).stream()
                .map(cluster.pods()::get)
                .anyMatch(Pod::hasBeenReady),
            cluster::toString);
      }
    }
  }

  @Test
  void revertOrFixReachesAllPodsFromEveryState() {
    // This revision crashes only after it has reached all pods, for example for lack of memory.
    Pod failedLater = new Pod(Revision.CRASH, Phase.STOPPED, true);
    for (Cluster start :
        reachableFrom(new Cluster(Revision.CRASH, Collections.nCopies(3, failedLater)))) {
      assertTrue(!start.committed().works() || finishesUpdate(start), start::toString);
    }
  }

  private boolean finishesUpdate(Cluster start) {
    Cluster cluster = start;
    for (int turn = 0; turn < 60; turn++) {
      cluster = afterStep(cluster.with(turn % 3, cluster.pods().get(turn % 3).advance()), LONG);
      if (cluster.equals(updated(start.committed()))) {
        return true;
      }
    }
    return false;
  }

  private static Cluster updated(Revision revision) {
    return new Cluster(revision, Collections.nCopies(3, new Pod(revision, Phase.RUNNING, true)));
  }

  private Set<Cluster> reachableFrom(Cluster start) {
    Set<Cluster> seen = new LinkedHashSet<>(List.of(start));
    Deque<Cluster> queue = new ArrayDeque<>(seen);
    while (!queue.isEmpty()) {
      successorsOf(queue.remove()).stream().filter(seen::add).forEach(queue::add);
    }
    assertTrue(seen.contains(updated(Revision.FIX)));
    return seen;
  }

  private List<Cluster> successorsOf(Cluster cluster) {
    List<Cluster> next =
        new ArrayList<>(List.of(afterStep(cluster, BRIEFLY), afterStep(cluster, LONG)));
    for (Revision commit : Revision.values()) {
      next.add(new Cluster(commit, cluster.pods()));
    }
    for (int index = 0; index < 3; index++) {
      Pod pod = cluster.pods().get(index);
      next.add(cluster.with(index, pod.advance()));
      next.add(cluster.with(index, pod.in(Phase.STOPPED)));
    }
    return next;
  }

  private Cluster afterStep(Cluster cluster, int seconds) {
    Cluster next = cluster;
    for (int index : podsToReplace(cluster, seconds)) {
      next = next.with(index, new Pod(cluster.committed(), Phase.STOPPED, false));
    }
    return next;
  }

  /** Returns the indexes of the pods that are replaced once a state has lasted the given time. */
  private List<Integer> podsToReplace(Cluster cluster, int seconds) {
    String description = cluster.pods().stream()
        .map(pod -> cluster.describe(pod, seconds))
        .collect(Collectors.joining(", "));
    return decisions.computeIfAbsent(description, states -> {
      List<KafkaPod> pods = ClusterObjects.pool("kafka", states);
      UpdateStep step = UpdateStep.next(pods);
      return Stream.concat(step.podsToDelete().stream(), step.podToEvict().stream())
          .map(pods::indexOf)
          .toList();
    });
  }
}
