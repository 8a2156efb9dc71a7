package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.local.LocalBundles;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the kubelet emulation used by the {@code start} goal and by rehearsals. */
class PodSupervisorTest {
  private FakeCluster fake;
  private FakeCluster.FakePod pod;

  @BeforeEach
  void startFirstPod() throws Exception {
    fake = new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), 3_600_000);
    pod = fake.pod("kafka-0");
    fake.context.supervisor().start(List.of(pod));
  }

  private void advanceClock(long ms) throws Exception {
    fake.context.await(ms, () -> false);
  }

  private List<String> podStartEvents() {
    return fake.events.stream().filter(event -> event.contains("starts")).toList();
  }

  @Test
  void restartsPreviouslyReadyPodImmediately() throws Exception {
    for (long at : List.of(5_000, 10_000, 15_000)) {
      fake.scheduleAfter(at, () -> pod.crash(137));
    }
    advanceClock(19_000);
    assertEquals(
        List.of(
            "kafka-0 starts at 0",
            "kafka-0 starts at 5100",
            "kafka-0 starts at 10100",
            "kafka-0 starts at 15100"),
        podStartEvents());
    assertEquals(List.of(137, 137, 137), fake.context.supervisor().exitCodes(pod));
  }

  @Test
  void restartsNeverReadyPodWithBackoff() throws Exception {
    pod.refusal = Optional.of("the disk is empty");
    pod.crash(1);
    advanceClock(700_000);
    assertEquals(
        List.of(0, 10_000, 30_000, 70_000, 150_000, 310_000, 610_000),
        podStartEvents().stream()
            .map(event -> event.replaceAll("\\D+\\d\\D+", ""))
            .map(at -> Integer.parseInt(at) / 1_000 * 1_000)
            .toList());
    assertEquals(List.of(1), fake.context.supervisor().exitCodes(pod));
    assertEquals(7, fake.context.supervisor().failureCount(pod));
  }

  @Test
  void doesNotRestartStoppedPod() throws Exception {
    advanceClock(5_000);
    fake.context.supervisor().terminate(pod);
    advanceClock(60_000);
    assertEquals(List.of("kafka-0 starts at 0"), podStartEvents());
    assertEquals(fake.context.pods(), fake.context.supervisor().stoppedPods());
  }
}
