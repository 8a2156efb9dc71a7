package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.rehearse.Timeline.LatencyBucket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordLedgerTest {
  private final RecordLedger ledger = new RecordLedger();

  @Test
  void gapRunsFromFirstPendingRecordToNextAck() {
    ledger.recordSend("a-0", 0, 100);
    ledger.recordAcknowledgement("a-0", 0, 100, 110);
    ledger.recordSend("a-0", 1, 1_000);
    ledger.recordSend("a-0", 2, 1_500);
    ledger.recordAcknowledgement("a-0", 1, 1_000, 4_000);
    // The wait for this record is measured from the previous acknowledgement, not from its send
    // time, so it does not extend the longest gap.
    ledger.recordAcknowledgement("a-0", 2, 1_500, 4_001);
    assertEquals(
        new RecordLedger.AcknowledgementGap("a-0", 1_000, 4_000), ledger.takeLongestGap(9_000));
    assertEquals(0, ledger.takeLongestGap(9_000).length());
    assertEquals(3_000, ledger.trafficStatistics(9_000).longestGap());
    assertEquals(1_000, ledger.trafficStatistics(9_000).longestGapAt());
  }

  @Test
  void countsPendingRecordAsGap() {
    ledger.recordSend("a-0", 0, 100);
    ledger.recordSend("a-1", 0, 50);
    ledger.recordFailure("a-1", 0, 120, "TimeoutException");
    assertEquals(
        new RecordLedger.AcknowledgementGap("a-0", 100, 7_000), ledger.takeLongestGap(7_000));
    assertEquals(1, ledger.trafficStatistics(7_000).failed());
  }

  @Test
  void ignoresWritesAndReadsStartedBeforeGivenTime() {
    ledger.recordSend("a-0", 0, 90);
    ledger.recordAcknowledgement("a-0", 0, 90, 200);
    assertEquals(List.of("a-0"), ledger.partitionsNotWrittenSince(100));
    ledger.recordSend("a-0", 1, 100);
    ledger.recordAcknowledgement("a-0", 1, 100, 210);
    assertEquals(List.of(), ledger.partitionsNotWrittenSince(100));
    assertEquals(List.of("a-0"), ledger.partitionsNotReadSince(100));
    ledger.recordProbeRead("a-0", 99);
    assertEquals(List.of("a-0"), ledger.partitionsNotReadSince(100));
    ledger.recordProbeRead("a-0", 101);
    assertEquals(List.of(), ledger.partitionsNotReadSince(100));
  }

  @Test
  void countsAcknowledgedButMissingRecordsAsLost() {
    for (int number = 0; number < 6; number++) {
      ledger.recordSend("a-0", number, number);
      ledger.recordSend("a-1", number, number);
      if (number != 3) {
        ledger.recordAcknowledgement("a-0", number, number, number);
        ledger.recordAcknowledgement("a-1", number, number, number);
      }
    }
    ledger.recordConsumption("a-0", 4);
    // Records only count as lost after the partition has been verified.
    assertEquals(Map.of(), ledger.lostRecordsByPartition());
    ledger.recordFullRead("a-0", "0-1,3-3,5-5");
    ledger.recordFullRead("a-1", "");
    assertEquals(Map.of("a-0", 2, "a-1", 5), ledger.lostRecordsByPartition());
    assertEquals(new Rehearsal.Traffic(12, 10, 0, 5, 7, 995, 5), ledger.trafficStatistics(1_000));
    ledger.recordFullRead("a-1", "0-5");
    assertEquals(Map.of("a-0", 2), ledger.lostRecordsByPartition());
  }

  @Test
  void bucketsLatenciesByCompletionTime() {
    ledger.recordSend("a-0", 0, 0);
    ledger.recordSend("a-0", 1, 10);
    ledger.recordSend("a-0", 2, 20);
    ledger.recordAcknowledgement("a-0", 0, 0, 249);
    ledger.recordAcknowledgement("a-0", 1, 10, 250);
    ledger.recordFailure("a-0", 2, 499, "");
    assertEquals(
        List.of(new LatencyBucket(0, 1, 249, 0), new LatencyBucket(250, 1, 240, 1)),
        ledger.latencies());
  }
}
