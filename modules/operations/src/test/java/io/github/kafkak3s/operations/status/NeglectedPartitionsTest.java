package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.SimulatedStates.problemsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the partitions that Kafka no longer compacts, replicates or expires. It is 18:45. */
class NeglectedPartitionsTest {
  private static final String UNCLEANABLE = """
      [2026-12-20 18:36:57,245] WARN [kafka-log-cleaner-thread-0]: Unexpected exception thrown when cleaning log Log(topic=t). Marking its partition (t-0) as uncleanable (kafka.log.LogCleaner)
      org.apache.kafka.storage.internals.log.LogCleaningException: Attempt to append to a full time index (size = 2).
      """;
  private static final String FAILED_FETCH = """
      [2026-12-20 18:36:00,092] ERROR [ReplicaFetcher replicaId=1, leaderId=0, fetcherId=0] Unexpected error occurred while processing data for partition t-0 at offset 5210 (kafka.server.ReplicaFetcherThread)
      java.lang.IllegalStateException: Offset mismatch for partition t-0
      [2026-12-20 18:36:00,094] WARN [ReplicaFetcher replicaId=1, leaderId=0, fetcherId=0] Partition t-0 marked as failed (kafka.server.ReplicaFetcherThread)
      """;

  /** Returns the warnings and errors for a log and a report of kafka-1, and the ISR of t-0. */
  private static List<String> warnings(String log, String usage, String isr) throws Exception {
    String state = """
        at: [kafka-1]
        usage: {kafka-1: "%s"}
        partitions: "Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: %s"
        log: |
        %s""".formatted(usage, isr, log.indent(2));
    return problemsOf("smallest", state).stream()
        .filter(each -> !each.isInfo())
        .map(Problem::formatLines)
        .map(lines -> String.join("\n", lines))
        .toList();
  }

  private static void assertOnly(List<String> warnings, String... parts) {
    assertEquals(1, warnings.size(), warnings::toString);
    for (String part : parts) {
      assertTrue(warnings.get(0).contains(part), warnings::toString);
    }
  }

  @Test
  void namesUncleanablePartitionWithOrWithoutGauge() throws Exception {
    for (String usage : List.of("", "cleaner.uncleanablePartitions=1 cleaner.deadThreads=0")) {
      assertOnly(
          warnings(UNCLEANABLE, usage, "0,1,2"),
          "kafka-1 has stopped compacting t-0",
          "full time index",
          "delete pod kafka-1");
    }
  }

  @Test
  void reportsDeadCleanerFromLogOrGauge() throws Exception {
    assertOnly(
        warnings("""
        [2026-12-20 18:36:57,245] ERROR [kafka-log-cleaner-thread-0]: Error due to (kafka.log.LogCleaner)
        java.lang.OutOfMemoryError: Direct buffer memory
        """, "", "0,1,2"), "stopped compacting some partitions", "Direct buffer memory");
    assertOnly(warnings("", "cleaner.deadThreads=1", "0,1,2"), "stopped compacting");
  }

  @Test
  void ignoresUncleanablePartitionThatIsDeleted() throws Exception {
    assertEquals(List.of(), warnings(UNCLEANABLE.replace("(t-0)", "(gone-0)"), "", "0,1,2"));
  }

  @Test
  void gaugesAtZeroOverruleTheLog() throws Exception {
    String usage = "cleaner.uncleanablePartitions=0 fetcher.failedPartitions=0";
    assertEquals(List.of(), warnings(UNCLEANABLE + FAILED_FETCH, usage, "0,2"));
  }

  @Test
  void namesPartitionThatIsNoLongerFetched() throws Exception {
    for (String usage : List.of("", "fetcher.failedPartitions=1")) {
      assertOnly(
          warnings(FAILED_FETCH, usage, "0,2"),
          "kafka-1 has stopped replicating t-0",
          "Offset mismatch",
          "delete pod kafka-1");
    }
  }

  @Test
  void namesLaggingPartitionsIfOnlyTheGaugeIsLeft() throws Exception {
    assertOnly(
        warnings("", "fetcher.deadThreads=1", "0,2"), "stopped replicating", "out of sync: t-0");
  }

  @Test
  void ignoresFailedFetchOfLeaderChange() throws Exception {
    String fetchedAgain =
        "[2026-12-20 18:36:01,000] INFO [Broker id=1] Follower t-0 starts at leader epoch 4 from offset 5211\n";
    assertEquals(List.of(), warnings(FAILED_FETCH, "", "0,1,2"));
    assertEquals(List.of(), warnings(FAILED_FETCH + fetchedAgain, "", "0,2"));
    assertEquals(List.of(), warnings(FAILED_FETCH.replace("18:36:00", "18:44:50"), "", "0,2"));
  }

  @Test
  void failingDiskExplainsFailedFetcher() throws Exception {
    assertOnly(
        warnings(FAILED_FETCH, "disk.failing=1 fetcher.failedPartitions=1", "0,2"),
        "disk on node node-2 fails");
  }

  private static String futureSegment(String time, long timestamp) {
    return "[2026-12-20 " + time + ",378] WARN [UnifiedLog partition=t-0, dir=/data/kraft] "
        + "LogSegment(baseOffset=70, size=900289, lastModifiedTime=1797792000000, largestRecordTimestamp="
        + timestamp + ") contains future timestamp(s), making it ineligible to be deleted\n";
  }

  @Test
  void namesSegmentWithFutureTimestamp() throws Exception {
    assertOnly(
        warnings(futureSegment("18:41:00", 1830359055450L), "", "0,1,2"),
        "Retention by time has stopped for t-0",
        "at offset 70 has a record of 2028-01-01",
        "exec kafka-1 -c kafka -- ls /data/kraft/t-0");
  }

  @Test
  void reportsTimestampInMicroseconds() throws Exception {
    assertOnly(
        warnings(futureSegment("18:41:00", 1797792000000000L), "", "0,1,2"), "in the future");
  }

  /** The first timestamp is 15 minutes ahead, and the second segment is no longer logged. */
  @ParameterizedTest
  @CsvSource({"18:41:00, 1797793200000", "18:30:00, 1830359055450"})
  void ignoresHarmlessFutureTimestamp(String time, long timestamp) throws Exception {
    assertEquals(List.of(), warnings(futureSegment(time, timestamp), "", "0,1,2"));
  }
}
