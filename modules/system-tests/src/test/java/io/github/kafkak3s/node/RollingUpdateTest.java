package io.github.kafkak3s.node;

import static io.github.kafkak3s.node.ReadinessScenario.assertReadinessWaitsForReplicas;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the readiness condition that a rolling update waits for. */
@Requires(Requirement.LINUX)
@Tag("slow")
@Tag("long")
class RollingUpdateTest {
  @Test
  void brokerIsReadyOnlyWhenReplicasAreInSync() throws Exception {
    assertReadinessWaitsForReplicas(SampleBundles.RELEASE);
  }
}
