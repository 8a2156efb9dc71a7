package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs several faulty clients beside a correct client. Only the leak reaches its limit. */
@Requires(Requirement.LINUX)
@Tag("slow")
@Tag("long")
class FaultyClientsTest {
  @Test
  void servesCorrectClientsBesideFaultyClients() throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(SampleBundles.RELEASE, "")) {
      broker.start();

      assertEquals(600, broker.runFaultyClient("connections", 5_000));
      assertEquals(4_000, broker.runFaultyClient("producers", 4_000));
      assertEquals(500, broker.runFaultyClient("groups", 500));
      assertEquals(2, broker.runFaultyClient("logins", 2));
      assertEquals(60, broker.runFaultyClient("burst", 60));

      broker.assertUnharmed();
    }
  }
}
