package io.github.kafkak3s.power;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The short version of {@link PowerCutAllReleasesTest}. */
@Tag("slow")
@Tag("long")
class PowerCutTest {
  @Test
  void damagedOrEmptyDiskErasesNothing() throws Exception {
    try (PoweredCluster cluster =
        PoweredCluster.start("4.3.1", PowerCutCases.WITH_CUSTOM_REPORTER)) {
      DamageCases damage = new DamageCases(cluster);
      damage.repairsDamagedLeaderAndCopiedGap();
      damage.interruptedRepairRestoresReplicas();
      damage.lastLeaderHasDamagedSegment();
      damage.agentReportsHooksAndEvidence();
      damage.zeroedTimeIndexExpiresNothing();
      PowerCutCases.transactionEndsWhilePartitionIsOffline(cluster);

      // The guard needs no help from the other brokers, which the runbook relies on.
      cluster.removeAgents("kafka-0", "kafka-1");
      PowerCutCases.lastLeaderLosesItsDisks(cluster);
    }
  }
}
