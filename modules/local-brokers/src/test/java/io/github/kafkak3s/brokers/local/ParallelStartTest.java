package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParallelStartTest {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  @Test
  void startsOnePodPerCpuInReverseOrder() throws Exception {
    List<Integer> pods = new ArrayList<>();
    for (int i = 0; i <= PROCESSORS; i++) {
      pods.add(i);
    }
    CountDownLatch all = new CountDownLatch(PROCESSORS);
    Set<Integer> first = new ConcurrentSkipListSet<>();
    Map<Integer, Optional<String>> refusals = ParallelStart.start(pods, pod -> {
      if (all.getCount() > 0) {
        first.add(pod);
      }
      all.countDown();
      // If the pods started sequentially, this wait would time out.
      if (!all.await(60, TimeUnit.SECONDS)) {
        throw new LocalException("the pods did not start in parallel");
      }
      return pod == 0 ? Optional.of("refused") : Optional.empty();
    });
    assertEquals(Set.copyOf(pods.subList(1, pods.size())), first);
    assertEquals(pods, List.copyOf(refusals.keySet()));
    assertEquals(Optional.of("refused"), refusals.get(0));
    assertEquals(Optional.empty(), refusals.get(1));
  }

  @Test
  void propagatesStartFailure() {
    LocalException thrown = assertThrows(
        LocalException.class,
        () -> ParallelStart.start(List.of("a", "b", "c"), pod -> {
          if (pod.equals("b")) {
            throw new LocalException("b fails");
          }
          return Optional.empty();
        }));
    assertEquals("b fails", thrown.getMessage());
  }

  @Test
  void acceptsEmptyPodList() throws Exception {
    assertEquals(Map.of(), ParallelStart.start(List.<String>of(), pod -> Optional.empty()));
  }
}
