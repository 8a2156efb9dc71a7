package io.github.kafkak3s.faults.checker;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.Consumed;
import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.Downtime;
import io.github.kafkak3s.faults.history.Event.Evicted;
import io.github.kafkak3s.faults.history.Event.EvictionsAllowed;
import io.github.kafkak3s.faults.history.Event.FaultInjected;
import io.github.kafkak3s.faults.history.Event.LossAllowed;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.Event.OffsetSent;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.Event.RejectionAllowed;
import io.github.kafkak3s.faults.history.Event.ReplicaRead;
import io.github.kafkak3s.faults.history.Event.ReplicasDeclared;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.Event.Sent;
import io.github.kafkak3s.faults.history.Event.StatusReported;
import io.github.kafkak3s.faults.history.Event.Verified;
import io.github.kafkak3s.faults.history.Health;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.Marker;
import io.github.kafkak3s.faults.workload.TransactionWriter;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule rejects the histories that break it, and accepts similar histories that are sound. */
class CheckerTest {
  private static final long END = 300_000;

  private final List<Event> events = new ArrayList<>();

  /**
   * Records 1 to 3 were acknowledged, and record 4 was only sent. Records 2 and 3 have the same
   * key.
   */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      plain-0     | 1 2 3   |
      plain-0     | 1 2 3 4 |
      plain-0     | 1 2     | 1 of 3 acknowledged records are lost, from offset 3 to 3
      plain-0     | 1 3     | are lost
      timed-0     | 3       | 2 of 3 acknowledged records are lost, from offset 1 to 2
      timed-0     | ''      | 3 of 3
      plain-0     | 1 2 2@3 3@4 | is a duplicate
      plain-0     | 1 2 3 4 4@5 | is a duplicate
      plain-0     | 1 2 3 4@3 | offset 3 has two records
      plain-0     | 1 3 2   | is out of order
      plain-0     | 1 2 3 5 | no producer has sent
      compacted-0 | 1 3     |
      compacted-0 | 1 2     | are lost
      compacted-0 | 2 3     | are lost
      """)
  void comparesConsumersAndReplicasWithAcknowledgements(
      String partition, String found, String message) {
    acknowledge(partition, "1 2 3");
    send(partition, "4");
    events.add(read(partition, records(found)));
    assertVerdict(Rule.RECORDS, message);

    events.set(events.size() - 1, read(partition, records("1 2 3")));
    events.add(replica(partition, 2, found));
    assertVerdict(Rule.REPLICAS, message);
  }

  @ParameterizedTest
  @CsvSource({"9, 0, x", "1, other, x", "1, 0, y"})
  void rejectsAlteredOffsetKeyOrValue(long offset, String key, String padding) {
    acknowledge("plain-0", "1");
    events.add(read(
        "plain-0",
        List.of(LogRecord.of(offset, key, LogRecord.valueOf(1).replaceFirst("x", padding)))));
    assertVerdict(Rule.RECORDS, "was altered");
  }

  @Test
  void ignoresRecordsAcknowledgedAfterCutoff() {
    send("plain-0", "1");
    events.add(new Acknowledged(150, 50, "plain-0", records("1").get(0)));
    events.add(read("plain-0", List.of()));
    assertVerdict(Rule.RECORDS, null);
  }

  /** Transactions 1 and 3 were committed, and the outcome of 2 and 4 is unknown. */
  @ParameterizedTest
  @CsvSource({
    "1 3, 1 3,",
    "1 2 3, 1 2 3,",
    "1 3, 1 3 4,",
    "1 2 3, 1 3, Transaction 2 is visible only in [transactions-0]"
  })
  void requiresWholeTransactions(String first, String second, String message) {
    acknowledge("transactions-0", "1 3");
    acknowledge("transactions-1", "1 3");
    send("transactions-0", "2 4");
    send("transactions-1", "2 4");
    events.add(read("transactions-0", records(first)));
    events.add(read("transactions-1", records(second)));
    assertVerdict(Rule.TRANSACTIONS, message);
  }

  @Test
  void rejectsVisibleAbortedTransaction() {
    LogRecord aborted = new LogRecord(0, TransactionWriter.ABORTED_KEY, 5, 0);
    events.add(new Sent(0, "transactions-0", aborted.withoutOffset()));
    events.add(read("transactions-0", List.of(aborted)));
    assertVerdict(Rule.TRANSACTIONS, "The aborted transaction 5 is visible");

    events.set(1, new Consumed(50, "transactions-0", List.of(aborted)));
    assertVerdict(Rule.TRANSACTIONS, "The aborted transaction 5 is visible");
  }

  @ParameterizedTest
  @CsvSource({
    "plain-0, 3, 3,",
    "plain-0, 3, 4,",
    "plain-0, 1, 1,",
    "pair-0, 3, 2,",
    "plain-0, 3, 1, plain-0 has only 1 of 3 replicas",
    "new1-0, 3, 2, only 2 of 3",
    "pair-0, 3, 1, only 1 of 2"
  })
  void rejectsPartitionThatHasLostReplicas(
      String partition, int declared, int found, String message) {
    events.add(new ReplicasDeclared(0, declared));
    events.add(new PartitionRead(
        200, 100, partition, IntStream.range(0, found).boxed().toList(), List.of()));
    assertVerdict(Rule.REPLICAS, message);
  }

  /** Records 1 and 4 were acknowledged, and the others only sent. Broker 0 has 1 2 4 5 7. */
  @ParameterizedTest
  @CsvSource({
    "plain-0, 1 2 4 5 7,",
    "plain-0, 1 2 4,",
    "plain-0, 1 2 4 5 6@7,",
    "compacted-0, 1 4 5,",
    "plain-0, 1 3@2 4 5, In plain-0 at offset 2",
    "plain-0, 1 2 4 6@5, at offset 5",
    "compacted-0, 1 3@2 4 5, at offset 2",
    "plain-0, 1 4 5, broker 1 has nothing"
  })
  void comparesUnacknowledgedRecordsOfReplicas(String partition, String second, String message) {
    acknowledge(partition, "1 4");
    send(partition, "2 3 5 6 7");
    events.add(read(partition, records("1 2 4 5")));
    events.add(replica(partition, 0, "1 2 4 5 7"));
    events.add(replica(partition, 1, second));
    assertVerdict(Rule.REPLICAS, message);
  }

  @ParameterizedTest
  @CsvSource({"2, true,", "2, false, commits=false", "4, true, broker 1 has nothing"})
  void comparesTransactionMarkersOfReplicas(long offset, boolean commits, String message) {
    String partition = "transactions-0";
    acknowledge(partition, "1 3");
    events.add(read(partition, records("1 3")));
    events.add(
        new ReplicaRead(200, 100, partition, 0, records("1 3"), List.of(new Marker(2, true))));
    events.add(new ReplicaRead(
        200, 100, partition, 1, records("1 3"), List.of(new Marker(offset, commits))));
    assertVerdict(Rule.REPLICAS, message);
  }

  /** Records 1 to 3 were acknowledged, records 4 and 5 only sent, and the partition ends with 4. */
  @ParameterizedTest
  @CsvSource({
    "1 2, 3 4,",
    "1, 2,",
    "1 2 3, 2 3 4,",
    "1, 3, 1 of 3 acknowledged records are lost",
    "1 2 3, 9, no producer has sent",
    "1 2 3 5@4, 4, offset 4 has two records",
    "1 2 3, 4 5, no longer has it"
  })
  void checksRecordsThatGroupReadsDuringFault(String firstPoll, String secondPoll, String message) {
    acknowledge("plain-0", "1 2 3");
    send("plain-0", "4 5");
    events.add(new Consumed(40, "plain-0", records(firstPoll)));
    events.add(new Consumed(50, "plain-0", records(secondPoll)));
    events.add(read("plain-0", records("1 2 3 4")));
    assertFirstVerdict(Rule.READS, message);
  }

  /** Records 1 to 6 were acknowledged in turn, and the power cut may lose 3 and 4. */
  @ParameterizedTest
  @CsvSource({
    "plain-0, 1 2 3 4 5 6,",
    "plain-0, 1 2 5 6,",
    "transactions-0, 1 2,",
    "plain-0, 1 5 6, 1 of 4 acknowledged records are lost",
    "plain-0, 1 2 6, from offset 5 to 5",
    "transactions-0, 1, from offset 2 to 2"
  })
  void limitsLossWithoutSyncingToLastWrites(String partition, String found, String message) {
    for (LogRecord record : records("1 2 3 4 5 6")) {
      long time = 10 * record.number();
      events.add(new Sent(time, partition, record.withoutOffset()));
      events.add(new Acknowledged(time, time, partition, record));
      events.add(new Consumed(time, partition, List.of(record)));
    }
    events.add(new OffsetCommitted(40, 40, partition, 5));
    events.add(new LossAllowed(45, 25));
    events.add(new OffsetFetched(50, partition, -1));
    events.add(read(partition, records(found)));
    assertFirstVerdict(Rule.RECORDS, message);
  }

  @ParameterizedTest
  @CsvSource({
    "plain-0, 7,",
    "plain-0, 9,",
    "plain-0, 1000000, which the group has never sent",
    "plain-1, 9, never sent",
    "plain-1, -1,",
    "plain-0, 6, from 7 to 6",
    "plain-0, -1, from 7 to -1"
  })
  void rejectsOffsetThatGoesBackOrWasNeverSent(String partition, long fetched, String message) {
    events.add(new OffsetSent(1, "plain-0", 9));
    events.add(new OffsetCommitted(1, 0, "plain-0", 7));
    events.add(new OffsetFetched(2, partition, fetched));
    assertVerdict(Rule.OFFSETS, message);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 10, 39,",
    "0, 10, 41, paused for 31 s",
    "0, 200, 999, paused for 100 s",
    "100, 10, 129,",
    "100, 10, 131, the limit is 30 s"
  })
  void limitsPausesWhileWritesArePromised(
      long promisedFrom, int pauseStart, int pauseEnd, String message) {
    events.add(new PauseLimit(0, PauseLimit.NONE));
    events.add(new PauseLimit(promisedFrom * 1000, 30_000));
    writeExceptBetween(pauseStart, pauseEnd);
    assertVerdict(Rule.WRITES, message);
  }

  /** The limit is 30 s, and Kafka may reject records from second 100 to 200. */
  @ParameterizedTest
  @CsvSource({
    "100, 200,",
    "80, 220,",
    "60, 200, paused for 40 s",
    "100, 240, paused for 40 s",
    "210, 260, paused for 50 s"
  })
  void excusesProducersOnlyWhileRejectionIsAllowed(int pauseStart, int pauseEnd, String message) {
    events.add(new PauseLimit(0, 30_000));
    events.add(new RejectionAllowed(100_000, true));
    events.add(new RejectionAllowed(200_000, false));
    writeExceptBetween(pauseStart, pauseEnd);
    assertVerdict(Rule.WRITES, message);
  }

  @Test
  void requiresOffsetCommitsWhileRejectionIsAllowed() {
    events.add(new PauseLimit(0, 30_000));
    events.add(new RejectionAllowed(0, true));
    events.add(new OffsetCommitted(1, 0, "plain-0", 7));
    assertVerdict(Rule.WRITES, History.GROUP);
  }

  /** The schedule explains evictions on node 2 from time 10 until the recovery at time 20. */
  @ParameterizedTest
  @CsvSource({"15, 2,", "15, 3, node-3 has evicted shop/web", "5, 2, node-2", "25, 2, node-2"})
  void rejectsUnexplainedEviction(long time, int node, String message) {
    events.add(new EvictionsAllowed(10, 2));
    events.add(new Recovered(20));
    events.add(new Evicted(time, node, "shop/web"));
    assertVerdict(Rule.EVICTIONS, message);
  }

  /** One partition takes a write at each interval, and its limit is a minute. */
  @ParameterizedTest
  @CsvSource({
    "plain-0, 9, false,",
    "plain-0, 59, true,",
    "pair-0, 59, false,",
    "plain-0, 59, false, paused for 295 s in total",
    "plain-0, 11, false, in total"
  })
  void limitsTotalOfPausesWithoutNewCause(
      String partition, int interval, boolean hasFaultBeforeEachPause, String message) {
    events.add(new PauseLimit(0, 60_000));
    for (long time = 0; time <= END; time += interval * 1000L) {
      events.add(new Acknowledged(time, time, partition, records("1").get(0)));
      if (hasFaultBeforeEachPause) {
        events.add(new FaultInjected(time));
      }
    }
    commitEverySecond(partition, second -> 2);
    assertVerdict(Rule.WRITES, message);
  }

  /** The producer writes a record every second, and the group's offset stands still for a time. */
  @ParameterizedTest
  @CsvSource({
    "0, 0,",
    "100, 200,",
    "0, 999, The group's offset in plain-0 stayed behind for 300 s",
    "100, 250, the limit is 120 s"
  })
  void requiresGroupToAdvance(long from, long until, String message) {
    events.add(new PauseLimit(0, 60_000));
    for (long second = 0; second * 1000 <= END; second++) {
      events.add(new Acknowledged(
          second * 1000,
          second * 1000,
          "plain-0",
          records(Long.toString(second)).get(0)));
    }
    commitEverySecond("plain-0", second -> second > from && second < until ? from : second);
    assertVerdict(Rule.PROGRESS, message);
  }

  @Test
  void limitsPausesOfOffsetCommits() {
    events.add(new PauseLimit(0, 30_000));
    events.add(new OffsetCommitted(1, 0, "plain-0", 7));
    assertVerdict(Rule.WRITES, History.GROUP);
  }

  /** One partition takes no write from second 100 to 200. */
  @ParameterizedTest
  @CsvSource({
    "160, IMPAIRED, true, clients can write",
    "160, HEALTHY, false, clients can write",
    "160, IMPAIRED, false,",
    "110, HEALTHY, true,",
    "190, HEALTHY, true,"
  })
  void rejectsStatusThatDeniesLongPause(
      long second, Health health, boolean writable, String message) {
    writeExceptBetween(100, 200);
    events.add(new StatusReported(second * 1000, second * 1000 - 5000, health, writable));
    assertVerdict(Rule.STATUS, message);
  }

  @ParameterizedTest
  @CsvSource({"160, HEALTHY, during stop 2", "160, ERROR,", "110, HEALTHY,", "250, HEALTHY,"})
  void rejectsHealthyStatusWhileNodeIsOff(long second, Health health, String message) {
    events.add(new Disturbance(200_000, 100_000, "stop 2", true));
    events.add(new StatusReported(second * 1000, second * 1000 - 5000, health, true));
    assertVerdict(Rule.STATUS, message);
  }

  @Test
  void rejectsHealthyStatusAfterLoss() {
    acknowledge("plain-0", "1");
    events.add(new StatusReported(60, 50, Health.HEALTHY, true));
    events.add(read("plain-0", List.of()));
    events.add(new StatusReported(400, 300, Health.HEALTHY, true));
    assertEquals(
        List.of(Rule.RECORDS, Rule.STATUS),
        violations().stream().map(Violation::rule).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "HEALTHY, true,",
    "IMPAIRED, true,",
    "ERROR, true, status reports an error",
    "IMPAIRED, false, no working writes"
  })
  void requiresStatusToReportRecovery(Health health, boolean writable, String message) {
    events.add(new StatusReported(20, 10, Health.ERROR, false));
    events.add(new StatusReported(40, 30, health, writable));
    events.add(new Verified(50));
    assertVerdict(Rule.STATUS, message);
  }

  @Test
  void requiresNewStatusForEachVerification() {
    events.addAll(List.of(
        new StatusReported(20, 10, Health.HEALTHY, true), new Verified(30), new Verified(40)));
    assertVerdict(Rule.STATUS, "The cluster has recovered");
  }

  @Test
  void acceptsErrorOfStatusAfterLoss() {
    acknowledge("plain-0", "1");
    events.add(read("plain-0", List.of()));
    events.addAll(List.of(new StatusReported(400, 300, Health.ERROR, true), new Verified(500)));
    assertVerdict(Rule.RECORDS, "are lost");
  }

  /** The cluster has recovered at second 50. Broker 0 is down from second 100 to 155. */
  @ParameterizedTest
  @CsvSource({
    "185, broker, 10,",
    "150, broker, 10,",
    "100, controller, 10,",
    "100, broker, 90,",
    "100, broker, 10, Kafka nodes 0 and 1 were down together for 55 s",
    "130, broker, 140, together for 25 s"
  })
  void rejectsUpdateThatStopsTwoPodsAtOnce(
      long secondStop, String roles, long faultSecond, String message) {
    events.add(new Recovered(50_000));
    events.add(new FaultInjected(faultSecond * 1000));
    events.add(new Downtime(155_000, 100_000, 0, "broker"));
    events.add(new Downtime((secondStop + 55) * 1000, secondStop * 1000, 1, roles));
    assertVerdict(Rule.RESTARTS, message);
  }

  /** The schedule explains one restart of each pod on node 1, from time 10 to 30. */
  @ParameterizedTest
  @CsvSource({
    "25, 1, other,",
    "25, 1, kafka-0, restart 2 of kafka-0",
    "25, 2, other, on node-2",
    "5, 1, other, restart 1",
    "35, 1, other, restart 1"
  })
  void rejectsUnexplainedRestart(long time, int node, String pod, String message) {
    events.addAll(
        List.of(new RestartsAllowed(10, 1, 1), new Restarted(20, 1, "kafka-0"), new Recovered(30)));
    events.add(new Restarted(time, node, pod));
    assertVerdict(Rule.RESTARTS, message);
  }

  @Test
  void drawsFaultsAndViolationOfStoredHistory(@TempDir Path directory) throws Exception {
    events.add(new PauseLimit(0, 30_000));
    events.add(new StatusReported(1, 0, Health.ERROR, false));
    events.add(new ReplicaRead(1, 0, "plain-0", 0, records("1"), List.of(new Marker(2, true))));
    events.add(new Disturbance(200_000, 100_500, "stop 2", true));
    writeExceptBetween(100, 140);
    events.forEach(new HistoryFile(directory)::append);
    History history = new History(new HistoryFile(directory).read().events(), END);
    assertEquals(new History(events, END), history);

    Timeline timeline = new Timeline(history);
    String labels = DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(timeline.toSvg(violations()).getBytes(UTF_8)))
        .getDocumentElement()
        .getTextContent();
    assertContainsAll(labels, "stop 2", "violation: writes", "5 min");
    assertContainsAll(timeline.describePauses(), "stop 2", "40.0 s");
  }

  /** Writes to two partitions every second. One of them pauses. */
  private void writeExceptBetween(int start, int end) {
    LogRecord record = records("1").get(0);
    for (long second = 0; second * 1000 <= END; second++) {
      events.add(new Acknowledged(second * 1000, second * 1000, "timed-0", record));
      if (second <= start || second >= end) {
        events.add(new Acknowledged(second * 1000, second * 1000, "timed-1", record));
      }
    }
  }

  private void commitEverySecond(String partition, LongUnaryOperator offsetAtSecond) {
    for (long second = 0; second * 1000 <= END; second++) {
      events.add(new OffsetCommitted(
          second * 1000, second * 1000, partition, offsetAtSecond.applyAsLong(second)));
    }
  }

  private void send(String partition, String numbers) {
    records(numbers).forEach(record -> events.add(new Sent(0, partition, record.withoutOffset())));
  }

  private void acknowledge(String partition, String numbers) {
    send(partition, numbers);
    records(numbers)
        .forEach(record -> events.add(new Acknowledged(record.number(), 0, partition, record)));
  }

  private static PartitionRead read(String partition, List<LogRecord> records) {
    return new PartitionRead(200, 100, partition, List.of(0, 1, 2), records);
  }

  private static ReplicaRead replica(String partition, int broker, String numbers) {
    return new ReplicaRead(200, 100, partition, broker, records(numbers), List.of());
  }

  /** A record's offset is its number, unless it is written like {@code 3@2}. */
  private static List<LogRecord> records(String numbers) {
    return Stream.of(numbers.split(" "))
        .filter(number -> !number.isEmpty())
        .map(CheckerTest::parseRecord)
        .toList();
  }

  private static LogRecord parseRecord(String text) {
    long number = Long.parseLong(text.replaceFirst("@.*", ""));
    long offset = Long.parseLong(text.replaceFirst(".*@", ""));
    return LogRecord.of(offset, Long.toString(number / 2), LogRecord.valueOf(number));
  }

  private List<Violation> violations() {
    return Checker.check(new History(events, END));
  }

  /** Like {@link #assertVerdict}, for a history in which one cause has several consequences. */
  private void assertFirstVerdict(Rule rule, String message) {
    assertVerdict(violations().stream().limit(1).toList(), rule, message);
  }

  /** Expects one violation with a part of its message, or none if the message is null. */
  private void assertVerdict(Rule rule, String message) {
    assertVerdict(violations(), rule, message);
  }

  private static void assertVerdict(List<Violation> violations, Rule rule, String message) {
    if (message == null) {
      assertEquals(List.of(), violations);
      return;
    }
    assertEquals(List.of(rule), violations.stream().map(Violation::rule).toList());
    assertContains(message, violations.get(0).message());
  }
}
