package io.github.kafkak3s.restarter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates a failing commit, an unrelated outage of one pod, and then a revert or a fix, at seeded
 * random times. This covers the failures that depend on time, which {@link UpdateSequencesTest}
 * omits.
 */
@Tag("slow")
class UpdateTimelinesTest {
  private static final int TICK = 10;
  private static final int START_SECONDS = 20;
  private static final int HOUR = 3_600;

  enum Revision {
    GOOD(Integer.MAX_VALUE),
    FIX(Integer.MAX_VALUE),
    HANGS(Integer.MAX_VALUE),
    CRASHES_AT_ONCE(10),
    CRASHES_SOON(60),
    CRASHES_LATE(240);

    private final int lifetime;

    Revision(int lifetime) {
      this.lifetime = lifetime;
    }
  }

  /** A pod whose times are seconds since the commit. */
  private static final class Pod {
    final Revision revision;
    int containerStart;
    int readinessChange;
    int restarts;
    int secondsWithQuorum;
    boolean isReady;
    boolean hasBeenReady;
    boolean hasCrashed;

    Pod(Revision revision, int created) {
      this.revision = revision;
      containerStart = created;
      readinessChange = created;
    }

    void stopUntil(int time) {
      containerStart = time;
      restarts++;
    }

    boolean hasStartedAt(int time) {
      return revision != Revision.HANGS && time >= containerStart + START_SECONDS;
    }

    boolean hasShownFailure() {
      return hasCrashed || (revision == Revision.HANGS && secondsWithQuorum > 300);
    }
  }

  private final JsonNode statefulSet = ClusterObjects.statefulSet("kafka", 3);
  private final Pod[] pods = new Pod[3];
  private int now;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"GOOD", "FIX"})
  void revisionStopsSpreadingOnceItHasFailedAndIsThenReplaced(Revision failing) {
    for (int seed = 0; seed < 50; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int outageStart = TICK * random.nextInt(random.nextBoolean() ? 8 : 90);
      int correctionTime = TICK * random.nextInt(1, HOUR / TICK);
      Revision correction = random.nextBoolean() ? Revision.GOOD : Revision.FIX;
      Arrays.setAll(pods, index -> new Pod(Revision.GOOD, -HOUR));
      now = -HOUR / 2;
      advancePods();

      for (now = 0; now < correctionTime + HOUR; now += TICK) {
        if (now == outageStart) {
          pods[random.nextInt(3)].stopUntil(now + TICK * random.nextInt(1, 120));
        }
        advancePods();
        runRestarter(now < correctionTime ? failing : correction, seed);
      }

      assertTrue(
          Arrays.stream(pods).allMatch(pod -> pod.revision == correction && pod.isReady),
          "seed " + seed);
    }
  }

  private void advancePods() {
    for (Pod pod : pods) {
      if (now - pod.containerStart >= pod.revision.lifetime) {
        pod.hasCrashed = true;
        pod.stopUntil(now + TICK * Math.min(30, 1 << Math.min(pod.restarts, 5)));
      }
    }
    boolean hasQuorum = Arrays.stream(pods).filter(pod -> pod.hasStartedAt(now)).count() >= 2;
    for (Pod pod : pods) {
      boolean isReady = hasQuorum && pod.hasStartedAt(now);
      if (isReady != pod.isReady) {
        pod.readinessChange = now;
      }
      pod.isReady = isReady;
      pod.hasBeenReady |= isReady;
      pod.secondsWithQuorum += hasQuorum ? TICK : 0;
    }
  }

  private void runRestarter(Revision committed, int seed) {
    List<KafkaPod> observed =
        Arrays.stream(pods).map(pod -> observe(pod, committed)).toList();
    UpdateStep step = UpdateStep.next(observed);
    List<KafkaPod> replaced = new ArrayList<>(step.podsToDelete());
    step.podToEvict().ifPresent(replaced::add);
    boolean hasFailed =
        Arrays.stream(pods).anyMatch(pod -> pod.revision == committed && pod.hasShownFailure());
    for (KafkaPod pod : replaced) {
      assertFalse(hasFailed, "seed " + seed + ", after " + now + " s: " + step.message());
      pods[observed.indexOf(pod)] = new Pod(committed, now);
    }
  }

  private KafkaPod observe(Pod pod, Revision committed) {
    String name = "kafka-" + Arrays.asList(pods).indexOf(pod);
    String description = (pod.hasBeenReady ? "proven " : "")
        + (pod.restarts > 0 ? "restarted " : "")
        + (pod.revision == committed ? "new " : "old ")
        + stateOf(pod) + " " + (now - pod.readinessChange);
    JsonNode object = ClusterObjects.pod(name, description);
    if (object.findPath("running") instanceof ObjectNode running) {
      running.put(
          "startedAt", ClusterObjects.NOW.minusSeconds(now - pod.containerStart).toString());
    }
    return new KafkaPod(name, object, statefulSet, ClusterObjects.NOW);
  }

  private String stateOf(Pod pod) {
    if (pod.isReady) {
      return "ready";
    }
    if (now < pod.containerStart) {
      return "crashing";
    }
    return pod.hasBeenReady && pod.hasStartedAt(now) ? "lagging" : "starting";
  }
}
