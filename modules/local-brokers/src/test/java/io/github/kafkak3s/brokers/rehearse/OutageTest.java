package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageTest {
  private static final List<Capability> WITHOUT_TOPIC_CREATION =
      List.of(Capability.WRITES, Capability.READS);

  @Test
  void observesTopicCreationIfLastBrokerOnlyLosesReadiness() throws Exception {
    assertEquals(Outage.OBSERVABLE_PROMISES, observeLastBroker(State.READY, State.STARTING));
  }

  @Test
  void omitsTopicCreationIfLastBrokerStops() throws Exception {
    assertEquals(WITHOUT_TOPIC_CREATION, observeLastBroker(State.READY, State.DOWN));
  }

  @Test
  void omitsTopicCreationIfLastBrokerIsStillStarting() throws Exception {
    assertEquals(WITHOUT_TOPIC_CREATION, observeLastBroker(State.STARTING, State.STARTING));
  }

  /** Returns the observable promises while two brokers are down and the third changes its state. */
  private static List<Capability> observeLastBroker(State before, State after) throws Exception {
    FakeCluster fake =
        new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), 60_000);
    FakeCluster.FakePod last = fake.pod("kafka-2");
    fake.context.supervisor().start(List.of(last));
    last.state = before;
    fake.context.supervisor().poll();
    Outage outage =
        new Outage(fake.context, List.of("kafka-0", "kafka-1"), promise -> Optional.of(false));
    last.state = after;
    fake.context.supervisor().poll();
    outage.poll();
    return outage.observablePromises();
  }
}
