package io.github.kafkak3s.space;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.space.GuardedBroker.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("slow")
class SpaceGuardTest {

  @Test
  void rejectsOnlyWritesAndLosesNothing() throws Exception {
    try (GuardedBroker broker = GuardedBroker.start("4.3.1", Access.WITH_ACLS)) {
      ClosedGateCases cases = new ClosedGateCases(broker);
      cases.onlyProduceRequestsAreRejected();
      cases.rejectedConnectionEndsWhenGateOpens();
      cases.aclsStillDecide();
      new ReopeningCases(broker).loseNothing(3, false);
      cases.agentMeasuresService();
    }
  }
}
