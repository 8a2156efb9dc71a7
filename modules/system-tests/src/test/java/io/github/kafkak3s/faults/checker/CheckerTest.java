package io.github.kafkak3s.faults.checker;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.OffsetFetched;
import io.github.kafkak3s.faults.history.Event.PartitionRead;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.Event.ReplicaRead;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.Event.StatusReported;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.workload.TransactionWriter;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
      plain-0     | 1 2 2 3 | is a duplicate
      plain-0     | 1 2 3 4 4 | is a duplicate
      plain-0     | 1 3 2   | is out of order
      compacted-0 | 1 3     |
      compacted-0 | 1 2     | are lost
      compacted-0 | 2 3     | are lost
      """)
  void comparesConsumersAndReplicasWithAcknowledgements(
      String partition, String found, String message) {
    acknowledge(partition, "1 2 3");
    events.add(read(partition, records(found)));
    assertVerdict(Rule.RECORDS, message);

    events.set(events.size() - 1, read(partition, records("1 2 3")));
    events.add(new ReplicaRead(200, 100, partition, 2, records(found)));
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
    events.add(read("transactions-0", records(first)));
    events.add(read("transactions-1", records(second)));
    assertVerdict(Rule.TRANSACTIONS, message);
  }

  @Test
  void rejectsVisibleAbortedTransaction() {
    events.add(
        read("transactions-0", List.of(new LogRecord(0, TransactionWriter.ABORTED_KEY, 5, 0))));
    assertVerdict(Rule.TRANSACTIONS, "The aborted transaction 5 is visible");
  }

  @ParameterizedTest
  @CsvSource({
    "plain-0, 7,",
    "plain-0, 9,",
    "plain-1, -1,",
    "plain-0, 6, from 7 to 6",
    "plain-0, -1, from 7 to -1"
  })
  void rejectsOffsetThatGoesBack(String partition, long fetched, String message) {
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

  @Test
  void limitsPausesOfOffsetCommits() {
    events.add(new PauseLimit(0, 30_000));
    events.add(new OffsetCommitted(1, 0, "plain-0", 7));
    assertVerdict(Rule.WRITES, History.GROUP);
  }

  /** One partition takes no write from second 100 to 200. */
  @ParameterizedTest
  @CsvSource({
    "160, false, true, clients can write",
    "160, true, false, clients can write",
    "160, false, false,",
    "110, true, true,",
    "190, true, true,"
  })
  void rejectsStatusThatDeniesLongPause(
      long second, boolean healthy, boolean writable, String message) {
    writeExceptBetween(100, 200);
    events.add(new StatusReported(second * 1000, second * 1000 - 5000, healthy, writable));
    assertVerdict(Rule.STATUS, message);
  }

  @ParameterizedTest
  @CsvSource({"160, true, during stop 2", "160, false,", "110, true,", "250, true,"})
  void rejectsHealthyStatusWhileNodeIsOff(long second, boolean healthy, String message) {
    events.add(new Disturbance(200_000, 100_000, "stop 2", true));
    events.add(new StatusReported(second * 1000, second * 1000 - 5000, healthy, true));
    assertVerdict(Rule.STATUS, message);
  }

  @Test
  void rejectsHealthyStatusAfterLoss() {
    acknowledge("plain-0", "1");
    events.add(new StatusReported(60, 50, true, true));
    events.add(read("plain-0", List.of()));
    events.add(new StatusReported(400, 300, true, true));
    assertEquals(
        List.of(Rule.RECORDS, Rule.STATUS),
        violations().stream().map(Violation::rule).toList());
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
      events.add(new Acknowledged(second * 1000, second * 1000, "plain-0", record));
      if (second <= start || second >= end) {
        events.add(new Acknowledged(second * 1000, second * 1000, "plain-1", record));
      }
    }
  }

  private void acknowledge(String partition, String numbers) {
    records(numbers)
        .forEach(record -> events.add(new Acknowledged(record.number(), 0, partition, record)));
  }

  private static PartitionRead read(String partition, List<LogRecord> records) {
    return new PartitionRead(200, 100, partition, List.of(0, 1, 2), records);
  }

  private static List<LogRecord> records(String numbers) {
    return Stream.of(numbers.split(" "))
        .filter(number -> !number.isEmpty())
        .map(Long::valueOf)
        .map(number -> LogRecord.of(number, Long.toString(number / 2), LogRecord.valueOf(number)))
        .toList();
  }

  private List<Violation> violations() {
    return Checker.check(new History(events, END));
  }

  /** Expects one violation with a part of its message, or none if the message is null. */
  private void assertVerdict(Rule rule, String message) {
    List<Violation> violations = violations();
    if (message == null) {
      assertEquals(List.of(), violations);
      return;
    }
    assertEquals(List.of(rule), violations.stream().map(Violation::rule).toList());
    assertContains(message, violations.get(0).message());
  }
}
