package io.github.kafkak3s.power;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;

import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import org.junit.jupiter.api.Tag;

/** Cuts the power of all nodes. From Kafka 4.1, the clusters have eligible leader replicas. */
@Tag("all-releases")
class PowerCutAllReleasesTest {
  private static final String[] COMBINED_PODS = {"kafka-0", "kafka-1", "kafka-2"};

  @Reproduces({})
  void combinedNodesLoseEachDiskInTurn(String release) throws Exception {
    String pool = "nodePools: {kafka: {replicas: 3, storage: {size: 1Gi}}}";
    try (PoweredCluster cluster = PoweredCluster.start(release, pool)) {
      for (String pod : COMBINED_PODS) {
        cluster.write();
        cluster.cutPower(COMBINED_PODS);
        cluster.emptyDisks(pod);

        cluster.boot(COMBINED_PODS);

        cluster.node(pod).awaitLog("Kafka Server started");
        cluster.awaitInSync(0, 1, 2);
        cluster.assertNoRecordLost();
      }
    }
  }

  @Reproduces({})
  void dedicatedBrokersLoseDisks(String release) throws Exception {
    try (PoweredCluster cluster = PoweredCluster.start(release, PowerCutCases.DEDICATED)) {
      PowerCutCases.lastLeaderLosesItsDisks(cluster);
      PowerCutCases.lastBrokerLosesOneDiskAfterCleanShutdown(cluster);
    }
  }

  @Reproduces({})
  void brokerStaysOffAndThenTwoDisksAreLost(String release) throws Exception {
    try (PoweredCluster cluster = PoweredCluster.start(release, PowerCutCases.DEDICATED)) {
      PowerCutCases.lastLeaderStaysOff(cluster);
      PowerCutCases.twoBrokersLoseTheirDisks(cluster);
    }
  }

  @Reproduces({})
  void unsyncedClusterWaitsForPerson(String release) throws Exception {
    String spec = PowerCutCases.DEDICATED + "config: {log.flush.interval.messages: 1000000}";
    try (PoweredCluster cluster = PoweredCluster.start(release, spec)) {
      PowerCutCases.lastLeaderStaysOffWithoutSyncing(cluster);

      LoopbackKubectl.assumeToolsAvailable(release);
      assertContainsAll(cluster.followRunbook("find-hanging"), "ProducerId");
    }
  }

  @Reproduces({})
  void damagedSegmentOrIndexErasesNothing(String release) throws Exception {
    try (PoweredCluster cluster = PoweredCluster.start(release, PowerCutCases.DEDICATED)) {
      DamageCases cases = new DamageCases(cluster);
      cases.interruptedRepairRestoresReplicas();
      cases.lastLeaderHasDamagedSegment();
      cases.zeroedTimeIndexExpiresNothing();
      PowerCutCases.transactionEndsWhilePartitionIsOffline(cluster);
    }
  }

  @Reproduces({})
  void agentWorksWithCustomMetricReporter(String release) throws Exception {
    try (PoweredCluster cluster =
        PoweredCluster.start(release, PowerCutCases.WITH_CUSTOM_REPORTER)) {
      DamageCases cases = new DamageCases(cluster);
      cases.lastLeaderHasDamagedSegment();
      cases.agentReportsHooksAndEvidence();
      cases.verificationFailsWithOfflineDisk();
    }
  }

  @Reproduces({})
  void damagedDisksEraseNothing(String release) throws Exception {
    try (PoweredCluster cluster = PoweredCluster.start(release, PowerCutCases.DEDICATED)) {
      DamageCases cases = new DamageCases(cluster.setAgentProperty("electionGraceSeconds=20"));
      cases.soundReplicasRaiseNoAlarm();
      cases.repairsDamagedLeaderAndCopiedGap();
      cases.lastLeaderHasOldDisk();
      cases.shortenedReplicaLosesItsEvidence();

      cases.refusesRepairFromReplicaThatCopiedGap();
      cases.diskOfEarlierInstallationDoesNotJoin();
    }
  }
}
