package io.github.kafkak3s.space;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.space.GuardedBroker.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No API promises how Kafka treats an exception of its authorizer, so every release is tested. */
@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("all-releases")
class SpaceGuardAllReleasesTest {
  private static final int CLOSINGS = 50;

  @Reproduces({})
  void reopeningLosesNothingWithAcls(String release) throws Exception {
    try (GuardedBroker broker = GuardedBroker.start(release, Access.WITH_ACLS)) {
      ClosedGateCases cases = new ClosedGateCases(broker);
      cases.rejectedConnectionEndsWhenGateOpens();
      cases.aclsStillDecide();
      new ReopeningCases(broker).loseNothing(CLOSINGS, false);
      cases.onlyProduceRequestsAreRejected();
      cases.agentMeasuresService();
    }
  }

  @Reproduces({})
  void worksWithoutAcls(String release) throws Exception {
    try (GuardedBroker broker = GuardedBroker.start(release, Access.WITHOUT_ACLS)) {
      ClosedGateCases cases = new ClosedGateCases(broker);
      cases.onlyProduceRequestsAreRejected();
      cases.aclRequestsFindNoAuthorizer();
    }
  }

  @Test
  @Requires(Requirement.KCAT)
  void reopeningLosesNothingOfLibrdkafka() throws Exception {
    try (GuardedBroker broker = GuardedBroker.start("4.3.1", Access.WITHOUT_ACLS)) {
      new ReopeningCases(broker).loseNothing(CLOSINGS, true);
    }
  }
}
