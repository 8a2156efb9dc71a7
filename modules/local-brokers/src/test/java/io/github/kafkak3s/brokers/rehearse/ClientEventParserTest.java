package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.Timeline.LeaderChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.PartitionChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the parsing of recorded client output. */
class ClientEventParserTest {
  private final RecordLedger ledger = new RecordLedger();
  private final TimelineRecorder recorder =
      new TimelineRecorder(List.of("k-0", "k-1"), id -> id < 2 ? "k-" + id : "node " + id);
  private final ClientEventParser events = new ClientEventParser(ledger, recorder);

  private void parseEventLines(String... lines) {
    for (String line : lines) {
      events.handleEventLine(line.split("\t", -1));
    }
  }

  @Test
  void recordsLeadersAndReplicasAsPodNames() {
    parseEventLines(
        "quorum\t4843\t-1",
        "quorum\t6885\t0",
        "partition\t7460\tdrill-0\t0\t0,1\t0,1",
        "partition\t9000\tdrill-0\t1\t0,1\t1",
        "partition\t9001\tdrill-1\t-1\t0,7\t");
    Timeline timeline = recorder.timeline(List.of());
    assertEquals(
        List.of(new LeaderChange(4_843, ""), new LeaderChange(6_885, "k-0")), timeline.leaders());
    assertEquals("k-0", recorder.quorumLeader());
    assertEquals(
        List.of(
            new PartitionChange(7_460, "drill-0", "k-0", List.of("k-0", "k-1")),
            new PartitionChange(9_000, "drill-0", "k-1", List.of("k-1")),
            new PartitionChange(9_001, "drill-1", "", List.of())),
        timeline.partitions());
    assertFalse(recorder.replicasByPartition().get("drill-0").isFullyReplicated());
    assertEquals(
        List.of("k-0", "node 7"), recorder.replicasByPartition().get("drill-1").all());
    parseEventLines("partition\t9500\tdrill-0\t1\t0,1\t1,0");
    assertTrue(recorder.replicasByPartition().get("drill-0").isFullyReplicated());
  }

  @Test
  void recordsLatestTimeAllVotersCaughtUp() {
    assertFalse(recorder.haveVotersCaughtUpSince(0));
    parseEventLines("followed\t5000", "followed\t4900");
    assertTrue(recorder.haveVotersCaughtUpSince(5_000));
    assertFalse(recorder.haveVotersCaughtUpSince(5_001));
  }

  @Test
  void countsSentAcknowledgedFailedAndReadRecords() {
    parseEventLines(
        "sent\tdrill-0\t0\t7683",
        "sent\tdrill-0\t1\t7690",
        "sent\tdrill-0\t2\t7700",
        "acked\tdrill-0\t0\t7683\t7699",
        "failed\tdrill-0\t1\t7690\t7800\tTimeoutException: Expiring 1 record(s)",
        "read\tdrill-0\t0\t7710",
        "found\tdrill-0\t7000\t7720",
        "ended\tdrill-reader\tTopicAuthorizationException: Not authorized",
        "[2026-11-24 10:00:00] WARN something",
        "");
    assertEquals(new Rehearsal.Traffic(3, 1, 1, 1, 0, 400, 7_700), ledger.trafficStatistics(8_100));
    assertEquals(List.of(), ledger.partitionsNotReadSince(7_000));
    assertEquals("TimeoutException: Expiring 1 record(s)", ledger.lastSendError());
    assertEquals(
        List.of("the drill-reader stopped: TopicAuthorizationException: Not authorized"),
        recorder.takeClientErrors());
    assertEquals(List.of(), recorder.takeClientErrors());
  }

  @Test
  void podStateSpansAreContiguous() {
    recorder.recordPodState("k-0", "down", 100);
    recorder.recordPodState("k-0", "starting", 200);
    recorder.recordPodState("k-0", "starting", 300);
    recorder.recordPodState("k-0", "ready", 400);
    recorder.recordPodState("k-0", "ready", 900);
    assertEquals(
        List.of(
            new Span("k-0", 0, 200, "down"),
            new Span("k-0", 200, 400, "starting"),
            new Span("k-0", 400, 900, "ready")),
        recorder.timeline(List.of()).spans());
  }
}
